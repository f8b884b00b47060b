/** The files of a service's secrets and configs: their paths, owners and modes. */
import { baseOf } from '../../../lib/go-compat/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import { cause, follow, link, type Finding } from '../finding.ts';
import { octal } from '../host/ownership.ts';
import type { Inquiry } from '../inquiry.ts';
import type { NetFact } from '../net/words.ts';
import { rule } from '../rule.ts';
import { resolvePath } from '../settings.ts';
import { updateFix } from '../swarm/fixes.ts';
import { managerOf } from '../swarm/nodes.ts';
import type { Suspect } from './change.ts';
import { isTaskOf } from './stack-file.ts';

function filesOf({ record }: ServiceFacts) {
  const { Secrets = [], Configs = [] } = record.Spec.TaskTemplate.ContainerSpec ?? {};
  return [...Secrets, ...Configs].flatMap(({ File, SecretName, ConfigName }) => {
    const type = SecretName ? 'secret' : 'config';
    const folder = SecretName ? '/run/secrets' : '/';
    const name = SecretName ?? ConfigName ?? '';
    return File ? [{ ...File, type, name, path: resolvePath(folder, File.Name) }] : [];
  });
}

type File = ReturnType<typeof filesOf>[number];

/** Whether a mode's decimal digits read like permissions, as 440 does, and 420 (0644) doesn't. */
function isDecimal({ Mode }: File): boolean {
  const digits = String(Mode);
  const isDescending = digits === [...digits].sort().reverse().join('');
  return /^[4-7][04-7]{2}$/.test(digits) && isDescending;
}

function say(q: Inquiry, { name }: ServiceFacts, fact: NetFact) {
  const shows = `docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec}}' ${name}`;
  return link(fact, managerOf(q), shows, { type: 'service', name });
}

function remount(q: Inquiry, service: ServiceFacts, file: File, uid = file.UID) {
  const { type, name, Name, GID, Mode } = file;
  const mode = isDecimal(file) ? Mode : octal(Mode);
  const options = `src=${name},target=${Name},uid=${uid},gid=${GID},mode=0${mode}`;
  return updateFix(q, service, `--${type}-rm`, name, `--${type}-add`, options);
}

export const decimalModes = (q: Inquiry, service: ServiceFacts): Suspect[] =>
  filesOf(service).flatMap((file) => decimalMode(q, service, file) ?? []);

/** The mode reads like permissions only in decimal. */
const decimalMode = rule(
  'mode written in decimal',
  (q: Inquiry, service: ServiceFacts, file: File): Suspect | undefined => {
    if (!isDecimal(file)) return undefined;
    const { name, Mode: written, path } = file;
    const fact = { kind: 'mode-decimal', name, written, mode: octal(written) } as const;
    return {
      ...cause(say(q, service, fact), remount(q, service, file)),
      bearsOn: ({ links }) => links.some((each) => 'path' in each.fact && each.fact.path === path),
    };
  },
);

/** The file that a chain found to have the wrong owner is a secret or config, whose owner the service sets. */
export const withFileOwner = rule(
  'owner of a secret file',
  (q: Inquiry, service: ServiceFacts, failure: Finding): Finding | undefined => {
    const index = failure.links.findIndex(({ fact }) => fact.kind === 'wrong-owner');
    const denied = failure.links[index]?.fact;
    if (denied?.kind !== 'wrong-owner') return undefined;
    const file = filesOf(service).find(({ path }) => path === denied.path);
    if (!file) return undefined;
    const { name, UID: uid, GID: gid } = file;
    const owner = cause(say(q, service, { kind: 'secret-owner', name, uid, gid }));
    const found = follow(failure.links.slice(0, index + 1), 'because', owner);
    const decimal = decimalMode(q, service, file);
    return {
      ...(decimal ? follow(found.links, 'and', decimal) : found),
      fixes: remount(q, service, file, String(denied.uid)),
    };
  },
);

/** The failure states a path under /run/secrets that none of the service's secrets has. */
export const ungrantedSecret = rule(
  'secret not granted',
  (q: Inquiry, service: ServiceFacts, { links }: Finding): Suspect[] => {
    // A path that another service's container states is that service's matter.
    const stated = links
      .filter(({ about }) => about?.type !== 'container' || isTaskOf(service, about.name))
      .flatMap(({ fact }) => Object.values(fact))
      .join(' ');
    const path = stated.match(/\/run\/secrets\/[\w.-]*\w/g)?.at(-1);
    if (!path || filesOf(service).some((file) => file.path === path)) return [];
    const target = baseOf(path);
    const fixes = (q.model.records?.secrets ?? [])
      .map(({ Spec }) => Spec.Name ?? '')
      .filter((name) => name === target || name === `${service.stack}_${target}`)
      .flatMap((name) => updateFix(q, service, '--secret-add', `src=${name},target=${target}`));
    const fact = { kind: 'secret-not-granted', service: service.name, path } as const;
    return [{ ...cause(say(q, service, fact), fixes), bearsOn: () => true }];
  },
);
