/**
 * A fleet (the host of a cluster's nodes) that starts before the simulator's lazy-loaded code has arrived
 * (lib/base/deferred.ts). It records every call until then. If a node needs the code early, the fleet discards its
 * nodes, waits for the code, and repeats the calls on new nodes. Nodes are deterministic, so the run doesn't
 * depend on when the code arrives.
 */
import type { ApiRequest, MachineConfig, MemberQuery } from '../../api/index.ts';
import { deepClone, deferred, type DeferredCode, english } from '../../lib/base/index.ts';
import type { NodeWork } from '../../sim/loop/index.ts';
import type { Eventually, Fleet } from './fleet.ts';
import type { Observation } from '../protocol/screens.ts';
import type { AsyncComputer } from '../sources/questions.ts';

/**
 * The delay before the lazy-loaded simulator code is prefetched, so that the page's own downloads go first.
 */
const PREFETCH_AFTER_MS = 1500;
/**
 * The maximum number of calls recorded for replay while the lazy-loaded simulator code is missing. Further
 * calls wait for that code, which bounds memory use and repeated work.
 */
const MAX_RECORDED = 20_000;

export type LoadDeferred = () => Promise<{ readonly code: object }>;
type Call<T> = (fleet: Fleet) => T;

export class StagedFleet implements Fleet {
  private readonly makeFleet: (compute: AsyncComputer) => Fleet;
  private readonly compute: AsyncComputer;
  private readonly download: LoadDeferred;
  private readonly code: DeferredCode;
  private fleet: Fleet;
  private recorded: Call<unknown>[] = [];
  private readonly prefetch: ReturnType<typeof setTimeout>;

  constructor(
    makeFleet: (compute: AsyncComputer) => Fleet,
    compute: AsyncComputer,
    download: LoadDeferred,
    code: DeferredCode = deferred,
  ) {
    this.makeFleet = makeFleet;
    this.compute = compute;
    this.download = download;
    this.code = code;
    this.fleet = makeFleet((job) => {
      if (code.loaded) return compute(job);
      // A job that a node requests, such as a download, can contact the outside world, so it must not run twice.
      // Skip it for now: it runs when the nodes are recreated, once all simulator code has loaded.
      code.wasMissed = true;
      return new Promise(() => undefined);
    });
    // Ignore a failed prefetch. The error is reported later, when a node needs the lazy-loaded code.
    this.prefetch = setTimeout(() => void this.load().catch(() => undefined), PREFETCH_AFTER_MS);
  }

  add(index: number, config: MachineConfig): void {
    this.tell((fleet) => fleet.add(index, config));
  }

  run(work: readonly NodeWork[]) {
    if (this.code.loaded) return this.fleet.run(work);
    const original = deepClone(work);
    return this.ask((fleet) => fleet.run(deepClone(original)));
  }

  remove(index: number) {
    return this.ask((fleet) => fleet.remove(index));
  }

  observe(indices: readonly number[], how: Observation) {
    return this.ask((fleet) => fleet.observe(indices, how));
  }

  survey(indices: readonly number[], member?: MemberQuery) {
    return this.ask((fleet) => fleet.survey(indices, member));
  }

  look(index: number, request: ApiRequest, now: number) {
    return this.ask((fleet) => fleet.look(index, request, now));
  }

  digests() {
    return this.fleet.digests();
  }

  keep(mark: number): void {
    this.tell((fleet) => fleet.keep(mark));
  }

  restore(mark: number | undefined): void {
    this.tell((fleet) => fleet.restore(mark));
  }

  swap(mark: number): void {
    this.tell((fleet) => fleet.swap(mark));
  }

  forget(mark: number): void {
    this.tell((fleet) => fleet.forget(mark));
  }

  stop(): void {
    clearTimeout(this.prefetch);
    this.fleet.stop();
  }

  /** Makes a call that doesn't run any node, and so doesn't need the lazy-loaded simulator code. */
  private tell(call: Call<void>): void {
    call(this.fleet);
    if (!this.code.loaded) this.recorded.push(call);
  }

  private ask<T>(call: Call<Eventually<T>>): Eventually<T> {
    const { code } = this;
    if (code.loaded) return call(this.fleet);
    if (this.recorded.length >= MAX_RECORDED) return this.load().then(() => call(this.fleet));
    code.wasMissed = false;
    try {
      const result = call(this.fleet);
      if (!code.wasMissed) {
        this.recorded.push(call);
        return result;
      }
    } catch (thrown) {
      if (!code.wasMissed) throw thrown;
    }
    return this.startOver().then(() => call(this.fleet));
  }

  private async startOver(): Promise<void> {
    const { recorded } = this;
    await this.load();
    this.fleet = this.makeFleet(this.compute);
    for (const call of recorded) call(this.fleet);
  }

  private async load(): Promise<void> {
    const { code } = await this.download().catch((cause: unknown) => {
      throw new Error(english`part of the simulator failed to load; check your connection`, {
        cause,
      });
    });
    this.code.loaded = code;
    this.recorded = [];
  }
}
