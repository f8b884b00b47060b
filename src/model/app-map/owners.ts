/** The services and containers that make and get calls, each with the names and addresses that lead to it. */
import { plainImage, type ContainerSummary } from '../../api/index.ts';
import { faultsOnContainer } from '../cluster/active-faults.ts';
import type { ClusterModel, ContainerFacts, ServiceFacts, TaskFacts } from '../cluster/facts.ts';
import { groupBy } from '../cluster/groups.ts';
import { isUp } from '../cluster/nodes.ts';
import type { AppBox, AppRow } from './facts.ts';

export interface Owner {
  readonly box: AppBox;
  /** The name with the prefix of its stack or project. */
  readonly fullName: string;
  /** Its stack, or its project and node. */
  readonly group: string | undefined;
  /** Absent for a service. */
  readonly node?: string;
  readonly names: readonly string[];
  readonly containers: readonly string[];
  /** An address on an overlay network, or `NODE ADDRESS` for any other. */
  readonly addresses: readonly string[];
  /** Its published ports: `PORT` in the routing mesh, or `NODE PORT`. */
  readonly ports: readonly string[];
  /** A container that has stopped, and is of interest only with its calls. */
  readonly isOptional?: boolean;
}

type Cluster = Pick<ClusterModel, 'detailed' | 'services' | 'faults'>;

const PROJECT = 'com.docker.compose.project';
const SERVICE = 'com.docker.compose.service';

const withoutMask = (address = '') => address.split('/')[0]!;

/** The faults of a node that change how its containers answer. */
const NODE_FAULTS = new Set(['mtu', 'slow-disk', 'disk-full']);

const faultOf = (cluster: Cluster, node: string, container: ContainerFacts) =>
  faultsOnContainer(cluster, node, container)[0] ??
  cluster.faults.find(
    ({ detail, place }) =>
      NODE_FAULTS.has(detail.kind) &&
      (place.kind === 'node'
        ? place.node === node
        : 'nodes' in place && place.nodes?.includes(node)),
  );

function stateOf({ state, health }: ContainerFacts): string {
  return state === 'running' && health && health !== 'healthy' ? health : state;
}

function taskState({ phase, actual, isFrozen, container }: TaskFacts): string {
  if (isFrozen) return 'frozen';
  if (actual === 'off') return actual;
  if (phase === 'running') return container ? stateOf(container) : phase;
  if (phase === 'replacing') return 'starting';
  return phase === 'lost' ? 'exited' : phase === 'stale' ? 'running' : phase;
}

function taskRow(task: TaskFacts, { shortName }: ServiceFacts, cluster: Cluster): AppRow {
  const { id, name, node, container, record } = task;
  return {
    name: record.Slot ? `${shortName}.${record.Slot}` : shortName,
    labName: `task:${name}`,
    node,
    state: taskState(task),
    fault: container && faultOf(cluster, node!, container),
    object: { kind: 'task', task: id },
  };
}

function serviceOwner(service: ServiceFacts, cluster: Cluster): Owner {
  const { id, name, shortName, tasks, history, record } = service;
  const slots = [...groupBy(tasks, (task) => task.name).values()];
  const current = slots.map((slot) => slot.findLast(({ isWanted }) => isWanted) ?? slot.at(-1)!);
  const aliases = record.Spec.TaskTemplate.Networks?.flatMap(({ Aliases = [] }) => Aliases) ?? [];
  const attached = tasks.flatMap((task) => task.record.NetworksAttachments ?? []);
  const placed = tasks.flatMap(({ node, container }) =>
    container ? { node: node!, container } : [],
  );
  return {
    box: {
      id,
      kind: 'service',
      name: shortName,
      labName: `service:${name}`,
      image: plainImage(service.image),
      rows: current.map((task) => taskRow(task, service, cluster)),
      object: { kind: 'service', service: id },
    },
    fullName: name,
    group: service.stack,
    names: [name, shortName, ...aliases].flatMap((each) => [each, `tasks.${each}`]),
    containers: history.flatMap(
      (task) => task.container?.id ?? task.record.Status.ContainerStatus?.ContainerID ?? [],
    ),
    addresses: [
      ...(record.Endpoint?.VirtualIPs ?? []).map(({ Addr }) => withoutMask(Addr)),
      ...attached.flatMap(({ Addresses = [] }) => Addresses.map(withoutMask)),
      ...placed.flatMap(({ node, container }) => addressesOf(node, container.record, [])),
    ],
    ports: [
      ...service.ports.map(String),
      ...placed.flatMap(({ node, container }) => portsOf(node, container)),
    ],
  };
}

