/** Requests from nodes to the outside world, answered by the page or whatever else runs the cluster. */
import type { FetchAnswer, FetchJob, LoadJob, PacksAnswer, PacksJob } from '../../api/index.ts';
import type { SourceAnswer, SourceJob } from '../../api/index.ts';
import { isWithinPage } from '../packs/pack-location.ts';
import { noSource } from './snapshots.ts';

export type Question = FetchJob | PacksJob | LoadJob | SourceJob;
/** The reply to a node's request; undefined if the request was not sent to anyone. */
export type Reply = FetchAnswer | PacksAnswer | SourceAnswer | undefined;

export type Ask = (job: Question) => Promise<Reply>;

/** Runs a computation on behalf of a node. The computation may take wall time, but no virtual time passes. */
export type AsyncComputer = (job: unknown) => unknown;

export const NOT_ALLOWED: FetchAnswer = {
  isKept: true,
  missing: 'the registry',
  why: 'this cluster is not allowed to contact any registry',
};

/** Pending requests that another thread answers, tracked by number. */
export class Questions {
  private readonly send: (fetch: number, job: Question) => void;
  private readonly waiting = new Map<number, (answer: Reply) => void>();
  private last = 0;

  constructor(send: (fetch: number, job: Question) => void) {
    this.send = send;
  }

  readonly ask: Ask = (job) =>
    new Promise((resolve) => {
      this.waiting.set(++this.last, resolve);
      this.send(this.last, job);
    });

  answer({ fetch, answer }: { fetch: number; answer: Reply }): void {
    this.waiting.get(fetch)?.(answer);
    this.waiting.delete(fetch);
  }
}

/**
 * Wraps the handler of nodes' jobs, so that `ask` is called before a node loads simulator code or an npm
 * package archive.
 */
export const reporting =
  (ask: Ask, compute: AsyncComputer): AsyncComputer =>
  async (job) => {
    const asked = Object(job) as object;
    if ('load' in asked || 'packs' in asked) await ask(job as Question);
    return compute(job);
  };

export const asking =
  (ask: Ask, compute?: AsyncComputer): AsyncComputer =>
  async (job) => {
    const asked = Object(job) as object;
    if ('source' in asked) return (await ask(job as SourceJob)) ?? noSource(job as SourceJob);
    const isOutside = 'fetch' in asked || (isWithinPage && 'packs' in asked);
    return isOutside ? ((await ask(job as Question)) ?? NOT_ALLOWED) : compute!(job);
  };
