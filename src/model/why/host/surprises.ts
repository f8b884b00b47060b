/** Containers that run, but not with the files, settings or data that the user gave them. */
import type { MountPoint } from '../../../api/index.ts';
import { isHandled } from '../handled.ts';
import { unappliedChanges } from '../history/changes.ts';
import { commandLine } from '../recreate.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { configuredCommand, explainLateFlag } from './arguments.ts';
import { explainLostData, storageOf } from './data.ts';
import { survivedDeath } from './deaths.ts';
import { variablesIn } from './dockerfile.ts';
import { explainFile } from './files.ts';
import { variableFix } from './fixes.ts';
import { explainStaleImage } from './images.ts';
import { processLimit } from './limits.ts';
import { explainHidden, explainSource, explainStaleMount } from './mounts.ts';
import { explainFatal } from './php.ts';
import { explainArguments } from './received-arguments.ts';
import { explainRefusal, explainSkippedScripts, namesOf } from './servers.ts';
import {
  buildAt,
  causeAt,
  evidenceAt,
  excerpt,
  inspect,
  mountAt,
  sourceName,
  variableOf,
  type ContainerSite,
  type Site,
} from './site.ts';
import { explainUnset, explainVariable } from './variables.ts';

export function explainSurprise(site: ContainerSite): Answer {
  return firstOf(
    [
      // A container that isn't the one the user meant makes everything below beside the point.
      explainStaleMount,
      explainLateFlag,
      unappliedChange,
      coveredFiles,
      // A failure that was recorded outranks what a comparison only suggests.
      survivedFailure,
      survivedDeath,
      survivedLimit,
      explainSkippedScripts,
      explainLostData,
      explainIgnoredInput,
      // These two are how Docker normally behaves.
      bufferedOutput,
      bypassedFirewall,
    ],
    site,
  );
}

/** The surprises of a container that finished with status 0. */
export async function explainOddRun(site: ContainerSite, argv: readonly string[]): Answer {
  return (
    (await explainArguments(site, argv)) ??
    firstOf([coveredFiles, explainIgnoredInput, explainStaleImage], site)
  );
}

/** Variables, arguments and mounts that didn't arrive as they were written. */
async function explainIgnoredInput(site: ContainerSite): Answer {
  const { container } = site;
  const used = variablesIn(configuredCommand(site).join(' '));
  const set = namesOf(site).filter((name) => variableOf(container, name));
  return (
    (await firstOf([shellEntrypoint, explainUnset], site)) ??
    (await firstFor([...used, ...set], (name) => explainVariable(site, name))) ??
    firstFor(container.Mounts, (mount) => explainSource(site, mount))
  );
}