function addressesOf(node: string, record: ContainerSummary, overlays: readonly string[]) {
  return Object.entries(record.NetworkSettings.Networks).flatMap(([network, { IPAddress }]) => {
    if (!IPAddress) return [];
    return overlays.includes(network) ? IPAddress : `${node} ${IPAddress}`;
  });
}

const portsOf = (node: string, { ports }: ContainerFacts) =>
  ports.flatMap(({ PublicPort }) => (PublicPort ? `${node} ${PublicPort}` : []));

function containerOwners(node: Cluster['detailed'][number], cluster: Cluster): Owner[] {
  const { name: host, power, engine, otherContainers } = node;
  const overlays = (engine?.networks ?? []).flatMap((each) =>
    each.Driver === 'overlay' ? each.Name : [],
  );
  const fullNameOf = ({ name, record: { Labels } }: ContainerFacts) =>
    Labels[SERVICE] ? `${Labels[PROJECT]}-${Labels[SERVICE]}` : name;
  const known = new Set(cluster.services.map(({ id }) => id));
  const sorted = otherContainers
    .filter(({ record }) => !known.has(record.Labels['com.docker.swarm.service.id']!))
    .toSorted((a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1));
  return [...groupBy(sorted, fullNameOf)].map(([fullName, containers]): Owner => {
    const { Labels, Image } = containers[0]!.record;
    const service = Labels[SERVICE];
    const project = service && Labels[PROJECT];
    const rows = containers.map((container): AppRow => {
      const { id, name, state } = container;
      return {
        name: project && name.startsWith(fullName) ? name.slice(project.length + 1) : name,
        labName: `container:${name}`,
        node: host,
        state: power === 'frozen' && isUp(state) ? power : stateOf(container),
        fault: faultOf(cluster, host, container),
        object: { kind: 'container', node: host, id },
      };
    });
    return {
      box: {
        id: `${host} ${fullName}`,
        kind: 'container',
        name: service ?? fullName,
        labName: service ? `service:${service}` : `container:${fullName}`,
        image: plainImage(Image),
        rows,
        object: rows.length === 1 ? rows[0]!.object : undefined,
      },
      fullName,
      group: project && `${host} ${project}`,
      node: host,
      names: [...containers.map(({ name }) => name), ...(service ? [service] : [])],
      containers: containers.map(({ id }) => id),
      addresses: containers.flatMap(({ record }) => addressesOf(host, record, overlays)),
      ports: containers.flatMap((container) => portsOf(host, container)),
      isOptional: !service && containers[0]!.state === 'exited',
    };
  });
}

/** A node that is down reports no containers, so they are taken from `before`. */
export function ownersOf(cluster: Cluster, before: readonly Owner[]): Owner[] {
  const containers = cluster.detailed.flatMap((node) => {
    if (node.engine) return containerOwners(node, cluster);
    const state = node.unknown === 'off' ? 'off' : 'unknown';
    return before
      .filter((owner) => owner.node === node.name)
      .map(({ box, ...owner }) => ({
        ...owner,
        box: { ...box, rows: box.rows.map((row) => ({ ...row, state, fault: undefined })) },
      }));
  });
  return [...cluster.services.map((service) => serviceOwner(service, cluster)), ...containers];
}
