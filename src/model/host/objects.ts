/** The objects on one Docker host. */
import type { ContainerDetails, Evidence, TaskState } from '../../api/index.ts';
import type { Setting } from './settings.ts';

export const containerKey = (id: string) => `container:${id}`;

/** The failures in `docker inspect`. The texts are Docker's own, and '' if there is none. */
export interface Trouble {
  readonly isOomKilled: boolean;
  readonly startError: string;
  readonly probeOutput: string;
}

export interface EngineEvent {
  /** The key of the object that the event is about. */
  readonly key: string;
  readonly action: string;
  readonly attributes: Readonly<Record<string, string>>;
}

/** State that the cluster model lacks, and that is read through the Engine API. Unknown values are absent. */
export interface Details {
  /** Layer digests from the bottom up, by image ID. */
  readonly layers: Readonly<Record<string, readonly string[]>>;
  /** Size of the writable layer, by container ID. */
  readonly writableBytes: Readonly<Record<string, number>>;
  /** By the ID of a container that is stopped or unhealthy. */
  readonly troubles: Readonly<Record<string, Trouble>>;
  readonly evidence: readonly Evidence[];
  readonly volumes: readonly string[] | undefined;
  /** Compose projects that have unstarted containers, and no command that is going to start them. */
  readonly idleProjects: readonly string[];
  /** The ID of the last command. The next three fields refer to it. */
  readonly cause: number | undefined;
  readonly events: readonly EngineEvent[];
  readonly bytesBefore: Readonly<Record<string, number>>;
  /** The last container that it removed, by ID, if the engine kept its description. */
  readonly removed: Readonly<Record<string, ContainerDetails>>;
}

export const NO_DETAILS: Details = {
  layers: {},
  writableBytes: {},
  troubles: {},
  evidence: [],
  volumes: [],
  idleProjects: [],
  cause: undefined,
  events: [],
  bytesBefore: {},
  removed: {},
};

export type Tone = 'running' | 'waiting' | 'broken' | 'stopped';

/** The kind of movement that shows an effect. */
export type Motion =
  | 'add'
  | 'remove'
  | 'change'
  | 'pull'
  | 'push'
  | 'build'
  | 'start'
  | 'stop'
  | 'kill'
  | 'oom'
  | 'restart'
  | 'exec';

/** What has happened to an object since the last command was entered. */
export interface Effect {
  readonly kind:
    | 'new'
    | 'removed'
    | 'ran'
    | 'ran-and-failed'
    | 'never-ran'
    | 'replaced'
    | 'recreated'
    | 'started'
    | 'restarted'
    | 'stopped'
    | 'killed'
    | 'killed-on-stop'
    | 'ended'
    | 'paused'
    | 'unpaused'
    | 'renamed'
    | 'connected'
    | 'disconnected'
    | 'exec'
    | 'signaled'
    | 'copied'
    | 'updated'
    | 'built'
    | 'pulled'
    | 'pushed'
    | 'tagged'
    | 'untagged';
  readonly motion: Motion;
  /** The old name, the network, the program, the signal or the exit code. */
  readonly value: string;
}

export type ContainerStatus =
  | { readonly kind: 'running' | 'placeholder' | 'healthy' | 'unhealthy' | 'starting' | 'paused' }
  | { readonly kind: 'absent' | 'created' | 'restarting' | 'removing' }
  | { readonly kind: 'start-failed' | 'oom' | 'dead' }
  | { readonly kind: 'exited'; readonly code: number }
  | { readonly kind: 'waiting' | 'blocked'; readonly on: string }
  | { readonly kind: 'task'; readonly state: TaskState };

export interface Item {
  /** `KIND:ID`, which is unique in the scene. */
  readonly key: string;
  /** The Engine API's ID of a container or image, and the name or path of anything else. */
  readonly id: string;
  readonly name: string;
  /** The key of its Compose project or stack. */
  readonly group?: string | undefined;
  readonly effect?: Effect | undefined;
  /** It doesn't exist, but a lab asks for it. */
  readonly isGoal?: boolean;
}

