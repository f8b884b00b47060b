/**
 * The driver interface, which decides where nodes run: in namespaces on this host (host-driver.ts), or in
 * containers on a Docker host (../containers). Clusters, faults, terminals and views work the same with both.
 */
import type { Refusals } from '../../host/index.ts';
import type { ProcessMark } from './handover.ts';
import type { Lan } from './lan.ts';
import type { MachinePlan } from './machine.ts';

/** The path of services.sh on a node. It is copied there before each `Body.startEngine`. */
export const SERVICES = '/run/docker.service/services';

/** The data that a restarted backend needs to reattach to a node that an earlier backend process created. */
export interface BodyRecord {
  /** The node's init process; absent while the node is powered off. */
  readonly process?: ProcessMark;
  /**
   * With the default driver, the cgroup in which to run the node's programs. With `--driver swarm`, the
   * Swarm host that runs the node.
   */
  readonly entrance: string;
}

/** A record of a session's site: the resources that its nodes share, such as the LAN. */
export type SiteRecord = HostSite | FarSite;

/** A session's shared resources on a Docker host or a Swarm, where they are all found by name. */
export interface FarSite {
  readonly driver: 'docker' | 'swarm';
  /**
   * With `--driver swarm`, the Docker hosts that run this cluster's nodes. The first host also runs the
   * cluster's LAN.
   */
  readonly nodes: readonly string[];
}

/** A session's shared resources on this host: two processes that hold its network and user namespaces open. */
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
   * Reattaches to the node, using the record passed to the constructor. If the node is still running, its
   * engine responds on `socket`.
   */
  resume(socket: string): Promise<boolean>;
  /** Closes the resources that this backend holds open for the node. */
  leave?(): void;
  /** Creates the node, powered off. `seed` is the folder with its cluster's template disk (seed.ts). */
  install(seed: string): Promise<void>;
  /** Powers the node on and connects it to the LAN. */
  powerOn(): Promise<void>;
  /** Kills everything in the node immediately. The disk is kept. */
  powerOff(): Promise<void>;
  freeze(frozen: boolean): Promise<void>;
  /** Makes each disk write take this long; 0 means no added latency. */
  slowDisk(writeUs: number): Promise<void>;
  /** The space that the node's disk uses on this host. */
  diskBytes?(): number;
  /** Limits the space that the node's disk may use on this host. */
  limitDisk?(bytes: number): Promise<void>;
  /**
   * Starts dockerd, which the backend can then reach on `socket`. The returned function reports whether
   * dockerd has exited.
   */
  startEngine(socket: string): Promise<() => boolean>;
  /**
   * Builds the command line that runs a program in the node as root. `terminal` is the name of the program's
   * terminal, if it has one.
   */
  inside(program: readonly string[], terminal?: string): string[];
  /** Ends the programs on a terminal that nobody is viewing anymore. */
  hangUp?(terminal: string): Promise<void>;
  /** Removes the node completely. */
  destroy(): Promise<void>;
}

export interface Driver {
  /** The newest seed (seed.ts). A cluster from an older one gets its images too, and its nodes at a reset. */
  readonly seed: string;
  /** The `chaos` subcommands that these nodes don't support, with the reasons. */
  readonly refuses: Refusals;
  /** Whether the kernel that runs the nodes has netem, which is needed to delay packets. */
  readonly netem: boolean;
  /**
   * Opens a session's LAN. It may already exist, in which case `left` describes what an earlier backend left
   * behind.
   */
  openLan(session: string, left?: SiteRecord): Promise<Lan>;
  /** A warning about this driver's nodes, shown to users before they use them. */
  readonly caution?: string;
  /** Whether the session's shared resources, as an earlier backend left them, are still running. */
  runs(session: string, left: SiteRecord): boolean;
  /** Returns a record of the session's shared resources; undefined unless its LAN is up. */
  siteOf(session: string): SiteRecord | undefined;
  /** Keeps a powered-off session's host UID or Swarm nodes on record, for when the session is powered on again. */
  reserve?(session: string, left: SiteRecord): void;
  /** Stops all of a session's processes. Its disks are kept. */
  halt(session: string): Promise<void>;
  body(plan: MachinePlan, lan: Lan, record?: BodyRecord): Body;
  /** Ends all of a session's nodes and its LAN. */
  clear(session: string): Promise<void>;
  memoryBytes(session: string): number;
}
