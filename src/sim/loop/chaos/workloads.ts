/**
 * Resolution of the containers, tasks and services that a chaos command names, for simulated and real nodes
 * alike. It goes by the containers that the engines run, not by a manager's beliefs.
 */
import { workloadNames, type ContainerSummary, type NodeScreen } from '../../../api/index.ts';
import type { Workload, WorkloadNames } from '../../../api/index.ts';
import { suggestion } from './targets.ts';
import { ChaosError } from './words.ts';

export interface Found {
  readonly node: string;
  readonly summary: ContainerSummary;
  readonly names: WorkloadNames;
}

/** One thing that a name can mean, with its running containers. */
export interface Meaning {
  readonly workload: Workload;
  readonly containers: readonly Found[];
}

/** The cluster's state, read only as far as a name needs it. */
export interface Screens {
  screens(part: 'engine' | 'swarm'): readonly Pick<NodeScreen, 'name' | 'containers' | 'cluster'>[];
}

/** How well a name matches, best first: a container, a full name, a name without its prefix, a short ID. */
const CONTAINER = 0;
const FULL = 1;
const SHORT = 2;
const SHORT_ID = 3;
/** The length of the IDs that Docker prints. */
const ID_LENGTH = 12;
/** Anything shorter is more likely a name, such as "db", than the start of an ID. */
const SHORTEST_ID = 3;
const MAX_NAMED = 8;
const STACK_LABEL = 'com.docker.stack.namespace';

interface Alias {
  readonly name: string;
  readonly rank: number;
  readonly workload: Workload;
}

const isRunning = ({ summary }: Found) => summary.State === 'running' || summary.State === 'paused';

export const containersIn = (cluster: Screens): Found[] =>
  cluster.screens('engine').flatMap(({ name: node, containers }) =>
    containers.map((summary) => ({
      node,
      summary,
      names: workloadNames(summary.Names[0] ?? '', summary.Labels),
    })),
  );

const withoutPrefix = (name: string, prefix: string | undefined) =>
  prefix && /^[_-]./.test(name.slice(prefix.length)) && name.startsWith(prefix)
    ? name.slice(prefix.length + 1)
    : name;

/** The names that a container answers to. Those of its IDs count only if they start with `typed`. */
function aliasesOf({ node, summary: { Id, Labels }, names }: Found, typed = ''): Alias[] {
  const project = Labels['com.docker.compose.project'];
  const own: Workload = { kind: 'container', name: names.container, nodes: [node] };
  const task = names.task && ({ kind: 'task', name: names.task } as const);
  // Each node's Compose project is a deployment of its own.
  const service =
    names.service &&
    ({ kind: 'service', name: names.service, ...(!task && { nodes: [node] }) } as const);
  const aliases: Alias[] = [];
  const add = (name: string | undefined, rank: number, workload: Workload | '' | undefined) => {
    if (name && workload) aliases.push({ name, rank, workload });
  };
  const id = (full: string | undefined, shortest: number) =>
    typed.length >= shortest && full?.startsWith(typed) ? typed : undefined;
  for (const workload of [service, task, own]) {
    if (!workload) continue;
    add(workload.name, workload === own ? CONTAINER : FULL, workload);
    add(withoutPrefix(workload.name, Labels[STACK_LABEL] ?? project), SHORT, workload);
  }
  add(project && `${project}_${Labels['com.docker.compose.service']}`, SHORT, service);
  add(id(Id, ID_LENGTH), CONTAINER, own);
  add(id(Labels['com.docker.swarm.task.id'], ID_LENGTH), CONTAINER, own);
  add(id(Labels['com.docker.swarm.service.id'], ID_LENGTH), FULL, service);
  add(id(Id, SHORTEST_ID), SHORT_ID, own);
  return aliases;
}

/** The other names of a container's service or task, or of the container itself. */
export const shortNames = ({ kind }: Workload, found: Found): string[] =>
  aliasesOf(found).flatMap(({ name, rank, workload }) =>
    rank === SHORT && workload.kind === kind ? name : [],
  );

/** The meanings of a name among these containers that match it best. */
function meaningsOf(name: string, containers: readonly Found[]) {
  const matches = containers.flatMap((found) =>
    aliasesOf(found, name).flatMap((alias) => (alias.name === name ? { ...alias, found } : [])),
  );
  const rank = matches.reduce((best, match) => Math.min(best, match.rank), Infinity);
  const meanings = new Map<string, { workload: Workload; containers: Found[] }>();
  for (const { workload, found } of matches.filter((match) => match.rank === rank)) {
    const key = JSON.stringify(workload);
    if (!meanings.has(key)) meanings.set(key, { workload, containers: [] });
    const { containers: own } = meanings.get(key)!;
    if (own.at(-1) !== found) own.push(found);
  }
  return { rank, meanings: [...meanings.values()] };
}

