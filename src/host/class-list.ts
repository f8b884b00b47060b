/** What a backend tells a teacher of the clusters of the class. */
import type { NodeState } from './cluster-host';

export interface ClassCluster {
  /** Counted since the class began; what one calls a cluster that has no name. */
  readonly number: number;
  readonly id: string;
  /** Its pupil's; '' for who came by the link for anybody. */
  readonly name: string;
  /** Whether it is the teacher's own. */
  readonly own: boolean;
  /** Where its pages are; '' while nobody looks. */
  readonly from: string;
  readonly ageMs: number;
  readonly idleMs: number;
  readonly leftMs: number;
  readonly machines: readonly Pick<NodeState, 'name' | 'power'>[];
  readonly memoryBytes: number;
}

export interface ClassList {
  readonly limit: number;
  readonly waiting: number;
  /** What stands on all pages; '' if nothing. */
  readonly announcement: string;
  readonly clusters: readonly ClassCluster[];
}

/** What a pupil may use; the backend's own limits hold beside it. */
export interface StudentTerms {
  /** When the link ends. */
  readonly until: number;
  readonly machines?: number | undefined;
  readonly diskBytes?: number | undefined;
  /** For which the cluster may run, all lessons together. */
  readonly timeMs?: number | undefined;
}

export interface ListedStudent {
  readonly id: string;
  readonly name: string;
  /** Name of the list: "7b". */
  readonly list: string;
  readonly terms: StudentTerms;
  readonly usedMs: number;
  /** What follows `?join=` in the link. */
  readonly token: string;
}

export interface ClassRoster {
  readonly pupils: readonly ListedStudent[];
  /** Of the link for anybody; '' while that is closed. */
  readonly openToken: string;
  /** What any cluster may have; no disk where that is not counted. */
  readonly most: { readonly machines: number; readonly diskBytes?: number };
}
