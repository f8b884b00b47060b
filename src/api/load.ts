/**
 * The load of containers, as their node's kernel measures it. Real engines and earlier simulator builds have
 * none.
 */

/** Rates are averages over this many whole seconds. */
export const LOAD_SECONDS = 2;

/**
 * The reason that a container gets no more CPU time.
 * - `quota`: its CPU limit.
 * - `cpuset`: the CPUs that it is confined to are in use.
 * - `node`: all of the node's CPUs are in use.
 * - `weight`: as `node`, and another busy container has more CPU shares.
 * - `thread`: it keeps one CPU busy, and runs nothing on the others.
 */
export type LoadLimit = 'quota' | 'cpuset' | 'node' | 'weight' | 'thread';

/** TCP requests from outside a container. A request is data from a client, until the server sends any back. */
export interface RequestLoad {
  /** Per second, including connections that found the accept queue full. */
  readonly arriving: number;
  /** Per second, to clients that were still there. */
  readonly answered: number;
  /** Per second: the server got to them after their clients had left. */
  readonly wasted: number;
  /** In the accept queue, or accepted and not answered. */
  readonly waiting: number;
  /** Those of `waiting` whose clients have reset the connection. */
  readonly abandoned: number;
  /** A queue has stood throughout the last seconds. */
  readonly isBehind: boolean;
}

export interface ContainerLoad {
  /** The CPUs in use. */
  readonly cpus: number;
  /** The fraction of the CPU time available to it that it uses, from 0 to 1. */
  readonly busy: number;
  /** Its CPU limit, if it has one. */
  readonly quotaCpus?: number;
  /** Set only while it holds the container back. */
  readonly limit?: LoadLimit;
  /** The limit has done so for longer than a program takes to start. */
  readonly isShortOfCpu?: true;
  readonly requests?: RequestLoad;
}

export interface LoadScreen {
  /** By container ID. Idle containers are left out. */
  readonly containers: Readonly<Record<string, ContainerLoad>>;
  /** The virtual second of the reading, unless it is empty. A node with nothing to do isn't read again. */
  readonly second?: number;
}

/** Requests wait although the server finishes some: it is at a CPU limit, or slower than they arrive. */
export function isOverloaded({ limit, busy, requests }: ContainerLoad): boolean {
  if (!requests || requests.waiting < 2) return false;
  const finished = requests.answered + requests.wasted;
  if (limit) return finished > 0;
  // A container that has just become busy doesn't show its limit yet.
  return requests.isBehind && busy < 0.7 && finished > 0 && finished < 0.9 * requests.arriving;
}
