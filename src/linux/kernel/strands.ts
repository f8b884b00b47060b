/**
 * The request that a process works on. A *strand* is a program's own number for one line of work, such as a
 * thread, a task or a connection's handler. It rides along with system calls, and never affects their results.
 */
import type { Served } from './net/call-log.ts';
import type { Process } from './process.ts';
import type { Sys, Syscall } from './syscalls.ts';

/** The strand of work that is known to have no request, or whose request can't be known. */
export const NO_STRAND = -1;

/** Marks the calls that can take a request or make one. */
export function withStrand(request: Syscall, strand: number): Syscall {
  switch (request.call) {
    case 'read':
    case 'write':
    case 'connect':
    case 'resolve':
    case 'spawn':
      return request.strand === strand ? request : { ...request, strand };
    default:
      return request;
  }
}

export function* onStrand<Result>(strand: number, work: Sys<Result>): Sys<Result> {
  let step = work.next();
  while (step.done !== true) {
    let value: unknown;
    try {
      value = yield withStrand(step.value, strand);
    } catch (error) {
      step = work.throw(error);
      continue;
    }
    step = work.next(value);
  }
  return step.value;
}

const strandOf = ({ request }: Process) => (request as { strand?: number })?.strand ?? 0;
const isOpen = ({ endedAt }: Served) => endedAt === undefined;
const SWEEP_MIN = 16;

/** The unanswered requests that each strand of a process has read. */
export class Strands {
  private requests = new Map<number, Served[]>();
  private sweepAt = SWEEP_MIN;

  add(strand: number, served: Served): void {
    const { requests } = this;
    const own = requests.get(strand);
    if (own?.includes(served)) return;
    requests.set(strand, own ? [...own.filter(isOpen), served] : [served]);
    if (requests.size < this.sweepAt) return;
    // Most entries are over, so a new map is cheaper than deleting them.
    this.requests = new Map();
    requests.forEach((list, other) => list.some(isOpen) && this.requests.set(other, list));
    this.sweepAt = SWEEP_MIN + 2 * this.requests.size;
  }

  /** An answered request is no parent, and neither is one of several. */
  only(strand: number): Served | undefined {
    const open = this.requests.get(strand)?.filter(isOpen);
    return open?.length === 1 ? open[0] : undefined;
  }
}

export function takeRequest(process: Process, served: Served, strand = strandOf(process)): void {
  if (strand !== NO_STRAND) (process.strands ??= new Strands()).add(strand, served);
}

/** The request for which the process makes its current system call, if that is certain. */
export const requestOf = (process: Process): Served | undefined =>
  process.strands?.only(strandOf(process));

/** The reason for a call: a request that is being served, or a health check, whose calls aren't recorded. */
export type CallOrigin = Served | 'probe' | undefined;

export function originOf(process: Process): CallOrigin {
  const served = requestOf(process);
  return process.group.session.isProbe || served?.isProbe ? 'probe' : served;
}
