/**
 * The interface between the HTTP server and the provider of members' clusters, which is either one cluster
 * per member or one swarm for all.
 */
import type { ClassList, RealBackend } from '../../host';
import type { RealCluster } from '../engine/cluster';
import type { Role } from './access';
import type { PageSession } from './page-link';

/** A page that is viewing a cluster. */
export interface Listener {
  /** The page's remote address. */
  readonly from: string;
  /** Shows a notice; '' removes it. */
  notice(text: string): void;
  ended(why: string): void;
}

export interface Clusters {
  /** The backend description sent to the page before it requests a cluster. */
  kindFor(role: Role | undefined): RealBackend;
  /** The member's own session, for one page. */
  of(member: string, listener: Listener, role: Role): PageSession & { leave(): void };
  /** The member's cluster if there is one. */
  visit(member: string): Promise<RealCluster | undefined>;
  readonly open: { readonly size: number };
  readonly waiting: number;
  readonly started: number;
  memoryBytes(): number;
  // Only when members have their own clusters:
  /** Each cluster's quota on this host's disk. */
  readonly diskBytes?: number | undefined;
  lookInto?(member: string, listener: Listener): PageSession & { leave(): void };
  /** The class list as this teacher sees it. */
  list?(teacher: string): ClassList;
  announce?(text: string): void;
  end?(member: string, why: string): Promise<void>;
}
