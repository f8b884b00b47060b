/** What the doors need of whoever has clusters for members: rooms of their own, or one swarm for all. */
import type { ClassList, RealBackend } from '../../host';
import type { RealCluster } from '../engine/cluster';
import type { Role } from './access';
import type { PageSession } from './page-link';

/** A page that looks at a cluster. */
export interface Listener {
  /** The address that it came from. */
  readonly from: string;
  /** A sentence to show; '' takes it away. */
  notice(text: string): void;
  ended(why: string): void;
}

export interface Clusters {
  /** What the page is told, before it asks for a cluster. */
  kindFor(role: Role | undefined): RealBackend;
  /** The member's own session, for one page. */
  of(member: string, listener: Listener, role: Role): PageSession & { leave(): void };
  /** The member's cluster if there is one. */
  visit(member: string): Promise<RealCluster | undefined>;
  readonly open: { readonly size: number };
  readonly waiting: number;
  readonly started: number;
  memoryBytes(): number;
  // Where members have clusters of their own:
  /** What each may fill of this host's disk. */
  readonly diskBytes?: number | undefined;
  lookInto?(member: string, listener: Listener): PageSession & { leave(): void };
  /** As this teacher sees it. */
  list?(teacher: string): ClassList;
  announce?(text: string): void;
  end?(member: string, why: string): Promise<void>;
}
