/** The types of the app map: who calls whom. It is plain data, so a scene can hold it. */
import type { ActiveFault } from '../../api/index.ts';
import type { CallFailureReason, InFlightFacts } from '../cluster/wait-facts.ts';
import type { Part } from '../waterfall/index.ts';

/** An object of the cluster, as the page selects it. */
export type AppObject =
  | { readonly kind: 'service'; readonly service: string }
  | { readonly kind: 'task'; readonly task: string }
  | { readonly kind: 'container'; readonly node: string; readonly id: string };

/** A container, or the latest task of a slot, so that a replacement takes no new row. */
export interface AppRow {
  /** Without the prefix of its stack or project. */
  readonly name: string;
  /** Its name in labs, as `KIND:NAME`. */
  readonly labName: string;
  readonly node: string | undefined;
  /** Such as `running`, `exited` or `unhealthy`, or its node's `off` or `frozen`. */
  readonly state: string;
  readonly fault?: ActiveFault | undefined;
  readonly object: AppObject;
}

export interface AppBox {
  readonly id: string;
  /**
   * `clients` sends the requests of `chaos traffic` and of commands on nodes. `host` is a name or an address that
   * belongs to no container. `removed` stands for callers that no longer exist, and `hidden` for the boxes
   * that are left out.
   */
  readonly kind: 'service' | 'container' | 'clients' | 'host' | 'removed' | 'hidden';
  readonly name: string;
  /** Its name in labs, as `KIND:NAME`. */
  readonly labName?: string;
  readonly image?: string;
  readonly rows: readonly AppRow[];
  /** Absent unless one object stands for the whole box. */
  readonly object?: AppObject | undefined;
}

/** The calls from one box to another. */
export interface AppEdge {
  /** Also the labName of its place in `marks`. */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** Calls per second. */
  readonly rate: number;
  /** The typical time of recent answers or, without any, that of the latest. */
  readonly answerUs?: number | undefined;
  readonly waiting: number;
  /**
   * - `silent`: calls wait or time out, and none is answered.
   * - `failing`: calls are failing, or the latest one failed.
   * - `slow`: calls wait.
   */
  readonly state: 'fine' | 'slow' | 'silent' | 'failing';
  /** The latest failure's reason, while calls fail. */
  readonly reason?: CallFailureReason | undefined;
  /** Calls wait on it, or one has just started or ended. */
  readonly isActive: boolean;
  /** Nothing has happened on it for a while, so its state is that of its last call. */
  readonly isIdle: boolean;
}

/** The cause of calls that are slow or fail. */
export interface Trouble extends Pick<Part, 'link'> {
  /** `spread`: calls are slow, but no service or link has a large share of their time. */
  readonly kind: Part['kind'] | 'spread';
  /** Undefined if the cause is no box. */
  readonly box?: string | undefined;
  /** How the call that shows the cause has failed. */
  readonly reason?: CallFailureReason | undefined;
  /** The box answers no calls. */
  readonly isSilent?: boolean;
  /** The last few calls that lead to the cause. Their callers wait, or else get errors. */
  readonly chain: readonly (Pick<AppEdge, 'from' | 'to'> & { readonly isWait: boolean })[];
}

export interface AppMap {
  readonly now: number;
  readonly boxes: readonly AppBox[];
  /** In the order in which they appeared. */
  readonly edges: readonly AppEdge[];
  /** The number of boxes that are left out. */
  readonly hidden: number;
  /** One for each box or link at fault. The one that most clients notice comes first. */
  readonly troubles: readonly Trouble[];
  readonly marks: InFlightFacts;
}
