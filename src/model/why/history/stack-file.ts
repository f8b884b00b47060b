/** Parts of a stack file that `docker stack deploy` treats differently than `docker compose` does. */
import { SECOND_US } from '../../../lib/base/index.ts';
import { dirOf } from '../../../lib/go-compat/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import type { NodeCommand } from '../chain.ts';
import { because, cause, fixBy, hasFact, link, type Finding } from '../finding.ts';
import { showLines } from '../host/dockerfile.ts';
import { callText } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { nodeNetworks } from '../net/peers.ts';
import { commandLine, inFolder } from '../recreate.ts';
import { retryFix } from '../retry.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { linesOf, replaceIn, resolvePath, yamlKey, type Place } from '../settings.ts';
import { convergedProbe } from '../swarm/fixes.ts';
import { specWrites } from '../swarm/specs.ts';
import { mentions, wordsOf, type Suspect } from './change.ts';
import { OF_LOGIN, OF_NAMES, OF_SCRIPT, type Kinds } from './kinds.ts';

async function filesOf(q: Inquiry, call: DockerCall): Promise<Place[][]> {
  const names = flagValues(call, 'compose-file').flatMap((value) => value.split(','));
  const paths = names.map((name) => resolvePath(q.folderOf(call), name));
  return Promise.all(paths.map((path) => linesOf(q, call.node, path)));
}

/** A service's latest deployment, with the lines of any of its keys. */
export async function deploymentOf(q: Inquiry, service: ServiceFacts) {
  const call = specWrites(q, service).findLast(({ command }) => command === 'stack deploy');
  if (!call) return undefined;
  const files = await filesOf(q, call);
  const linesAt = (...keys: string[]) =>
    files.flatMap((file) => yamlKey(file, ['services', service.shortName, ...keys])?.lines ?? []);
  const isRead = files.length > 0 && files.every((file) => yamlKey(file, ['services']));
  return { call, linesAt, isRead };
}

/** Repeats a deployment, with the variables that were typed in front of it. */
export function redeploy(q: Inquiry, call: DockerCall, first = ''): NodeCommand {
  const typed = q.commandOf(call)?.lines.findLast(({ at }) => at <= call.at)?.text ?? '';
  const variables = /(?:\w+=[\w./:-]* )*(?=docker stack deploy)/.exec(typed)?.[0] ?? '';
  const line = first + variables + commandLine(['docker', ...call.words]);
  return { node: call.node, command: inFolder(q.folderOf(call), line) };
}

export const isTaskOf = ({ name }: ServiceFacts, task: unknown): boolean =>
  typeof task === 'string' && task.startsWith(`${name}.`);

/** The ignored keys, the failures that they bear on, and their counterparts in a swarm. */
const IGNORED: readonly (readonly [key: string, kinds: Kinds, instead?: string])[] = [
  ['privileged', ['no-capability', 'capability-missing', 'read-only-mount'], 'cap_add'],
  [
    'network_mode',
    [
      'not-published',
      'port-closed',
      'localhost-is-self',
      'localhost-not-host',
      'localhost-closed',
      'localhost-in-build',
    ],
    'networks',
  ],
  ['shm_size', ['tmpfs-full'], 'type: tmpfs'],
  ['restart', ['task-finished'], 'deploy.restart_policy'],
  ['build', ['image-not-in-registry']],
  ['depends_on', ['too-early', 'no-task', 'target-started-later']],
];
/** These bear on a failure that states a name or a path from their value. */
const IGNORED_NAMES = ['container_name', 'links', 'external_links', 'devices'];

type IgnoredKey = Suspect & { readonly key: string };

function ignored({ node, path, line }: Place, key: string, instead?: string) {
  const fact = instead
    ? ({ kind: 'stack-ignores-for', key, path, line, instead } as const)
    : ({ kind: 'stack-ignores', key, path, line } as const);
  return { ...cause(link(fact, node, showLines(path))), key };
}

/** The service's entry has a key that only Compose applies. */
export const ignoredKeys = rule(
  'key that a stack ignores',
  async (q: Inquiry, service: ServiceFacts): Promise<IgnoredKey[]> => {
    const deployment = await deploymentOf(q, service);
    return IGNORED.flatMap(([key, kinds, instead]) => {
      const place = deployment?.linesAt(key)[0];
      // A swarm restarts a task by default too.
      if (!place || (key === 'restart' && /always|unless/.test(place.text))) return [];
      // A server's own dependencies have no part in a request to it.
      const isClient = ({ links }: Finding) =>
        links.some(({ fact }) => 'client' in fact && isTaskOf(service, fact.client));
      const bearsOn = (failure: Finding) =>
        hasFact(failure, ...kinds) && (key !== 'depends_on' || isClient(failure));
      return [{ ...ignored(place, key, instead), bearsOn }];
    });
  },
);

