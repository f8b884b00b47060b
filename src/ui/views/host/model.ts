/** The objects on one Docker host, as the scene draws them. Pure functions of the node's state. */
import type { ContainerSummary, ImageSummary, NodeScreen } from '../../../api';
import { containerName, imageName } from '../../state/words';

/** State that the node's screen lacks, and that is read through the Engine API. Unknown values are absent. */
export interface Details {
  /** Layer digests from the bottom up, by image ID. */
  readonly layers: Readonly<Record<string, readonly string[]>>;
  /** Size of the writable layer, by container ID. */
  readonly writableBytes: Readonly<Record<string, number>>;
  /** IDs of the containers that the kernel killed for exceeding their memory limit. */
  readonly oomKilled: readonly string[];
  readonly volumes: readonly string[];
}

export const NO_DETAILS: Details = { layers: {}, writableBytes: {}, oomKilled: [], volumes: [] };

export type Tone = 'running' | 'waiting' | 'broken' | 'stopped';

export interface HostContainer {
  readonly id: string;
  readonly name: string;
  readonly tone: Tone;
  /** "running", "unhealthy", "exited (1)". */
  readonly state: string;
  readonly writableBytes: number | undefined;
}

export interface HostImage {
  readonly id: string;
  readonly name: string;
  readonly tags: number;
  /** From the bottom up. A layer is shared if another image on the node contains it too. */
  readonly layers: readonly { readonly isShared: boolean }[];
  readonly containers: readonly HostContainer[];
}

/** Something that containers are attached to: a port, a network, a volume or a bind mount. */
export interface Attachment {
  readonly name: string;
  /** Container IDs. */
  readonly members: readonly string[];
}

export interface HostPort extends Attachment {
  readonly port: number;
  readonly protocol: string;
}

export interface HostMount extends Attachment {
  readonly kind: 'volume' | 'bind';
}

export interface HostModel {
  readonly images: readonly HostImage[];
  readonly ports: readonly HostPort[];
  readonly networks: readonly Attachment[];
  readonly mounts: readonly HostMount[];
}

/** The exit codes of SIGINT, SIGKILL and SIGTERM: somebody stopped the container, so it isn't broken. */
const STOPPED_CODES = [0, 130, 137, 143];
/** The engine creates these itself, so they are drawn only while a container is on them. */
const BUILT_IN_NETWORKS = ['bridge', 'host', 'none', 'ingress', 'docker_gwbridge'];

export function stateOf(
  { State, Status }: ContainerSummary,
  isOomKilled = false,
): Pick<HostContainer, 'tone' | 'state'> {
  if (State === 'running') {
    if (Status.endsWith('(unhealthy)')) return { tone: 'broken', state: 'unhealthy' };
    if (Status.endsWith('starting)')) return { tone: 'waiting', state: 'starting' };
    return { tone: 'running', state: Status.endsWith('(healthy)') ? 'healthy' : 'running' };
  }
  if (State === 'created') return { tone: 'stopped', state: State };
  if (State !== 'exited') return { tone: State === 'dead' ? 'broken' : 'waiting', state: State };
  if (isOomKilled) return { tone: 'broken', state: 'out of memory' };
  const code = Number(/\((\d+)\)/.exec(Status)?.[1] ?? 0);
  return { tone: STOPPED_CODES.includes(code) ? 'stopped' : 'broken', state: `exited (${code})` };
}

const tagsOf = ({ RepoTags }: ImageSummary) =>
  RepoTags?.filter((t) => !t.startsWith('<none>')) ?? [];

/** Leaves out the classic builder's intermediate images, as `docker images` does. */
export function listedImages({ images, containers }: NodeScreen): readonly ImageSummary[] {
  const parents = new Set(images.map(({ ParentId }) => ParentId));
  const used = new Set(containers.map(({ ImageID }) => ImageID));
  return images.filter(
    (image) => tagsOf(image).length > 0 || used.has(image.Id) || !parents.has(image.Id),
  );
}

export function modelOf(screen: NodeScreen, details: Details): HostModel {
  // Oldest first, so that a new container doesn't move the others.
  const containers = screen.containers.toSorted((a, b) => a.Created - b.Created);
  return {
    images: imagesOf(screen, containers, details),
    ports: portsOf(containers),
    networks: networksOf(screen, containers),
    mounts: mountsOf(containers, details.volumes),
  };
}

function imagesOf(
  screen: NodeScreen,
  containers: readonly ContainerSummary[],
  details: Details,
): HostImage[] {
  const listed = listedImages(screen);
  // A layer is stored once only if all layers below it are the same too.
  const chainsOf = (id: string) =>
    (details.layers[id] ?? []).map((_, i, all) => all.slice(0, i + 1).join());
  const users = new Map<string, number>();
  for (const chain of listed.flatMap(({ Id }) => chainsOf(Id)))
    users.set(chain, (users.get(chain) ?? 0) + 1);
  const draw = (id: string, name: string, tags: number): HostImage => ({
    id,
    name,
    tags,
    layers: chainsOf(id).map((chain) => ({ isShared: (users.get(chain) ?? 0) > 1 })),
    containers: containers
      .filter(({ ImageID }) => ImageID === id)
      .map((container) => ({
        id: container.Id,
        name: containerName(container.Names[0]),
        ...stateOf(container, details.oomKilled.includes(container.Id)),
        writableBytes: details.writableBytes[container.Id],
      })),
  });
  // `docker rmi -f` can remove the image of a stopped container.
  const removed = new Set(containers.map(({ ImageID }) => ImageID));
  for (const { Id } of listed) removed.delete(Id);
  return [
    ...listed.map((image) => draw(image.Id, imageName(image), tagsOf(image).length)),
    ...[...removed].map((id) => draw(id, 'removed image', 0)),
  ];
}

function portsOf(containers: readonly ContainerSummary[]): HostPort[] {
  // Docker lists each port twice, for IPv4 and IPv6.
  const ports = new Map<string, HostPort>();
  for (const { Id, Ports } of containers)
    for (const { PublicPort: port, Type: protocol } of Ports ?? []) {
      const name = protocol === 'tcp' ? `${port}` : `${port}/${protocol}`;
      if (port) ports.set(name, { name, port, protocol, members: [Id] });
    }
  return [...ports.values()];
}

function networksOf(
  { networks }: NodeScreen,
  containers: readonly ContainerSummary[],
): Attachment[] {
  return networks
    .toSorted((a, b) => Date.parse(a.Created) - Date.parse(b.Created))
    .map(({ Name }) => ({
      name: Name,
      members: containers
        .filter((c) => c.NetworkSettings.Networks?.[Name]?.EndpointID)
        .map(({ Id }) => Id),
    }))
    .filter(({ name, members }) => members.length > 0 || !BUILT_IN_NETWORKS.includes(name));
}

function mountsOf(
  containers: readonly ContainerSummary[],
  volumes: readonly string[],
): HostMount[] {
  const mounts = new Map<string, HostMount>(
    volumes.map((name) => [name, { kind: 'volume', name, members: [] }]),
  );
  for (const { Id, Mounts } of containers)
    for (const { Type: kind, Name, Source } of Mounts ?? []) {
      if (kind !== 'volume' && kind !== 'bind') continue;
      const name = (kind === 'volume' && Name) || Source;
      mounts.set(name, { kind, name, members: [...(mounts.get(name)?.members ?? []), Id] });
    }
  return [...mounts.values()];
}

/** An anonymous volume's name has 64 digits. */
export const mountLabel = ({ name }: Attachment): string =>
  /^[\da-f]{64}$/.test(name) ? name.slice(0, 12) : name;
