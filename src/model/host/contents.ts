/** The objects on a host, from its engine's state. */
import { withoutDigest, type ImageSummary } from '../../api/index.ts';
import type { ContainerFacts, EngineFacts, SwarmRecords } from '../cluster/facts.ts';
import { imageName } from '../cluster/names.ts';
import { PROJECT_LABEL, type ProjectView } from './compose-project.ts';
import { stateOf } from './container-state.ts';
import {
  commonLayers,
  containerKey,
  type Details,
  type HostContainer,
  type HostGroup,
  type HostImage,
  type HostModel,
  type HostMount,
  type HostNetwork,
  type HostPort,
} from './objects.ts';
import { withProjects } from './projects.ts';
import { SECRETS_DIRECTORY } from './settings.ts';

type Swarm = SwarmRecords | undefined;

/** The engine creates these itself, so they are drawn only while a container is on them. */
export const BUILT_IN_NETWORKS = ['bridge', 'host', 'none', 'ingress', 'docker_gwbridge'];
const STACK_LABEL = 'com.docker.stack.namespace';

const named = (names: readonly string[] | null) =>
  names?.filter((name) => !name.startsWith('<none>')) ?? [];

/** Leaves out the classic builder's intermediate images, as `docker images` does. */
export function listedImages({ images, containers }: EngineFacts): readonly ImageSummary[] {
  const parents = new Set(images.map(({ ParentId }) => ParentId));
  const used = new Set(containers.map(({ record }) => record.ImageID));
  return images.filter(
    ({ Id, RepoTags }) => named(RepoTags).length > 0 || used.has(Id) || !parents.has(Id),
  );
}

function groupOf(labels: Readonly<Record<string, string>> | null | undefined) {
  const stack = labels?.[STACK_LABEL];
  const project = labels?.[PROJECT_LABEL];
  if (stack !== undefined) return `stack:${stack}`;
  return project === undefined ? undefined : `project:${project}`;
}

const groupName = (key: string) => key.slice(key.indexOf(':') + 1);

/** Removes the prefix that Compose or a stack adds: "shop-web-1" becomes "web-1". */
function nameInGroup(name: string, group: string | undefined): string {
  const prefix = groupName(group ?? '');
  const hasPrefix = group && ['_', '-'].some((separator) => name.startsWith(prefix + separator));
  return hasPrefix ? name.slice(prefix.length + 1) : name;
}

const byName = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true });

/** Oldest first, so that a new container doesn't move the others. Tasks are in the order of their slots. */
function drawnContainers({ containers }: EngineFacts): ContainerFacts[] {
  const sorted = containers.toSorted(
    (a, b) => a.record.Created - b.record.Created || byName(a.name, b.name),
  );
  const tasks = sorted.filter(({ taskId }) => taskId !== undefined);
  // Swarm keeps the containers of a slot's earlier tasks. They are history, and the inspector lists them.
  const newest = new Map(tasks.map((task) => [task.name, task]));
  return [
    ...sorted.filter(({ taskId }) => taskId === undefined),
    ...tasks
      .filter((task) => task.state === 'running' || newest.get(task.name) === task)
      .sort((a, b) => byName(a.name, b.name)),
  ];
}

function containerOf(facts: ContainerFacts, details: Details): HostContainer {
  const { id, name, taskId, record: container } = facts;
  const { Labels, Image, Ports } = container;
  const port = facts.state === 'running' ? (facts.ports[0] ?? Ports?.[0]) : undefined;
  const group = groupOf(Labels);
  return {
    key: containerKey(id),
    id,
    name,
    group,
    taskId,
    label: nameInGroup(name, group),
    kind: taskId === undefined ? 'container' : 'task',
    ...stateOf(facts, details.troubles[id]),
    imageId: container.ImageID,
    image: withoutDigest(Image),
    // Official images start through a script that runs the actual command.
    command: container.Command.replace(/^\S*entrypoint\.sh (?=\S)/, ''),
    exposed: port && `${port.PrivatePort}/${port.Type}`,
    networks: Object.keys(container.NetworkSettings.Networks ?? {}),
    needs: [],
    writableBytes: details.writableBytes[id],
  };
}

/** A swarm of one node has no other picture that could show the tasks that have no container yet. */
function pendingTasks(swarm: Swarm, containers: readonly HostContainer[]): HostContainer[] {
  if (swarm?.nodes.length !== 1) return [];
  return swarm.tasks.flatMap<HostContainer>(
    ({ ID: id, ServiceID, Slot, NodeID, DesiredState, Status, Spec }) => {
      const service = swarm.services.find(({ ID }) => ID === ServiceID);
      const name = `${service?.Spec.Name}.${Slot ?? NodeID}`;
      if (!service || DesiredState !== 'running' || containers.some((c) => c.name === name))
        return [];
      const group = groupOf(service.Spec.Labels);
      const image = Spec.ContainerSpec?.Image ?? '';
      return {
        key: `task:${id}`,
        id,
        taskId: id,
        name,
        group,
        label: nameInGroup(name, group),
        kind: 'task',
        tone: 'waiting',
        state: { kind: 'task', state: Status.State ?? 'new' },
        imageId: undefined,
        image: withoutDigest(image),
        command: '',
        reason: Status.Err,
        networks: [],
        needs: [],
      };
    },
  );
}