/** The service's entry gives a name or a device in a key that only Compose applies. */
export const ignoredNames = rule(
  'name that a stack ignores',
  async (q: Inquiry, service: ServiceFacts): Promise<IgnoredKey[]> => {
    const deployment = await deploymentOf(q, service);
    return IGNORED_NAMES.flatMap((key) => {
      const places = deployment?.linesAt(key) ?? [];
      const values: string[] = places.flatMap(({ text }) => text.match(/[\w./-]+/g) ?? []);
      const bearsOn = ({ links }: Finding) =>
        links.some(
          ({ fact }) =>
            (fact.kind === 'name-unknown' && values.includes(fact.name)) ||
            (fact.kind === 'file-missing' && values.includes(String(fact.path))),
        );
      return places[0] ? [{ ...ignored(places[0], key), bearsOn }] : [];
    });
  },
);

/** The stack's files can be read, and no longer have the service. */
export const notPruned = rule(
  'service left in its stack',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const deployment = await deploymentOf(q, service);
    if (!deployment?.isRead || deployment.linesAt().length > 0) return undefined;
    const shows = `docker stack services ${service.stack}`;
    return cause(
      link({ kind: 'stack-not-pruned', service: service.name }, deployment.call.node, shows),
    );
  },
);

/** A line under the service's `ports` has a host address. */
export const ignoredAddress = rule(
  'address that a stack ignores',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const deployment = await deploymentOf(q, service);
    if (!deployment?.isRead) return undefined;
    return firstFor(deployment.linesAt('ports'), ({ node, path, line, text }) => {
      const address = /^[^#]*?((?!0\.)(\d+\.){3}\d+):/.exec(text)?.[1];
      if (!address) return undefined;
      return cause(
        link({ kind: 'stack-ignores-address', address, path, line }, node, showLines(path)),
      );
    });
  },
);

/** The lines of a deployment's files that are searched for variables. */
interface Search {
  readonly q: Inquiry;
  readonly call: DockerCall;
  readonly places: readonly Place[];
  readonly probe: NodeCommand;
  /** The container's variables. */
  readonly own?: readonly string[] | undefined;
}

interface Unset {
  readonly place: Place;
  readonly name: string;
  /** The text that refers to the variable. */
  readonly used: string;
}

