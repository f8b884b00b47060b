/** Assumptions, questions and errors about a stack, and their sentences. */
import { english, form, formatList, plural, t, translated } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';

type Names = readonly string[];
type OfService<Kind, Values = unknown> = { kind: Kind; service: string } & Values;

/** Something that Drydock supplied or guessed. */
export type StackAssumption = Readonly<
  | { kind: 'cluster'; nodes: number; managers: number }
  | { kind: 'size'; cpus: number; gibibytes: number }
  | { kind: 'label'; label: string; nodes: Names }
  | { kind: 'hostname'; name: string; node: string }
  | { kind: 'variable'; name: string; value: string }
  | { kind: 'dotenv' | 'secrets' | 'configs'; names: Names }
  | { kind: 'network' | 'missing-file' | 'host-path' | 'name'; name: string }
  | { kind: 'inspect' }
  | OfService<'placeholder', { image: string }>
  | OfService<
      'needs' | 'guessed-needs' | 'outside' | 'members' | 'left-out' | 'ignored',
      { names: Names }
    >
  | OfService<
      | 'unreachable'
      | 'cycle'
      | 'shared'
      | 'local'
      | 'not-data'
      | 'proxy-config'
      | 'accepted'
      | 'pushed',
      { name: string }
    >
  | OfService<'port' | 'outside-proxy', { port: number }>
  | OfService<'untested-ports', { ports: readonly number[] }>
  | OfService<'job' | 'worker' | 'cache' | 'only-manager' | 'image-check'>
>;

/** Something that Drydock can't guess. */
export type StackQuestion = Readonly<
  OfService<'proxy-config', { file: string }> | OfService<'port'>
>;

export type StackProblem = Readonly<
  | { kind: 'bytes' | 'services' | 'tasks' | 'nodes' | 'managers'; limit: number }
  | { kind: 'no-file' | 'no-services' | 'not-inspect' | 'bad-name' }
  | { kind: 'unknown-service' | 'unknown-node'; name: string }
  | { kind: 'fence' | 'tab' | 'no-break-space'; line: number }
  | { kind: 'unknown-key'; key: string; known: Names }
  | { kind: 'bad-value'; key: string; examples: string }
>;

const list = (items: readonly (string | number)[]) => items.join(', ');

const ASSUMPTIONS: Wording<StackAssumption> = {
  cluster: ({ nodes, managers }) =>
    nodes === 1
      ? t`The swarm has one node.`
      : managers === 1
        ? t`The swarm has ${nodes} nodes, and node1 is its only manager.`
        : t`The swarm has ${nodes} nodes, and ${managers} of them are managers.`,
  size: ({ cpus, gibibytes }) =>
    plural(
      cpus,
      form`Each node has ${cpus} CPU and ${gibibytes} GiB of memory. Smaller nodes may have no room for a task that has to move.`,
      form`Each node has ${cpus} CPUs and ${gibibytes} GiB of memory. Smaller nodes may have no room for a task that has to move.`,
    ),
  label: ({ label, nodes }) => t`The node label ${label} is set only on ${list(nodes)}.`,
  hostname: ({ name, node }) => t`Your node ${name} is called ${node} here.`,
  variable: ({ name, value }) => t`The variable ${name} isn't set, so Drydock used "${value}".`,
  dotenv: ({ names }) =>
    t`These variables come from .env, which docker stack deploy doesn't read by itself: ${list(names)}.`,
  secrets: ({ names }) => t`These secrets have dummy values: ${list(names)}.`,
  configs: ({ names }) => t`These external configs have dummy contents: ${list(names)}.`,
  network: ({ name }) => t`The network ${name} exists, and is an overlay network.`,
  'missing-file': ({ name }) => t`${name} wasn't supplied, so its contents are unknown.`,
  'host-path': ({ name }) =>
    t`${name} exists on every node. Swarm rejects a task on a node without it.`,
  name: ({ name }) => t`The stack is named ${name}, because its settings use that prefix.`,
  inspect: () =>
    t`The stack file was rebuilt from the output of docker service inspect. Line numbers refer to the rebuilt file. It names networks by ID and may lack rare settings, so copy any fix to your own file.`,
  placeholder: ({ service, image }) => t`${service} runs a placeholder instead of ${image}.`,
  needs: ({ service, names }) =>
    t`Going by its settings, ${service} needs ${list(names)} for every request.`,
  'guessed-needs': ({ service, names }) =>
    t`${service} needs ${list(names)} for every request. This is a guess, based only on a shared network.`,
  outside: ({ service, names }) =>
    t`${service} names servers outside this stack, whose failures weren't tested: ${list(names)}.`,
  members: ({ service, names }) =>
    t`${service} can use any of ${list(names)}. Replication and failover aren't simulated, so each is judged by itself.`,
  'left-out': ({ service, names }) =>
    t`These settings of ${service} weren't tested: ${list(names)}.`,
  unreachable: ({ service, name }) =>
    t`${service} refers to ${name}, but they share no network. If ${service} really calls ${name} by name, those calls always fail.`,
  cycle: ({ service, name }) =>
    t`${service} and ${name} refer to each other, so the calls from ${service} to ${name} were left out.`,
  shared: ({ service, name }) =>
    t`${service} keeps its data in ${name}, which all nodes share and which never fails.`,
  local: ({ service, name }) =>
    t`${service} keeps its data in ${name}, which isn't shared between nodes.`,
  'not-data': ({ service, name }) => t`${service} keeps no data of its own in ${name}.`,
  'proxy-config': ({ service, name }) =>
    t`The routes of ${service} were guessed from depends_on. Supply ${name} to test the real ones.`,
  port: ({ service, port }) => t`${service} listens on port ${port}.`,
  'outside-proxy': ({ service, port }) =>
    t`Requests go straight to port ${port} of ${service}, not through its proxy. A proxy that polls for tasks, as Traefik does, can add errors to every update.`,
  'untested-ports': ({ service, ports }) =>
    t`These published ports of ${service} got no requests: ${list(ports)}.`,
  accepted: ({ service, name }) => t`You accepted the warning ${name} for ${service}.`,
  pushed: ({ service, name }) =>
    t`Every node that can run ${service} has ${name}, or can pull it. docker stack deploy doesn't build images.`,
  ignored: ({ service, names }) =>
    t`docker stack deploy ignores these settings of ${service}: ${list(names)}.`,
  job: ({ service }) => t`${service} is a job that runs once and exits.`,
  worker: ({ service }) =>
    t`${service} has no known port, so it is treated as a background worker.`,
  cache: ({ service }) =>
    t`${service} has no volume, so it is treated as a cache that may lose its contents.`,
  'only-manager': ({ service }) =>
    t`${service} stays with its data only because there is one manager. With more managers, it can move.`,
  'image-check': ({ service }) =>
    t`The image of ${service} is assumed to have no HEALTHCHECK of its own.`,
};

