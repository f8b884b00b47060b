/**
 * The driver interface, which decides where nodes run: in namespaces on this host (host-driver.ts), or in
 * containers on a Docker host (../containers). Clusters, faults, terminals and views work the same with both.
 */
import type { Refusals } from '../../host';
import type { ProcessMark } from './handover';
import type { Lan } from './lan';
import type { MachinePlan } from './machine';

/** The data that a later backend needs to find a `Body` that it didn't create. */
export interface BodyRecord {
  /** Its init process; absent while it is powered off. */
  readonly process?: ProcessMark;
  /** Its cgroup on this host, or its node on a Swarm. */
  readonly entrance: string;
}

/** The resources that a session's nodes share. */
export type SiteRecord = HostSite | FarSite;

/** A site on a Docker host or a Swarm, where everything is found by name. */
export interface FarSite {
  readonly driver: 'docker' | 'swarm';
  /** The Swarm nodes that host part of it. The first one hosts its LAN. */
  readonly nodes: readonly string[];
}

/** A site on this host: two processes that hold its network and user namespaces open. */
export interface HostSite {
  readonly driver?: undefined;
  readonly lan: ProcessMark;
  readonly users: ProcessMark;
  /** The host UID of the nodes' root user. */
  readonly root: number;
}

/** The driver-specific implementation of a node. */
export interface Body {
  readonly record: BodyRecord;
  /**
   * Reattaches to the node, using the record that it was constructed with. If it is still running, its engine
   * responds on that socket.
   */
  resume(socket: string): Promise<boolean>;
  /** Closes the resources that this backend holds open for the node. */
  leave?(): void;
  /** Creates the node, powered off. */
  install(): Promise<void>;
  /** Powers the node on and connects it to the LAN. */
  powerOn(): Promise<void>;
  /** Kills everything in the node immediately. The disk is kept. */
  powerOff(): Promise<void>;
  freeze(frozen: boolean): Promise<void>;
  /** Makes each disk write take this long; 0 means no added latency. */
  slowDisk(writeUs: number): Promise<void>;
  /** The space that its disk uses on this host. */
  diskBytes?(): number;
  /** Limits the space that its disk may use on this host. */
  limitDisk?(bytes: number): Promise<void>;
  /**
   * Starts dockerd, which will respond on that backend socket. The returned function reports whether it has
   * exited.
   */
  startEngine(socket: string): Promise<() => boolean>;
  /**
   * The command that runs a program in the node as root. `terminal` names the program's terminal, if it has
   * one.
   */
  inside(program: readonly string[], terminal?: string): string[];
  /** Ends the programs on a terminal that nobody is viewing anymore. */
  hangUp?(terminal: string): Promise<void>;
  /** Removes the node completely. */
  destroy(): Promise<void>;
}

export interface Driver {
  /** Chaos verbs that these nodes don't support, with the reasons. */
  readonly refuses: Refusals;
  /** Whether the kernel that runs the nodes can delay packets. */
  readonly netem: boolean;
  /** Opens a session's LAN. It may already exist if an earlier backend `left` it behind. */
  openLan(session: string, left?: SiteRecord): Promise<Lan>;
  /** A warning to show first to anyone who uses these nodes. */
  readonly caution?: string;
  /** Whether the site that an earlier backend left behind is still running. */
  runs(session: string, left: SiteRecord): boolean;
  /** Undefined unless the session's LAN is up. */
  siteOf(session: string): SiteRecord | undefined;
  /** Remembers the site of a powered-off session. */
  reserve?(session: string, left: SiteRecord): void;
  /** Stops all of a session's processes. Its disks are kept. */
  halt(session: string): Promise<void>;
  body(plan: MachinePlan, lan: Lan, record?: BodyRecord): Body;
  /** Ends all of a session's nodes and its LAN. */
  clear(session: string): Promise<void>;
  memoryBytes(session: string): number;
}
