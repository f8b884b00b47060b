/**
 * Demo setup. Brings a cluster into a demo's initial state: no faults, enough nodes, and a swarm with exactly
 * the required number of managers. It uses commands that a person would type, and runs only those that are
 * needed.
 */
import { isLarge, MAX_DEFAULT_SWARM_NODES } from '../../../api/index.ts';
import { tokenCommand, TOKENS, type Action } from '../../script/index.ts';
import type { ActionStep, Cast, Needs, Step } from './script.ts';

/** The current state of the cluster, as the simulation loop reports it to a failure demo. */
export interface ClusterNow {
  readonly machines: readonly { readonly name: string; readonly address: string }[];
  /** The `chaos` commands that would repair the current faults. */
  readonly mends: readonly string[];
  /** The number of managers, if the cluster started as a swarm. They are its first nodes. */
  readonly managers: number | undefined;
}

const stepOf = (action: Action): ActionStep => ({ kind: 'action', action });
const until = (sentence: string) => stepOf({ kind: 'wait', check: { sentence } });
/**
 * Creates a step that runs a setup command. Its output is saved but not shown, because setup is not part of
 * the demo.
 */
const type = (node: string, text: string, save = 'answer'): ActionStep => ({
  ...stepOf({ kind: 'command', command: { node, text } }),
  save,
});
const look = (node: string, text: string, save?: string): ActionStep => ({
  ...type(node, text, save),
  quiet: true,
});

const LIST_SERVICES = "docker service ls --format '{{.ID}} {{.Name}}'";
const STATE =
  "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.ControlAvailable}}' 2>/dev/null";

/**
 * A shell command that waits up to 20 s for the node's swarm state to stop being "pending", then prints the
 * state. The limit is needed because a node that was removed from the swarm stays pending.
 */
const SETTLED =
  `for i in $(seq 20); do s=$(${STATE}); ` +
  '[ -n "$s" ] && [ "${s#pending}" = "$s" ] && break; sleep 1; done; echo "$s"';

/** The reason why a demo can't run on this cluster, if any. A large swarm is used as it is, not rebuilt. */
export function mismatchOf(cluster: ClusterNow, { managers, workers }: Needs): string | undefined {
  const has = cluster.machines.length;
  const needs = managers + workers;
  if (!isLarge(needs) || (has >= needs && cluster.managers === managers)) return undefined;
  return `it needs a large cluster; open the page with ?nodes=${needs}&managers=${managers}`;
}

/**
 * Returns the steps that prepare the cluster for a demo: repair faults, add missing nodes, and query each
 * node's state.
 */
export function restoreSteps(cluster: ClusterNow, needs: Needs): Step[] {
  const missing = needs.managers + needs.workers - cluster.machines.length;
  if (missing > 0 || cluster.mends.length > 0) {
    return [
      ...cluster.mends.map((line) => stepOf({ kind: 'chaos', line })),
      ...Array.from({ length: Math.max(0, missing) }, (): Step => ({ kind: 'add' })),
      stepOf({ kind: 'pause', seconds: 1 }),
      { ...needs, kind: 'restore' },
    ];
  }
  if (isLarge(needs.managers + needs.workers))
    return [
      until('leader'),
      until(`the swarm has ${cluster.machines.length} ready nodes`),
      look('leader', LIST_SERVICES, 'services'),
      { kind: 'clear' },
    ];
  return [
    ...cluster.machines.map(({ name }) => look(name, SETTLED, `state_${name}`)),
    { ...needs, kind: 'form' },
  ];
}

/**
 * A shell command that prints "yes" once the given number of nodes are ready and no manager is unreachable,
 * and times out otherwise. It times out, for example, if a node was removed while it was down and still
 * thinks it is a member.
 */
function wholeness(active: number): string {
  const list = "timeout 5 docker node ls --format '{{.Status}} {{.ManagerStatus}}'";
  const good = `[ "$(echo "$l" | grep -c ^Ready)" = ${active} ] && ! echo "$l" | grep -q Unreachable`;
  return `for i in $(seq 40); do l=$(${list}) && ${good} && echo yes && break; sleep 1; done`;
}

/**
 * Forms a swarm from all nodes, or completes the existing one if it is healthy. If the default address pool is too
 * small for all nodes, only those that the demo needs join.
 */