/** `project`: the one that the Compose panel shows. Its services without a container are included. */
export function contentsOf(
  engine: EngineFacts,
  details: Details,
  swarm?: Swarm,
  project?: ProjectView,
): HostModel {
  const drawn = drawnContainers(engine);
  const summaries = drawn.map(({ record }) => record);
  const existing = drawn.map((container) => containerOf(container, details));
  const containers = [
    ...withProjects(existing, summaries, details.idleProjects, project),
    ...pendingTasks(swarm, existing),
  ];
  const groups = groupsOf(containers);
  return {
    containers,
    groups,
    subjects: [],
    images: imagesOf(engine, details),
    ports: portsOf(drawn, swarm),
    networks: networksOf(engine, existing),
    hasUnknownVolumes: !details.volumes,
    mounts: mountsOf(drawn, details.volumes ?? [], swarm).map((mount) => {
      const owner = groups.find(({ name }) => mount.name.startsWith(`${name}_`));
      return { ...mount, group: owner?.key };
    }),
  };
}

export function groupsOf(containers: readonly HostContainer[]): HostGroup[] {
  return [...new Set(containers.flatMap(({ group }) => group ?? []))].sort().map((key) => ({
    key,
    id: groupName(key),
    name: groupName(key),
    kind: key.startsWith('stack:') ? 'stack' : 'project',
  }));
}

function imagesOf(engine: EngineFacts, details: Details): HostImage[] {
  const listed = listedImages(engine);
  const layersOf = ({ Id }: ImageSummary) => details.layers[Id] ?? [];
  return listed.map((image) => ({
    key: `image:${image.Id}`,
    id: image.Id,
    name: imageName(image),
    tags: named(image.RepoTags),
    digests: named(image.RepoDigests),
    layers: layersOf(image),
    shared: Math.max(
      ...listed.map((other) =>
        other === image ? 0 : commonLayers(layersOf(image), layersOf(other)),
      ),
    ),
  }));
}

function portsOf(containers: readonly ContainerFacts[], swarm: Swarm): HostPort[] {
  // Docker lists each port twice, for IPv4 and IPv6.
  const ports = new Map<string, HostPort>();
  const add = (port = 0, target: number | undefined, protocol: string, ids: readonly string[]) => {
    const name = protocol === 'tcp' ? `${port}` : `${port}/${protocol}`;
    const members = ids.map(containerKey);
    if (port)
      ports.set(name, { key: `port:${name}`, id: name, name, port, target, protocol, members });
  };
  for (const { id, ports: bound } of containers)
    for (const { PublicPort, PrivatePort, Type } of bound) add(PublicPort, PrivatePort, Type, [id]);
  for (const { ID, Endpoint } of swarm?.services ?? []) {
    const tasks = containers
      .filter(
        ({ record, state }) =>
          record.Labels['com.docker.swarm.service.id'] === ID && state === 'running',
      )
      .map(({ id }) => id);
    for (const { PublishMode, PublishedPort, TargetPort, Protocol } of Endpoint?.Ports ?? [])
      if (PublishMode !== 'host') add(PublishedPort, TargetPort, Protocol ?? 'tcp', tasks);
  }
  return [...ports.values()];
}

function networksOf(
  { networks }: EngineFacts,
  containers: readonly HostContainer[],
): HostNetwork[] {
  const all = networks.toSorted((a, b) => Date.parse(a.Created) - Date.parse(b.Created));
  const own = all.filter(({ Name }) => !BUILT_IN_NETWORKS.includes(Name));
  return all
    .map((network) => ({
      key: `network:${network.Name}`,
      id: network.Name,
      name: network.Name,
      group: groupOf(network.Labels),
      // A network keeps its color while the built-in ones come and go.
      index: own.includes(network) ? own.indexOf(network) + 1 : network.Name === 'bridge' ? 0 : 7,
      members: containers.filter((c) => c.networks.includes(network.Name)).map(({ key }) => key),
    }))
    .filter(({ name, members }) => members.length > 0 || !BUILT_IN_NETWORKS.includes(name));
}

function mountsOf(
  containers: readonly ContainerFacts[],
  volumes: readonly string[],
  swarm: Swarm,
): HostMount[] {
  const mounts = new Map<string, HostMount>();
  const add = (kind: HostMount['kind'], name = '', ...ids: string[]) => {
    const key = `${kind}:${name}`;
    const members = [...(mounts.get(key)?.members ?? []), ...ids.map(containerKey)];
    mounts.set(key, { key, id: name, kind, name, members });
  };
  for (const name of volumes) add('volume', name);
  for (const { Spec } of swarm?.secrets ?? []) add('secret', Spec.Name);
  for (const { Spec } of swarm?.configs ?? []) add('config', Spec.Name);
  for (const { record, taskId } of containers) {
    const { Id, Mounts, Labels } = record;
    for (const { Type, Name, Source, Destination } of Mounts ?? []) {
      if (Type === 'volume') add('volume', Name || Source, Id);
      else if (Type !== 'bind') continue;
      else if (PROJECT_LABEL in Labels && Destination.startsWith(SECRETS_DIRECTORY))
        add('secret', Destination.slice(SECRETS_DIRECTORY.length), Id);
      else add('bind', Source, Id);
    }
    const spec = swarm?.tasks.find(({ ID }) => ID === taskId)?.Spec.ContainerSpec;
    for (const { SecretName } of spec?.Secrets ?? []) add('secret', SecretName, Id);
    for (const { ConfigName } of spec?.Configs ?? []) add('config', ConfigName, Id);
  }
  return [...mounts.values()];
}