/** The entrypoint is a `sh -c` script that never uses its arguments, and the container has a command. */
const shellEntrypoint = rule('shell form of ENTRYPOINT', (site: ContainerSite) => {
  const { Entrypoint, Cmd } = site.container.Config;
  const [, flag, script, ...rest] = Entrypoint ?? [];
  if (flag !== '-c' || script === undefined || rest.length > 0) return undefined;
  if (!Cmd?.length || /\$\{?[@*\d]/.test(script)) return undefined;
  return causeAt(
    site,
    { kind: 'shell-entrypoint', command: excerpt(commandLine(Cmd)) },
    inspect(site.container, 'Config.Entrypoint'),
  );
});

const unappliedChange = async (site: ContainerSite): Answer => (await unappliedChanges(site))[0];

/** Only the user's own files count: a mount is meant to replace those of a stock image. */
async function coveredFiles(site: ContainerSite): Answer {
  const { container } = site;
  const build = await buildAt(site);
  const covered = (await storageOf(site, container.Id))?.covered ?? [];
  return firstFor(covered, ({ path, isMissing }) => {
    const mount = mountAt(container, path);
    if (!mount || !build?.dockerfile.some(({ text }) => text.includes(mount.Destination)))
      return undefined;
    return isMissing ? explainHidden(site, path) : outdatedVolume(site, mount, path);
  });
}

/** The mount has another version of a file than the user's image does. */
const outdatedVolume = rule(
  'volume keeps an old file',
  (site: ContainerSite, mount: MountPoint, path: string) =>
    causeAt(
      site,
      { kind: 'volume-outdated', path, source: sourceName(mount), target: mount.Destination },
      inspect(site.container, 'Mounts'),
    ),
);

/** A failure that the container outlived. Entrypoints try things, so one during startup must have repeated. */
async function survivedFailure(site: ContainerSite): Answer {
  const { q, node, container } = site;
  for (const entry of (await evidenceAt(site, 'login-refused', 'table-missing')).toReversed())
    if (!(await isHandled(q, node, entry))) return explainRefusal(site, node, entry);
  const lock = (await evidenceAt(site, 'rejected')).findLast(
    ({ fact }) => fact.why === 'data-locked',
  );
  if (lock) return lockedData(site, lock.fact.subject);
  const created = await q.json<{ cause?: number }>(node, `/xray/containers/${container.Id}`);
  const file = (await evidenceAt(site, 'file-failed')).findLast(
    (entry) => entry.fact.errno !== 'ENOENT' && (entry.count > 2 || entry.cause !== created?.cause),
  );
  if (file) return explainFile({ ...site, role: 'other' }, file.fact, file.program);
  const request = (await evidenceAt(site, 'request-failed', 'request-recovered')).at(-1);
  const fatal = (await evidenceAt(site, 'php-fatal')).at(-1);
  if (fatal && fatal.at >= (request?.at ?? 0)) return explainFatal(site, fatal);
  return request?.fact.kind === 'request-failed' ? q.explainEvidence(node, request) : undefined;
}

const survivedLimit = (site: ContainerSite) =>
  processLimit(site, ({ session }) => session === site.container.State.Pid);

/** A server that still runs recorded that another one has locked its data. */
const lockedData = rule('data locked by another server', (site: Site, subject: string) =>
  causeAt(site, { kind: 'data-locked', subject }),
);

/** Another host reached a published port, although the INPUT policy is DROP and no rule allows the port. */
const bypassedFirewall = rule(
  'published past the firewall',
  async (site: ContainerSite): Answer => {
    const { q, node, container } = site;
    const published = Object.values(container.NetworkSettings.Ports ?? {}).flat();
    // The rules may have changed since an earlier command.
    const port = q.source.commands
      ?.at(-1)
      ?.requests.findLast(
        (each) =>
          each.node !== node &&
          each.reached === node &&
          published.some((bound) => Number(bound?.HostPort) === each.port),
      )?.port;
    if (!port) return undefined;
    const rules = (await q.json<string[]>(node, '/xray/firewall')) ?? [];
    const allows = new RegExp(`^-A (INPUT|ufw-user-input) .*--dport ${port} .*ACCEPT`);
    return rules.includes('-P INPUT DROP') && !rules.some((each) => allows.test(each))
      ? causeAt(site, { kind: 'firewall-bypassed', node, port }, 'iptables -t nat -S DOCKER')
      : undefined;
  },
);

/** The main process recorded that it buffers its output, and the container's log is empty. */
const bufferedOutput = rule('output still in a buffer', async (site: ContainerSite): Answer => {
  const { Id, State, name } = site.container;
  const isBuffered = (await evidenceAt(site, 'output-buffered')).some(
    ({ session }) => session === State.Pid,
  );
  if (!isBuffered || (await storageOf(site, Id))?.hasOutput) return undefined;
  const probe = `docker logs ${name} 2>/dev/null | grep -q .`;
  return causeAt(
    site,
    { kind: 'output-buffered' },
    undefined,
    await variableFix({ ...site, probe }, 'PYTHONUNBUFFERED', '1'),
  );
});
