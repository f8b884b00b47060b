/**
 * Nodes in workers: either one worker per node or a shared pool. Each worker responds in order, so a queue of
 * pending requests is the only bookkeeping needed.
 */
import type {
  ApiRequest,
  Glance,
  LookAnswer,
  MachineConfig,
  MemberQuery,
} from '../../api/index.ts';
import type { NodeResult, NodeWork } from '../../sim/loop/index.ts';
import type { Fleet } from './fleet.ts';
import type { FromNodes, ToNodes } from '../protocol/messages.ts';
import type { Ask } from '../sources/questions.ts';
import type { Observation, ScreenPatch } from '../protocol/screens.ts';
import { english } from '../../lib/base/index.ts';

/** The subset of Worker that is used here, in the browser and in Node. */
export interface WorkerLike {
  postMessage(message: unknown, transfer?: Transferable[]): void;
  terminate(): void;
  onmessage: ((event: MessageEvent) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
}

type Answer<K extends FromNodes['kind']> = Extract<FromNodes, { kind: K }>;

interface Waiting {
  readonly resolve: (answer: FromNodes) => void;
  readonly reject: (error: Error) => void;
}

/** A worker and its pending requests. */
class Lane {
  private readonly worker: WorkerLike;
  private readonly outside: Ask;
  private readonly waiting: Waiting[] = [];
  private failure: Error | undefined;

  constructor(worker: WorkerLike, outside: Ask) {
    this.worker = worker;
    this.outside = outside;
    worker.onmessage = ({ data }) => this.receive(data as FromNodes);
    worker.onerror = (event) => this.fail(english`a web worker stopped: ${event.message}`);
  }

  tell(message: ToNodes): void {
    this.worker.postMessage(message);
  }

  ask<K extends FromNodes['kind']>(message: ToNodes, _answer: K): Promise<Answer<K>> {
    return new Promise<FromNodes>((resolve, reject) => {
      if (this.failure) {
        reject(this.failure);
        return;
      }
      this.waiting.push({ resolve, reject });
      this.worker.postMessage(message);
    }) as Promise<Answer<K>>;
  }

  close(): void {
    this.worker.terminate();
  }

  private receive(answer: FromNodes): void {
    if (answer.kind === 'failure') this.fail(answer.message);
    else if (answer.kind === 'fetch') void this.fetch(answer);
    else this.waiting.shift()?.resolve(answer);
  }

  private async fetch({ fetch, job }: Answer<'fetch'>): Promise<void> {
    this.tell({ kind: 'fetched', fetch, answer: await this.outside(job) });
  }

  private fail(message: string): void {
    this.failure = new Error(message);
    for (const { reject } of this.waiting.splice(0)) reject(this.failure);
  }
}

export class WorkerFleet implements Fleet {
  private readonly spawn: () => WorkerLike;
  private readonly workers: number;
  private readonly outside: Ask;
  private readonly pool: Lane[] = [];
  private lanes = new Map<number, Lane>();
  private readonly kept = new Map<number, ReadonlyMap<number, Lane>>();
  /** All workers, including those that are still loading their script while earlier nodes boot. */
  private readonly all: Lane[] = [];

  /** `workers` is the pool size, with 0 meaning one per node. `machines` is the initial node count. */
  constructor(spawn: () => WorkerLike, workers: number, machines: number, outside: Ask) {
    this.spawn = spawn;
    this.workers = workers;
    this.outside = outside;
    const atOnce = workers === 0 ? machines : Math.min(workers, machines);
    for (let i = 0; i < atOnce; i++) this.all.push(new Lane(this.spawn(), outside));
  }

  add(index: number, config: MachineConfig): void {
    const lane = this.laneFor(index);
    this.lanes.set(index, lane);
    lane.tell({ kind: 'add', index, config });
  }

  async run(work: readonly NodeWork[]): Promise<readonly NodeResult[]> {
    const shares = this.byLane(work, (share) => share.node);
    const asked = shares.map(([lane, share]) => lane.ask({ kind: 'run', work: share }, 'results'));
    if (asked.length === 1) return (await asked[0]!).results;
    const answers = await Promise.all(asked);
    return answers.flatMap((answer) => answer.results);
  }

  async remove(index: number): Promise<string> {
    const lane = this.lanes.get(index)!;
    this.lanes.delete(index);
    const { digest } = await lane.ask({ kind: 'remove', index }, 'digest');
    return digest;
  }

  async observe(indices: readonly number[], how: Observation): Promise<readonly ScreenPatch[]> {
    const shares = this.byLane(indices, (index) => index);
    const answers = await Promise.all(
      shares.map(([lane, own]) => lane.ask({ kind: 'observe', indices: own, how }, 'screens')),
    );
    return answers.flatMap((answer) => answer.patches);
  }

  async survey(indices: readonly number[], member?: MemberQuery): Promise<(Glance | undefined)[]> {
    const found = new Map<number, Glance | undefined>();
    for (const [lane, own] of this.byLane(indices, (index) => index)) {
      const { glances } = await lane.ask({ kind: 'survey', indices: own, member }, 'glances');
      own.forEach((index, i) => found.set(index, glances[i]));
    }
    return indices.map((index) => found.get(index));
  }

  async look(index: number, request: ApiRequest, now: number): Promise<LookAnswer> {
    const lane = this.lanes.get(index)!;
    return (await lane.ask({ kind: 'look', index, request, now }, 'look')).answer;
  }

  async digests(): Promise<Map<number, string>> {
    const lanes = [...new Set(this.lanes.values())];
    const asked = lanes.map((lane) => lane.ask({ kind: 'digests' }, 'digests'));
    return new Map((await Promise.all(asked)).flatMap((answer) => answer.digests));
  }

  keep(mark: number): void {
    this.kept.set(mark, new Map(this.lanes));
    for (const lane of this.all) lane.tell({ kind: 'keep', mark });
  }

  restore(mark: number | undefined): void {
    this.lanes = new Map(mark === undefined ? [] : this.kept.get(mark));
    for (const lane of this.all) lane.tell({ kind: 'restore', mark });
  }

  swap(mark: number): void {
    const { lanes } = this;
    this.lanes = new Map(this.kept.get(mark));
    this.kept.set(mark, lanes);
    for (const lane of this.all) lane.tell({ kind: 'swap', mark });
  }

  forget(mark: number): void {
    this.kept.delete(mark);
    for (const lane of this.all) lane.tell({ kind: 'forget', mark });
  }

  stop(): void {
    for (const lane of this.all) lane.close();
  }

  private laneFor(index: number): Lane {
    if (this.workers === 0) return this.nextLane();
    const at = index % this.workers;
    this.pool[at] ??= this.nextLane();
    return this.pool[at];
  }

  /** Returns a worker without a node: a new one, or one whose node was removed. */
  private nextLane(): Lane {
    const busy = new Set([...this.pool, ...this.lanes.values()]);
    const free = this.all.find((lane) => !busy.has(lane));
    if (free) return free;
    const lane = new Lane(this.spawn(), this.outside);
    this.all.push(lane);
    return lane;
  }

  private byLane<T>(items: readonly T[], indexOf: (item: T) => number): [Lane, T[]][] {
    const shares = new Map<Lane, T[]>();
    for (const item of items) {
      const lane = this.lanes.get(indexOf(item))!;
      const share = shares.get(lane);
      if (share) share.push(item);
      else shares.set(lane, [item]);
    }
    return [...shares];
  }
}