export function formSteps(cluster: ClusterNow, needs: Needs, cast: Cast): Step[] {
  const wanted = needs.managers;
  const state = (name: string) => cast.get(`state_${name}`) ?? '';
  const names = cluster.machines.map(({ name }) => name);
  let members = names.filter((name) => state(name).startsWith('active'));
  let managers = members.filter((name) => state(name) === 'active true');
  if (managers.length > 0 && cast.get('whole') === undefined)
    return [look(managers[0]!, wholeness(members.length), 'whole'), { ...needs, kind: 'form' }];
  const lost = names.filter((name) => !/^(in)?active/.test(state(name)));
  const steps: Step[] = lost.map((name) => type(name, 'docker swarm leave --force'));
  if (cast.get('whole') !== 'yes') {
    if (steps.length + members.length > 0) steps.unshift({ kind: 'guard' });
    steps.push(...members.map((name) => type(name, 'docker swarm leave --force')));
    steps.push(type(names[0]!, 'docker swarm init --advertise-addr eth0'));
    managers = [names[0]!];
    members = managers;
  }
  const first = managers[0]!;
  const { address } = cluster.machines.find(({ name }) => name === first)!;
  const tokens = new Set<string>();
  const size = names.length > MAX_DEFAULT_SWARM_NODES ? wanted + needs.workers : names.length;
  const outsiders = names.filter((each) => !members.includes(each));
  const joining = outsiders.slice(0, Math.max(0, size - members.length));
  for (const name of joining) {
    const role = managers.length < wanted ? 'manager' : 'worker';
    const token = `${role}-token` as const;
    if (!tokens.has(role)) steps.push(type(first, tokenCommand(token), token));
    tokens.add(role);
    steps.push(type(name, `docker swarm join --token {${token}} ${address}:2377`));
    if (role === 'manager') managers = [...managers, name];
  }
  const workers = members.filter((name) => !managers.includes(name));
  for (const name of workers.slice(0, Math.max(0, wanted - managers.length)))
    steps.push(type(first, `docker node promote ${name}`));
  for (const name of managers.slice(wanted)) steps.push(type(first, `docker node demote ${name}`));
  const done =
    `l=$(docker node ls --format '{{.Status}} {{.ManagerStatus}}') && ` +
    `[ "$(echo "$l" | grep -Ec 'Leader|Reachable')" = ${wanted} ] && ` +
    `[ "$(echo "$l" | grep -c ^Ready)" = ${members.length + joining.length} ]`;
  steps.push(
    look(first, `until ${done}; do sleep 1; done`),
    ...TOKENS.map((token) => look(first, tokenCommand(token), token)),
    look(first, `docker node ls --format '${NODE_LINE}'`, 'nodes'),
    look(first, LIST_SERVICES, 'services'),
    { ...needs, kind: 'cast' },
  );
  return steps;
}

/** A `docker node ls` format that prints only Ready nodes, so that nodes that are gone get no role in the demo. */
const NODE_LINE =
  '{{if eq .Status "Ready"}}{{.Hostname}} {{.Availability}} {{.ManagerStatus}}{{end}}';

/**
 * Chooses which nodes the script's names node1, node2 and so on refer to, and cleans up after any earlier demo.
 * `old` are the IDs of the services that those made.
 */
export function castRoles(
  cast: Cast,
  { managers, workers }: Needs,
  old: readonly string[],
): Step[] {
  const nodes = (cast.get('nodes') ?? '').split('\n').map((line) => {
    const [name = '', availability, status = ''] = line.split(' ');
    return { name, availability, status };
  });
  const ordered = ['Leader', 'Reachable', ''].flatMap((role) =>
    nodes.filter(({ name, status }) => name !== '' && status === role),
  );
  const leader = ordered[0]?.name ?? '';
  const steps: Step[] = [];
  for (const [i, { name, availability }] of ordered.entries()) {
    // Pause the nodes that the demo doesn't need. If they got tasks, the numbers in the captions would be wrong.
    const wanted = i < managers + workers ? 'active' : 'pause';
    if (wanted === 'active') cast.set(`node${i + 1}`, name);
    if (availability?.toLowerCase() !== wanted)
      steps.push(type(leader, `docker node update --availability ${wanted} ${name}`));
  }
  const labeled = 'docker node ls -q --filter node.label=demo';
  steps.push(
    look(leader, `for n in $(${labeled}); do docker node update --label-rm demo $n; done`),
  );
  return [...steps, ...removalSteps(leader, old)];
}

export const removalSteps = (node: string, ids: readonly string[]): Step[] =>
  ids.length > 0 ? [type(node, `docker service rm ${ids.join(' ')}`)] : [];
