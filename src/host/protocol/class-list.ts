/** The list of a class's clusters that a backend sends to the teacher. */
import type { NodeState, OnlineLevel } from './cluster-host.ts';

export interface ClassCluster {
  /**
   * The cluster's number, in order of creation since the class began. It identifies a cluster that has no
   * name.
   */
  readonly number: number;
  readonly id: string;
  /** The student's name; '' for someone who joined through the class's shared link instead of a personal one. */
  readonly name: string;
  /** Whether this is the teacher's own cluster. */
  readonly own: boolean;
  /** Where the browsers viewing this cluster are connected from; '' while there are none. */
  readonly from: string;
  readonly ageMs: number;
  readonly idleMs: number;
  readonly leftMs: number;
  readonly machines: readonly Pick<NodeState, 'name' | 'power'>[];
  readonly memoryBytes: number;
}

/** A cluster that is powered off, and kept for its user to resume. */
export interface KeptCluster extends EarlierCluster, Pick<ClassCluster, 'name'> {
  /** 0 if the nodes are on other hosts. */
  readonly diskBytes: number;
}

/** The cluster of a student who has used a browser before, which that browser may resume. */
export interface EarlierCluster extends Pick<ClassCluster, 'id' | 'number'> {
  readonly usedAt: number;
}

export interface ClassCpu {
  readonly cores: number;
  /** The share of time in which processes waited for a core, from 0 to 1. */
  readonly pressure: number;
  /** True if the pressure is too high, or if students are waiting because there are too few cores. */
  readonly isOverloaded: boolean;
}

/** A host or an image that the server didn't let a cluster reach. */
export interface RefusedName {
  readonly name: string;
  /** The latest reason. */
  readonly why: string;
  readonly count: number;
}

/** Docker Hub's pull limit for the server's public address. */
export interface HubPulls {
  readonly left: number;
  readonly limit: number;
  readonly hours: number;
}

/** An image of `--pull`. */
export interface Preload {
  readonly image: string;
  /** `kept`: the pull failed, but the cache has an earlier version. */
  readonly state: 'pulling' | 'cached' | 'kept' | 'failed';
  /** Why the pull failed; '' if it didn't. */
  readonly why: string;
}

export interface ClassOnline {
  readonly level: OnlineLevel;
  readonly cacheBytes: number;
  readonly cacheLimitBytes: number;
  /** Why the latest request to Docker Hub failed; '' if it didn't. */
  readonly problem: string;
  /** Absent unless Docker Hub has stated its limit. */
  readonly pulls?: HubPulls | undefined;
  readonly preloads: readonly Preload[];
  /** The most recent first. */
  readonly refused: readonly RefusedName[];
}

export interface ClassList {
  /** Absent without `--online`. */
  readonly online?: ClassOnline | undefined;
  /** Absent if the nodes run on other hosts. */
  readonly cpu?: ClassCpu | undefined;
  readonly limit: number;
  readonly waiting: number;
  /** The teacher's announcement, shown on every student's page; '' if there is none. */
  readonly announcement: string;
  readonly clusters: readonly ClassCluster[];
  /** The oldest is first. */
  readonly kept: readonly KeptCluster[];
  /** Whether students' new clusters are refused for lack of disk space. */
  readonly isDiskFull: boolean;
}

/** A student's quota. The backend's own limits also apply. */
export interface StudentTerms {
  /** When the link expires. */
  readonly until: number;
  readonly machines?: number | undefined;
  readonly diskBytes?: number | undefined;
  /** Total time that the cluster may run, across all lessons. */
  readonly timeMs?: number | undefined;
}

export interface ListedStudent {
  readonly id: string;
  readonly name: string;
  /** Name of the class list that the student is on, such as "7b". */
  readonly list: string;
  readonly terms: StudentTerms;
  readonly usedMs: number;
  /** The student's access token: the value after `?join=` in their link. */
  readonly token: string;
}

export interface ClassRoster {
  readonly pupils: readonly ListedStudent[];
  /** The token of the class's shared link, which anyone can use; '' while that link is disabled. */
  readonly openToken: string;
  /**
   * The backend's per-cluster limits on nodes and disk space. `diskBytes` is absent if disk usage is not
   * tracked.
   */
  readonly most: { readonly machines: number; readonly diskBytes?: number };
}