const QUESTIONS: Wording<StackQuestion> = {
  'proxy-config': ({ service, file }) =>
    t`Where does ${service} send requests? Supply its configuration, ${file}, or list those services under x-drydock as "needs".`,
  port: ({ service }) =>
    t`Which port does ${service} listen on? No service in the file names a port. Set "port" under x-drydock.`,
};

const PROBLEMS: Wording<StackProblem> = {
  bytes: ({ limit }) => english`The file is too large. The limit is ${limit / 1024} KiB.`,
  services: ({ limit }) => english`The stack has too many services. The limit is ${limit}.`,
  tasks: ({ limit }) => english`The stack has too many replicas. The limit is ${limit} in total.`,
  nodes: ({ limit }) => english`The number of nodes must be from 1 to ${limit}.`,
  managers: ({ limit }) =>
    english`The number of managers must be from 1 to ${limit}, the number of nodes.`,
  'no-file': () => english`The file doesn't exist or can't be read.`,
  fence: ({ line }) => english`Line ${line} is a Markdown code fence. Remove it.`,
  tab: ({ line }) => english`Line ${line} is indented with a tab. YAML needs spaces.`,
  'no-break-space': ({ line }) =>
    english`Line ${line} has a no-break space. Replace it with an ordinary one.`,
  'no-services': () => english`The file defines no services.`,
  'not-inspect': () =>
    english`This isn't the complete JSON output of docker service inspect. Run it without --pretty or --format.`,
  'bad-name': () => english`A stack name can have only letters, digits, hyphens and underscores.`,
  'unknown-service': ({ name }) => english`The stack has no service named "${name}".`,
  'unknown-node': ({ name }) =>
    english`The swarm has no node named "${name}". Its nodes are node1, node2 and so on.`,
  'unknown-key': ({ key, known }) =>
    english`x-drydock has no setting "${key}" here. Use one of these: ${list(known)}.`,
  'bad-value': ({ key, examples }) =>
    english`The value of "${key}" isn't valid. Examples of valid values: ${examples}.`,
};

/** One sentence for several assumptions of a kind, given their services or names. */
const SUMMARIES: Partial<Record<StackAssumption['kind'], (names: string) => string>> = {
  placeholder: (names) => t`Placeholders run instead of the images of ${names}.`,
  'image-check': (names) =>
    t`The images of ${names} are assumed to have no HEALTHCHECK of their own.`,
  worker: (names) => t`${names} have no known port, so they are treated as background workers.`,
  pushed: (names) =>
    t`Every node that can run ${names} has their images, or can pull them. docker stack deploy doesn't build images.`,
  'host-path': (names) =>
    t`These paths exist on every node, or Swarm rejects the task there: ${names}.`,
  'missing-file': (names) =>
    t`These files weren't supplied, so their contents are unknown: ${names}.`,
  variable: (names) => t`These variables aren't set, so Drydock made up values: ${names}.`,
};

function subjectOf(assumption: StackAssumption): string {
  if (assumption.kind === 'variable') return `${assumption.name}=${assumption.value}`;
  return 'service' in assumption ? assumption.service : 'name' in assumption ? assumption.name : '';
}

export function assumptionLines(assumptions: readonly StackAssumption[]): string[] {
  const lines = assumptions.map((assumption) => {
    const alike = assumptions.filter(({ kind }) => kind === assumption.kind);
    const summary = alike.length > 1 && SUMMARIES[assumption.kind];
    return summary ? summary(formatList(alike.map(subjectOf))) : word(ASSUMPTIONS, assumption);
  });
  return [...new Set(lines)];
}

export const questionText = (question: StackQuestion): string => word(QUESTIONS, question);
export const problemText = (problem: StackProblem): string => word(PROBLEMS, problem);

/** An error's message in the active language. Docker's own lines stay as they are. */
export const messageText = (message: string): string =>
  message.split('\n').map(translated).join('\n');

export function errorText(error: {
  file: string;
  line: number | undefined;
  message: string;
}): string {
  return `${error.file}${error.line === undefined ? '' : `:${error.line}`}: ${messageText(error.message)}`;
}
