/**
 * The interface through which the HTTP server gets clusters for its users: either one cluster per user, or
 * one swarm shared by all.
 */
import type {
  ClassCpu,
  ClassList,
  EarlierCluster,
  OnlineLevel,
  RealBackend,
} from '../../host/index.ts';
import type { RealCluster } from '../engine/cluster.ts';
import type { Gateway } from '../online/gateway.ts';
import type { Role } from './access.ts';
import type { PageSession } from './page-link.ts';
import type { Progress } from './progress.ts';

/** A page that is viewing a cluster. */
export interface Listener {
  /** The IP address that the browser connects from. */
  readonly from: string;
  /** Shows a notice; '' removes it. */
  notice(text: string): void;
  ended(why: string): void;
}

export interface Clusters {
  /** A description of the backend, sent to the page before the page requests a cluster. */
  kindFor(role: Role | undefined): RealBackend;
  /** Connects a browser tab to the session that holds this user's cluster. */
  of(member: string, listener: Listener, role: Role): PageSession & { leave(): void };
  /** Returns the user's cluster, or undefined if the user has none. */
  visit(member: string): Promise<RealCluster | undefined>;
  readonly open: { readonly size: number };
  readonly waiting: number;
  readonly started: number;
  memoryBytes(): number;
  // The following properties exist only when each user has their own cluster.
  /** Each cluster's quota on this host's disk. */
  readonly diskBytes?: number | undefined;
  readonly cpu?: ClassCpu | undefined;
  readonly gateway?: Gateway | undefined;
  /** What this user's cluster reaches outside the server; undefined without `--online`. */
  levelOf?(member: string, isTeacher: boolean): OnlineLevel | undefined;
  /** The user's cluster, whether it is running or kept. */
  earlier?(member: string): EarlierCluster | undefined;
  lookInto?(member: string, listener: Listener): PageSession & { leave(): void };
  /** The class list as this teacher sees it. */
  list?(teacher: string): ClassList;
  /** Returns the user's lab progress; undefined if the user has no running cluster. */
  progressOf?(member: string): Progress | undefined;
  announce?(text: string): void;
  end?(member: string, why: string): Promise<void>;
}