/** The services and tasks that the managers know, each with its full name first. */
function recordedNames(cluster: Screens): string[][] {
  return cluster.screens('swarm').flatMap(({ cluster: records }) =>
    (records?.services ?? []).flatMap(({ Spec: { Name = '', Labels, Mode } }) => {
      const names = [Name, withoutPrefix(Name, Labels?.[STACK_LABEL])];
      const slots = Array.from({ length: Mode?.Replicated?.Replicas ?? 0 }, (_, i) => i + 1);
      return [names, ...slots.map((slot) => names.map((name) => `${name}.${slot}`))];
    }),
  );
}

/** Whether a name means anything, even something that doesn't run. */
export const isWorkload = (name: string, cluster: Screens): boolean =>
  meaningsOf(name, containersIn(cluster)).rank < SHORT_ID ||
  recordedNames(cluster).some((names) => names.includes(name));

/** "a, b and c", or the first few of a long list. */
export function listSome(items: readonly string[], last = 'and'): string {
  const unique = [...new Set(items)];
  const rest = unique.length > MAX_NAMED ? `${unique.length - MAX_NAMED + 1} more` : unique.at(-1);
  const first = unique.slice(0, Math.min(unique.length, MAX_NAMED) - 1);
  return first.length === 0 ? (rest ?? '') : `${first.join(', ')} ${last} ${rest}`;
}

/** "web.1 on node3", with the name that the page shows. */
export const containerLabel = ({ node, names }: Found): string =>
  `${names.task ?? names.container} on ${node}`;

export const workloadLabel = ({ name, nodes }: Workload): string =>
  nodes ? `${name} on ${nodes.join()}` : name;

export const ambiguous = (name: string, meanings: readonly string[]): ChaosError =>
  new ChaosError(`"${name}" is ambiguous; it can mean ${listSome(meanings, 'or')}`, 1);

/**
 * Finds what `name` means among the running containers, on `nodes` if the command gives any. The result has
 * several meanings only if they are namesakes on those nodes. Throws `ChaosError` if it would be empty.
 */
export function resolveWorkload(
  name: string,
  cluster: Screens,
  nodes?: readonly string[],
): Meaning[] {
  const all = containersIn(cluster);
  const chosen = nodes && new Set(nodes);
  const near = all.filter(({ node }) => chosen?.has(node) ?? true);
  const { rank, meanings } = meaningsOf(name, near.filter(isRunning));
  // A guess must not hit something else just because the thing with that very name isn't running.
  const isShadowed =
    rank >= SHORT &&
    (meaningsOf(name, rank === SHORT ? near : all).rank < rank ||
      recordedNames(cluster).some(([full, short]) => name === (rank === SHORT ? full : short)));
  if (meanings.length === 0 || isShadowed) throw notFound(name, cluster, nodes);
  const isOneName = meanings.every(({ workload }) => workload.name === meanings[0]!.workload.name);
  if (meanings.length === 1 || (nodes && isOneName)) return meanings;
  throw ambiguous(
    name,
    meanings.map(({ workload }) => workloadLabel(workload)),
  );
}

function notFound(name: string, cluster: Screens, nodes: readonly string[] | undefined) {
  const all = containersIn(cluster);
  const running = all.filter(isRunning);
  const refusal = (text: string) => new ChaosError(text, 1);
  const { rank, meanings } = meaningsOf(name, running);
  const places = meanings.flatMap(({ containers }) => containers.map(({ node }) => node));
  if (rank < SHORT_ID && nodes && !places.some((node) => nodes.includes(node)))
    return refusal(
      `${name} is not running on ${listSome(nodes, 'or')}; it runs on ${listSome(places)}`,
    );
  if (isWorkload(name, cluster)) return refusal(`${name} is not running`);
  const names = running.flatMap((found) => aliasesOf(found).map((alias) => alias.name));
  const shown = running.map((found) => found.names.service ?? found.names.container);
  const advice =
    suggestion(name, [...names, ...recordedNames(cluster).flat()]) ||
    (shown.length > 0 ? ` (running: ${listSome(shown)})` : ' (no container is running)');
  return refusal(`no such container, task or service: ${name}${advice}`);
}