/** The client recorded that it had no value for a variable on one of the lines. */
const unsetIn = rule('variable unset at a deploy', async (search: Search) => {
  const { q, call, places } = search;
  const input = q.commandOf(call)?.id;
  const unset = (await q.evidenceOf(call.node, 'variable-unset'))
    .filter((entry) => entry.cause === input && entry.at >= call.at)
    .map(({ fact }) => fact.name);
  const found: (Finding & Unset)[] = [];
  for (const place of places.filter(({ text }) => !/^\s*#/.test(text))) {
    const { node, path, line, text } = place;
    for (const [used, name = '', fallback] of text.matchAll(/(?<!\$)\$\{?(\w+)(:?-)?/g)) {
      if (!unset.includes(name)) continue;
      const variable = { place, name, used };
      const inDotenv = await skippedDotenv(search, variable);
      // A default is what the user wanted, unless .env has a value.
      if (fallback && used.includes('{') && !inDotenv) continue;
      const empty = cause(
        link({ kind: 'stack-variable-unset', name, path, line }, node, showLines(path)),
      );
      found.push({ ...because(empty, inDotenv ?? unescaped(search, variable)), ...variable });
    }
  }
  return found;
});

/** The `.env` beside the stack file sets the variable. */
const skippedDotenv = rule(
  'stack skips .env',
  async ({ q, call, probe }: Search, { place: { node, path }, name }: Unset) => {
    const dotenv = `${dirOf(path)}/.env`;
    const lines = await linesOf(q, node, dotenv);
    if (!lines.some(({ text }) => text.replace(/^export /, '').startsWith(`${name}=`)))
      return undefined;
    const { command } = redeploy(q, call, `set -a && . ${commandLine([dotenv])} && `);
    const fixes = fixBy(probe, node, command);
    return cause(link({ kind: 'stack-skips-dotenv', name }, node, showLines(dotenv)), fixes);
  },
);

/** The container has a value for the variable, so the reference was meant for its shell. */
const unescaped = rule(
  'container variable not escaped',
  ({ q, call, probe, own }: Search, { place, name, used }: Unset) => {
    if (!own?.some((entry) => entry.startsWith(`${name}=`) && entry !== `${name}=`))
      return undefined;
    const edits = [replaceIn(place, used, `$${used}`)];
    const fixes = [{ edits, commands: [redeploy(q, call)], probe }];
    return cause(
      link({ kind: 'stack-needs-escape', name }, place.node, showLines(place.path)),
      fixes,
    );
  },
);

const OF_COMMAND: Kinds = ['file-missing', 'request-failed', ...OF_NAMES, ...OF_SCRIPT];
/** The failures that an empty value under a key decides. */
const DECIDES: Readonly<Record<string, Kinds>> = {
  image: ['task-pull-failed'],
  volumes: ['task-bind-missing'],
  healthcheck: ['killed-unhealthy'],
  command: OF_COMMAND,
  entrypoint: OF_COMMAND,
};

export async function unsetVariables(q: Inquiry, service: ServiceFacts): Promise<Suspect[]> {
  const deployment = await deploymentOf(q, service);
  if (!deployment) return [];
  const { call, linesAt } = deployment;
  const own = service.record.Spec.TaskTemplate.ContainerSpec?.Env;
  const all = await unsetIn({ q, call, places: linesAt(), probe: convergedProbe(q, service), own });
  return all.map((found) => {
    const { place, name } = found;
    const [key = name] = wordsOf(place.text.replace(/^[\s-]*/, ''));
    const bearsOn = (failure: Finding) =>
      mentions(failure, [name, key]) ||
      (/PASS|USER/.test(key) && hasFact(failure, ...OF_LOGIN)) ||
      Object.entries(DECIDES).some(
        ([outer, kinds]) => linesAt(outer).includes(place) && hasFact(failure, ...kinds),
      );
    return { ...found, bearsOn };
  });
}

/** The deeper cause of a `docker stack deploy` that failed. */
export async function refusedDeployment(q: Inquiry, { links: [symptom] }: Finding): Answer {
  const kind = symptom?.fact.kind;
  if (kind !== 'command-failed' && kind !== 'swarm-command-failed') return undefined;
  const call = q.calls.findLast(
    ({ at, command }) => at === symptom?.at && command === 'stack deploy',
  );
  // The search for a variable only compares words, so it is last.
  return call && firstOf([stillRemoving, networkOfCompose, refusedVariable], q, call);
}

const REMOVAL_US = 30 * SECOND_US;

/** A network wasn't found shortly after `docker stack rm` of the same stack. */
const stillRemoving = rule('stack still being removed', (q: Inquiry, call: DockerCall) => {
  const removal = q.calls.findLast(
    ({ command, args, at }) =>
      command === 'stack rm' &&
      args.includes(call.args[0] ?? '') &&
      at <= call.at &&
      call.at - at < REMOVAL_US,
  );
  if (!removal || !/network \S+ not found/.test(call.error)) return undefined;
  return cause(
    link(
      { kind: 'stack-still-removing', command: callText(removal) },
      call.node,
      'docker network ls',
    ),
    retryFix(q, call, { first: ['sleep 15'] }),
  );
});

/** The network that already exists has Compose's label, and `docker compose up` ran on that node. */
const networkOfCompose = rule(
  'network left by Compose',
  (q: Inquiry, { node, error }: DockerCall) => {
    const network = /network with name (\S+) already exists/.exec(error)?.[1];
    const composed = q.calls.findLast(
      (each) => each.command === 'compose up' && each.node === node,
    );
    const isComposed = nodeNetworks(q, node).some(
      ({ Name, Labels }) => Name === network && Labels?.['com.docker.compose.project'],
    );
    if (!network || !composed || !isComposed) return undefined;
    return because(
      link({ kind: 'network-local-scope', network }, node, 'docker network ls'),
      composeInstead(composed),
    );
  },
);

export const composeInstead = (call: DockerCall): Finding =>
  cause(
    link({ kind: 'compose-not-swarm', command: callText(call) }, call.node, 'docker compose ls'),
  );

/** A refusal names the field, but never the variable, unless it is a required one. */
async function refusedVariable(q: Inquiry, call: DockerCall): Answer {
  const { node, error } = call;
  const places = (await filesOf(q, call)).flat();
  const probe = { node, command: `docker stack ps ${call.args[0]}` };
  return (await unsetIn({ q, call, places, probe })).find(({ place: { text }, name }) => {
    if (/^\s*image:/.test(text)) return /repository\/tag|image|reference format/.test(error);
    if (/[=!]=/.test(text)) return error.includes(`value '' is invalid`);
    const key = /^\s*(\w+):/.exec(text)?.[1];
    return wordsOf(error.replaceAll('.', ' ')).some((word) => word === name || word === key);
  });
}
