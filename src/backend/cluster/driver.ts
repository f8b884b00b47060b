/**
 * Where machines stand: in namespaces of this host (host-driver.ts), or in containers of a Docker host
 * (../containers). Rooms, faults, terminals and lenses are the same for both.
 */
import type { Refusals } from '../../host';
import type { ProcessMark } from './handover';
import type { Lan } from './lan';
import type { MachinePlan } from './machine';

/** How a later backend finds a body again that it has not made. */
export interface BodyRecord {
  /** Its first process; none while it is off. */
  readonly process?: ProcessMark;
  /** On this host its control group; on a Swarm its node. */
  readonly entrance: string;
}

/** What the machines of a session share. */
export type SiteRecord = HostSite | FarSite;

/** On a Docker host or a Swarm, where all is found by its name. */
export interface FarSite {
  readonly driver: 'docker' | 'swarm';
  /** Nodes of the Swarm that have something of it; the first has its LAN. */
  readonly nodes: readonly string[];
}

/** On this host: two processes that keep its network and its users. */
export interface HostSite {
  readonly driver?: undefined;
  readonly lan: ProcessMark;
  readonly users: ProcessMark;
  /** The host's number of their root. */
  readonly root: number;
}

/** What a machine is made of. */
export interface Body {
  readonly record: BodyRecord;
  /** Finds it by the record that it was made with; if it still runs, its engine answers at that socket. */
  resume(socket: string): Promise<boolean>;
  /** Closes what this backend holds open for it. */
  leave?(): void;
  /** Makes it, switched off. */
  install(): Promise<void>;
  /** Gives it power, and lays its cable. */
  powerOn(): Promise<void>;
  /** All that runs in it is gone at once, the disk stays. */
  powerOff(): Promise<void>;
  freeze(frozen: boolean): Promise<void>;
  /** Lets each write to its disk take so long; 0 is as long as it takes. */
  slowDisk(writeUs: number): Promise<void>;
  /** What its disk holds on this host. */
  diskBytes?(): number;
  /** Lets its disk hold no more than that on this host. */
  limitDisk?(bytes: number): Promise<void>;
  /** Starts dockerd, which will answer at that socket of the backend's; the answer tells whether it has ended. */
  startEngine(socket: string): Promise<() => boolean>;
  /** The command that runs a program in it, as its root; with a name for its terminal, if it has one. */
  inside(program: readonly string[], terminal?: string): string[];
  /** Ends what runs at a terminal that nobody looks at any more. */
  hangUp?(terminal: string): Promise<void>;
  /** Nothing of it is left. */
  destroy(): Promise<void>;
}

export interface Driver {
  /** Verbs of chaos that these machines cannot follow, and why. */
  readonly refuses: Refusals;
  /** Whether the kernel there can delay packets. */
  readonly netem: boolean;
  /** The LAN of a session; `left` by an earlier backend, it may be there already. */
  openLan(session: string, left?: SiteRecord): Promise<Lan>;
  /** What has to be said first to whoever uses these machines. */
  readonly caution?: string;
  /** Whether what an earlier backend has left still runs. */
  runs(session: string, left: SiteRecord): boolean;
  /** None unless its LAN stands. */
  siteOf(session: string): SiteRecord | undefined;
  /** Keeps in mind where a session is that is switched off. */
  reserve?(session: string, left: SiteRecord): void;
  /** Ends all that runs of a session; its disks stay. */
  halt(session: string): Promise<void>;
  body(plan: MachinePlan, lan: Lan, record?: BodyRecord): Body;
  /** Ends all machines of a session, and its LAN. */
  clear(session: string): Promise<void>;
  memoryBytes(session: string): number;
}
