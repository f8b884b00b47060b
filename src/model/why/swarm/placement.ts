/** Tasks that have no node. */
import type { FilterName, Objection, PlacementXray } from '../../../api/index.ts';
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { groupBy } from '../../cluster/groups.ts';
import { because, cause, follow, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import { unmetConstraint } from './constraints.ts';
import { onNode, type Examined, type Rejected } from './examined.ts';
import { updateFix } from './fixes.ts';
import { explainNode, managerOf, together } from './nodes.ts';

interface Rejection {
  readonly node: string;
  readonly filter: FilterName;
  readonly constraint: Objection['constraint'];
}

export async function unplaced(examined: Examined): Answer {
  const { q, service, task } = examined;
  const placement = await q.json<PlacementXray>(
    q.model.swarms[service.swarm]?.leader ?? managerOf(q),
    `/xray/tasks/${task.id}`,
  );
  if (!placement) return undefined;
  const nodes = placement.nodes.filter(({ name }) => (task.node ?? name) === name);
  const rejections: Rejection[] = [];
  for (const { name, objections } of nodes) {
    // A node that a constraint excludes was never meant to run the task, whatever else is wrong with it.
    const excluded = objections.findIndex((each) => each?.constraint);
    const index = excluded >= 0 ? excluded : objections.findIndex(Boolean);
    const filter = placement.filters[index];
    if (!filter) return placement.isDropped ? notRetried(examined, name) : undefined;
    rejections.push({ node: name, filter, constraint: objections[index]?.constraint });
  }
  const rank = ({ filter }: Rejection) =>
    filter === 'constraints' ? 0 : filter === 'ready' ? 2 : 1;
  rejections.sort(
    (a, b) => rank(a) - rank(b) || a.node.localeCompare(b.node, 'en', { numeric: true }),
  );
  // An old entry is no node of its own. It has its successor's name.
  const current = rejections.filter(
    ({ node, filter }) =>
      filter !== 'ready' ||
      !rejections.some((each) => each.node === node && each.filter !== 'ready'),
  );
  const groups = groupBy(current, ({ filter, constraint }) => JSON.stringify([filter, constraint]));
  const found = together(
    await Promise.all(Array.from(groups.values(), (group) => rejected(examined, group))),
  );
  if (!found) return undefined;
  const setting = conflictingConstraints(examined) ?? noRoomToStartFirst(examined, rejections);
  // Dropping a constraint is the last resort.
  const fixes = [...(setting?.fixes ?? []), ...found.fixes.toReversed()];
  return { ...(setting ? follow(found.links, 'and', setting) : found), fixes };
}

/** A node would accept the task, but the scheduler has dropped it, as SwarmKit does with an older spec. */
const notRetried = rule(
  'pending task dropped',
  ({ q, service, task }: Examined, node: string): Finding => {
    const fact = { kind: 'task-not-retried', task: task.name, node } as const;
    return cause(
      link(fact, managerOf(q), `docker service ps --no-trunc ${service.name}`),
      updateFix(q, service, '--force'),
    );
  },
);

async function rejected(examined: Examined, group: readonly Rejection[]): Answer {
  const rules = {
    ready: unavailableNodes,
    constraints: unmetConstraint,
    resources: unmetReservation,
    'max replicas': maxReplicas,
    'host ports': busyHostPort,
    plugins: missingPlugin,
    platform: otherPlatform,
  } satisfies Record<FilterName, unknown>;
  const [first] = group;
  const nodes = [...new Set(group.map(({ node }) => node))];
  return first && rules[first.filter]({ ...examined, ...first, nodes });
}

const inSpec = ({ q, service }: Examined, fact: Fact) =>
  link(fact, managerOf(q), `docker service inspect --pretty ${service.name}`);

/** The scheduler rejects the nodes as not ready or not active. */
const unavailableNodes = rule(
  'filter for ready nodes',
  async ({ q, node, nodes }: Rejected): Answer =>
    because(
      link({ kind: 'nodes-unavailable', nodes }, managerOf(q), 'docker node ls'),
      await explainNode(q, node),
    ),
);

/** The scheduler finds too little unreserved memory, CPU or other resources on the nodes. */
const unmetReservation = rule(
  'filter for resources',
  ({ q, service, task, node, nodes }: Rejected) => {
    const { Spec } = task.record;
    const { MemoryBytes, NanoCPUs } = Spec.Resources?.Reservations ?? {};
    const fixes = [
      ...(NanoCPUs ? updateFix(q, service, '--reserve-cpu', '0') : []),
      ...(MemoryBytes ? updateFix(q, service, '--reserve-memory', '0') : []),
    ];
    const unmet = onNode(q, node, {
      kind: 'reservation-unmet',
      reserved: reservationsOf(Spec),
      nodes,
    });
    const [held] = nodes.flatMap((each) => heldOn(q, each, task) ?? []);
    return because(cause(unmet, fixes), held);
  },
);

/** The tasks whose reservations leave too little for a task that would fit on the empty node. */
function heldOn(q: Inquiry, node: string, task: TaskFacts): Finding | undefined {
  const { record, tasks: placed = [] } = nodeNamed(q.model, node) ?? {};
  const others = placed.filter((each) => each.isWanted && each.id !== task.id);
  const holders = new Set<string>();
  for (const key of ['MemoryBytes', 'NanoCPUs'] as const) {
    const of = (each: TaskFacts) => each.record.Spec.Resources?.Reservations?.[key] ?? 0;
    const total = record?.Description.Resources?.[key] ?? 0;
    if (of(task) > total) return undefined;
    if (others.reduce((sum, each) => sum + of(each), of(task)) > total)
      for (const each of others.filter(of)) holders.add(each.name);
  }
  const fact = { kind: 'reservation-held', node, tasks: [...holders] } as const;
  return holders.size > 0 ? cause(link(fact, managerOf(q), `docker node ps ${node}`)) : undefined;
}

/** The scheduler finds the most replicas that are allowed on each of the nodes. */
const maxReplicas = rule('filter for replicas per node', (rejection: Rejected) => {
  const { q, service, task, nodes } = rejection;
  const limit = task.record.Spec.Placement?.MaxReplicas ?? 0;
  const needed = String(Math.ceil(service.desired / nodes.length));
  return cause(
    inSpec(rejection, { kind: 'max-replicas', limit, nodes }),
    updateFix(q, service, '--replicas-max-per-node', needed),
  );
});

/** The scheduler finds a host-mode port of the task in use on the nodes. */
const busyHostPort = rule('filter for host ports', (rejection: Rejected) =>
  cause(
    inSpec(rejection, { kind: 'host-port-busy', nodes: rejection.nodes }),
    meshFix(rejection.q, rejection.service),
  ),
);

/** The scheduler finds that the nodes lack a driver that the task uses. */
const missingPlugin = rule('filter for plugins', ({ q, node, nodes }: Rejected) =>
  cause(onNode(q, node, { kind: 'plugin-missing', nodes })),
);

/** The scheduler finds that the nodes have none of the task's platforms. */
const otherPlatform = rule('filter for platforms', ({ q, node, nodes }: Rejected) =>
  cause(onNode(q, node, { kind: 'platform-unmet', nodes })),
);

/** Publishes a service's host-mode ports through the routing mesh, which has no limit per node. */
function meshFix(q: Inquiry, service: ServiceFacts) {
  const flags = (service.record.Spec.EndpointSpec?.Ports ?? [])
    .filter(({ PublishMode, PublishedPort }) => PublishMode === 'host' && PublishedPort)
    .map(
      ({ PublishedPort, TargetPort, Protocol }) =>
        `published=${PublishedPort},target=${TargetPort},protocol=${Protocol}`,
    )
    .flatMap((port) => ['--publish-rm', `${port},mode=host`, '--publish-add', port]);
  return updateFix(q, service, ...flags);
}

/** The spec has two different `==` constraints on one key. */
const conflictingConstraints = rule('constraints exclude each other', (examined: Examined) => {
  const equal = new Set(
    examined.task.record.Spec.Placement?.Constraints?.map((each) => each.replaceAll(' ', '')),
  );
  const keys = [...equal].filter((each) => each.includes('==')).map((each) => each.split('==')[0]);
  const key = keys.find((each, index) => keys.indexOf(each) < index);
  return key ? cause(inSpec(examined, { kind: 'constraints-conflict', key })) : undefined;
});

/** The update starts the new task first, and the old task's node rejects it for lack of room. */
const noRoomToStartFirst = rule(
  'no room to start first',
  (examined: Examined, rejections: readonly Rejection[]) => {
    const { q, service, task } = examined;
    const old = service.tasks.find(({ name, phase }) => name === task.name && phase === 'running');
    const filter = rejections.find(({ node }) => node === old?.node)?.filter;
    const isFull = filter === 'host ports' || filter === 'max replicas' || filter === 'resources';
    if (!isFull || service.record.Spec.UpdateConfig?.Order !== 'start-first') return undefined;
    return cause(
      inSpec(examined, { kind: 'start-first-needs-room', service: service.name }),
      updateFix(q, service, '--update-order', 'stop-first', '--force'),
    );
  },
);

/** The leader recorded that one of the service's networks has no free address. */
export const unallocated = rule(
  'overlay out of addresses',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const { leader = managerOf(q), records } = q.model.swarms[service.swarm] ?? {};
    const uses = ({ record }: ServiceFacts, id: string) =>
      record.Spec.TaskTemplate.Networks?.some(({ Target }) => Target === id) ||
      record.Endpoint?.VirtualIPs?.some(({ NetworkID }) => NetworkID === id);
    const full = (await q.evidenceOf(leader, 'subnet-full')).findLast(({ fact }) =>
      uses(service, fact.networkId),
    );
    const network = records?.networks.find(({ ID }) => ID === full?.fact.networkId);
    if (!network) return undefined;
    const services = q.model.services.filter((each) => uses(each, network.ID)).length;
    const subnet = network.IPAMOptions?.Configs?.[0]?.Subnet ?? '';
    return cause(
      link(
        { kind: 'subnet-full', network: network.Spec.Name, subnet, services },
        leader,
        'journalctl -u docker',
      ),
    );
  },
);

/** A task's reservations, with the keys of a stack file. */
function reservationsOf(spec: TaskFacts['record']['Spec']): string {
  const { MemoryBytes, NanoCPUs, GenericResources } = spec.Resources?.Reservations ?? {};
  return [
    MemoryBytes && `memory: ${Math.round(MemoryBytes / 2 ** 20)}M`,
    NanoCPUs && `cpus: ${NanoCPUs / 1e9}`,
    GenericResources?.length && 'generic_resources',
  ]
    .filter(Boolean)
    .join(', ');
}