/** A removed object stays as an outline until the next command. */
export const isRemoved = ({ effect }: Item): boolean => effect?.motion === 'remove';

/** A container that the last command both created and removed, as `docker run --rm` does. */
export const isOneOff = ({ effect }: Item): boolean =>
  effect !== undefined && effect.motion === 'remove' && effect.kind !== 'removed';

export interface Dependency {
  /** The key of the container that is depended on. */
  readonly on: string;
  readonly service: string;
  /** Whether the dependency keeps the container from starting, for now or for good. */
  readonly tone?: 'waiting' | 'broken' | undefined;
}

export interface HostContainer extends Item {
  /** 'service' is a Compose service that has no container yet. */
  readonly kind: 'container' | 'task' | 'service';
  /** The name without its project or stack. */
  readonly label: string;
  readonly tone: Tone;
  readonly state: ContainerStatus;
  /** Undefined if there is no container yet. */
  readonly imageId: string | undefined;
  readonly image: string;
  readonly command: string;
  /** Its load is drawn. */
  readonly hasLoad?: boolean;
  /** The first port that it exposes, such as "80/tcp". */
  readonly exposed?: string | undefined;
  /** Docker's message: why a task is pending, a start failed, or the last health probe did. */
  readonly reason?: string | undefined;
  /** The networks that it is configured for, even while it is stopped. */
  readonly networks: readonly string[];
  readonly needs: readonly Dependency[];
  readonly taskId?: string | undefined;
  readonly writableBytes?: number | undefined;
  /** The change in `writableBytes` since the last command was entered. */
  readonly writtenBytes?: number | undefined;
  /** Only those that are the subject. */
  readonly settings?: readonly Setting[] | undefined;
}

export interface HostImage extends Item {
  readonly tags: readonly string[];
  readonly digests: readonly string[];
  /** Digests, from the bottom up. */
  readonly layers: readonly string[];
  /** The number of bottom layers that another image on the node has too. */
  readonly shared: number;
}

/** Something that containers are attached to. */
export interface Attachment extends Item {
  /** Container keys. */
  readonly members: readonly string[];
}

export interface HostPort extends Attachment {
  readonly port: number;
  readonly protocol: string;
  /** The port in the container. */
  readonly target: number | undefined;
}

export interface HostNetwork extends Attachment {
  /** Selects its color. */
  readonly index: number;
}

export interface HostMount extends Attachment {
  readonly kind: 'volume' | 'bind' | 'secret' | 'config';
  /** The UID that owns a bind mount's source, while users are the subject. */
  readonly owner?: number | undefined;
}

export interface HostGroup extends Item {
  readonly kind: 'project' | 'stack';
}

/** An image that came from a registry or went to one. */
export interface Transfer {
  readonly kind: 'pull' | 'push';
  /** The image's key. */
  readonly image: string;
  readonly registry: string;
  /** The key of the registry's container, if it runs on this host. */
  readonly container: string | undefined;
}

export interface HostModel {
  readonly containers: readonly HostContainer[];
  readonly images: readonly HostImage[];
  readonly ports: readonly HostPort[];
  readonly networks: readonly HostNetwork[];
  readonly mounts: readonly HostMount[];
  /** Set if the volumes couldn't be listed, so that `mounts` has only those in use. */
  readonly hasUnknownVolumes?: boolean;
  readonly groups: readonly HostGroup[];
  /** The keys of the objects that the last command was about. */
  readonly subjects: readonly string[];
  readonly transfer?: Transfer | undefined;
  /** A one-off container that has given up its card. */
  readonly undrawn?: HostContainer;
}

export const goalsIn = ({ networks, containers, ports, images, mounts }: HostModel): Item[] =>
  [...networks, ...containers, ...ports, ...images, ...mounts].filter(({ isGoal }) => isGoal);

/** The number of layers that are stored once for two images: a layer is, only if all below it are too. */
export function commonLayers(a: readonly string[], b: readonly string[]): number {
  const first = a.findIndex((layer, i) => layer !== b[i]);
  return first < 0 ? a.length : first;
}
