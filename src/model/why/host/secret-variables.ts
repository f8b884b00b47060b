/** Variables that hold the path of a secret. */
import { fixBy } from '../finding.ts';
import { serviceOf } from '../net/peers.ts';
import { commandLine, projectOf, type RunChange } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { findSetting, replaceIn, resolvePath } from '../settings.ts';
import { changeFix } from './fixes.ts';
import {
  causeAt,
  hasContainer,
  imagePaths,
  inspect,
  mountAt,
  type ContainerSite,
  type Site,
} from './site.ts';

const SECRETS = '/run/secrets';
/** Names of settings that a program expects as text. Others, such as TLS_KEY, may well be paths. */
const TEXT_SETTING = /(PASS|PASSWORD|PWD|SECRET|TOKEN|API_KEY|USER|NAME|DB|DATABASE|HOST|UR[LI])$/;

interface Variable {
  readonly name: string;
  readonly path: string;
}

const pathVariables = ({ container }: Site): Variable[] =>
  (container?.Config.Env ?? []).flatMap((entry) => {
    const [, name, path] = /^(\w+)=(\/\S+)$/.exec(entry) ?? [];
    return name && path ? { name, path } : [];
  });

/** A variable for text, without `_FILE`, has a path under /run/secrets. */
export const explainPathAsValue = rule(
  'path of a secret as a value',
  async (site: Site, matters: (each: Variable) => boolean): Answer => {
    const found = pathVariables(site).find(
      (each) =>
        TEXT_SETTING.test(each.name) && each.path.startsWith(`${SECRETS}/`) && matters(each),
    );
    if (!found || !hasContainer(site)) return undefined;
    const shows = inspect(site.container, 'Config.Env');
    return causeAt(site, { kind: 'path-as-value', ...found }, shows, await suffixFix(site, found));
  },
);

async function suffixFix(site: ContainerSite, { name, path }: Variable) {
  const { q, node, probe, container } = site;
  const entry = `${name}_FILE=${path}`;
  const service = serviceOf(q, container);
  if (service) {
    const flags = ['-d', '--env-rm', name, '--env-add', entry];
    return fixBy(
      probe ? { node, command: probe } : undefined,
      q.model.leader ?? node,
      commandLine(['docker', 'service', 'update', ...flags, service.name]),
    );
  }
  if (projectOf(container)) {
    const place = await findSetting(q, container, { env: name });
    return place ? changeFix(site, { edits: [replaceIn(place, name, `${name}_FILE`)] }) : [];
  }
  const run: RunChange = {
    drop: (flag, text) => flag === '-e' && text.startsWith(`${name}=`),
    add: [['-e', entry]],
  };
  return changeFix(site, { run });
}

/** A `_FILE` variable names a file that comes from no secret, config, mount or image. */
export const explainAbsentFile = rule(
  'file of a variable absent',
  async (site: Site, matters: (each: Variable) => boolean): Answer => {
    const { q, container } = site;
    if (!container) return undefined;
    const service = serviceOf(q, container);
    const task = service?.history.find((each) => each.container?.id === container.Id);
    const spec = (task?.record.Spec ?? service?.record.Spec.TaskTemplate)?.ContainerSpec;
    const granted = [...(spec?.Secrets ?? []), ...(spec?.Configs ?? [])].map(
      ({ File, SecretName }) => File && resolvePath(SecretName ? SECRETS : '/', File.Name),
    );
    for (const each of pathVariables(site)) {
      const { name, path } = each;
      const stem = /^(.+)_FILE$/.exec(name)?.[1];
      if (!stem || !(TEXT_SETTING.test(stem) || path.startsWith(`${SECRETS}/`))) continue;
      if (!matters(each) || granted.includes(path) || mountAt(container, path)) continue;
      if ((await imagePaths(site, path.slice(1))).includes(path)) continue;
      const fact = { kind: 'variable-file-absent', name, path } as const;
      return causeAt(site, fact, inspect(container, 'Config.Env'));
    }
    return undefined;
  },
);
