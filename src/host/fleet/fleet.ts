/**
 * The fleet, which hosts a cluster's nodes on this thread or in workers. Through it, the driver runs the
 * nodes for each window (a span of virtual time) and reads their displayed state between windows, without
 * knowing where they run.
 */
import { NO_BYTES, assert, encodeUtf8, noteFault } from '../../lib/base/index.ts';
import type {
  ApiRequest,
  Glance,
  LookAnswer,
  Machine,
  MachineConfig,
  MemberQuery,
} from '../../api/index.ts';
import {
  NodeRunner,
  type LocalCluster,
  type MachineFactory,
  type NodeResult,
  type NodeWork,
  type Scenario,
} from '../../sim/loop/index.ts';
import { ScreenSource, type Observation, type ScreenPatch } from '../protocol/screens.ts';
import type { AsyncComputer } from '../sources/questions.ts';

export type Eventually<T> = T | Promise<T>;

export interface Fleet {
  add(index: number, config: MachineConfig): void;
  run(work: readonly NodeWork[]): Eventually<readonly NodeResult[]>;
  /** Discards a node and returns the digest of its inputs and outputs. */
  remove(index: number): Eventually<string>;
  /** Returns the changes to these nodes' screens (the state that the page displays). */
  observe(indices: readonly number[], how: Observation): Eventually<readonly ScreenPatch[]>;
  /**
   * Returns a brief summary of each node's state, in the order of `indices`. It is cheap enough for thousands
   * of nodes.
   */
  survey(indices: readonly number[], member?: MemberQuery): Eventually<(Glance | undefined)[]>;
  /** Queries a node's state without side effects. */
  look(index: number, request: ApiRequest, now: number): Eventually<LookAnswer>;
  /** Digests of each node's inputs and outputs, by node index. */
  digests(): Eventually<ReadonlyMap<number, string>>;
  /** Takes a snapshot of all nodes and stores it under the number `mark`. */
  keep(mark: number): void;
  /**
   * Restores the nodes from the snapshot with this number, copying it so that it can be reused. If `mark` is
   * undefined, removes all nodes.
   */
  restore(mark: number | undefined): void;
  /** Exchanges the nodes with those of a snapshot, without copying either. */
  swap(mark: number): void;
  /** Discards a snapshot. */
  forget(mark: number): void;
  stop(): void;
}

/** The largest cluster whose nodes may be spread over several workers. */
const MAX_SPREAD_NODES = 50;

/**
 * Whether all nodes must run on one thread, because there are too many or because they share their gossip tables.
 */
export function needsOneThread({ nodes, managers }: Scenario): boolean {
  return nodes > MAX_SPREAD_NODES || managers !== undefined;
}

/** Runs all simulated nodes on the current thread. */
export class LocalFleet implements Fleet {
  private readonly makeMachine: MachineFactory;
  private readonly compute: AsyncComputer | undefined;
  private readonly freezePayloads: boolean;
  private readonly skipsTraceHash: boolean;
  private runners = new Map<number, NodeRunner>();
  private readonly kept = new Map<number, ReadonlyMap<number, NodeRunner>>();
  private readonly screens = new ScreenSource();

  constructor(
    makeMachine: MachineFactory,
    compute?: AsyncComputer,
    freezePayloads = false,
    skipsTraceHash = false,
  ) {
    this.makeMachine = makeMachine;
    this.compute = compute;
    this.freezePayloads = freezePayloads;
    this.skipsTraceHash = skipsTraceHash;
  }

  /** Creates a fleet with copies of a cluster's nodes. */
  static copying({ makeMachine, compute, runners }: LocalCluster): LocalFleet {
    const fleet = new LocalFleet(makeMachine, compute, true);
    fleet.runners = copyOf(runners);
    return fleet;
  }

  add(index: number, config: MachineConfig): void {
    const machine = this.makeMachine(config);
    this.runners.set(
      index,
      new NodeRunner(index, machine, this.freezePayloads, this.skipsTraceHash),
    );
  }

  run(work: readonly NodeWork[]): Eventually<readonly NodeResult[]> {
    const results: NodeResult[] = [];
    const waiting: Promise<void>[] = [];
    for (const [at, share] of work.entries()) {
      const runner = this.runner(share.node);
      const result = runner.run(share);
      if (result) results[at] = result;
      else waiting.push(this.finish(runner).then((late) => void (results[at] = late)));
    }
    return waiting.length === 0 ? results : Promise.all(waiting).then(() => results);
  }

  remove(index: number): string {
    const runner = this.runner(index);
    this.runners.delete(index);
    this.screens.forget(runner.machine.config.name);
    return runner.digest();
  }

  observe(indices: readonly number[], how: Observation): ScreenPatch[] {
    if (how.depth === 'whole') this.screens.forget();
    const patches: ScreenPatch[] = [];
    for (const index of indices) {
      const { machine } = this.runner(index);
      const patch = this.patchOf(machine, how);
      if (patch) patches.push(patch);
    }
    return patches;
  }

  /**
   * If a node's displayed state (its screen) can't be computed, the node keeps running and the previous state
   * stays on display.
   */
  private patchOf(machine: Machine, how: Observation): ScreenPatch | undefined {
    const { name } = machine.config;
    try {
      return this.screens.read(machine, how);
    } catch (thrown) {
      noteFault(undefined, 'view', `the screen of ${name}`, thrown);
      return undefined;
    }
  }

  survey(indices: readonly number[], member?: MemberQuery): (Glance | undefined)[] {
    return indices.map((index) => this.runner(index).machine.glance?.(member));
  }

  look(index: number, request: ApiRequest, now: number): LookAnswer {
    const { machine } = this.runner(index);
    try {
      return machine.look?.(request, now) ?? { status: 0, headers: {}, body: NO_BYTES };
    } catch (thrown) {
      const where = `a look at ${machine.config.name}, ${request.path}`;
      const { message } = noteFault(undefined, 'view', where, thrown);
      return { status: 500, headers: {}, body: encodeUtf8(JSON.stringify({ message })) };
    }
  }

  digests(): Map<number, string> {
    const digests = new Map<number, string>();
    for (const [index, runner] of this.runners) digests.set(index, runner.digest());
    return digests;
  }

  keep(mark: number): void {
    this.kept.set(mark, copyOf(this.runners));
  }

  restore(mark: number | undefined): void {
    this.runners = copyOf((mark !== undefined && this.kept.get(mark)) || new Map());
    this.screens.forget();
  }

  swap(mark: number): void {
    const { runners } = this;
    this.runners = new Map(this.kept.get(mark));
    this.kept.set(mark, runners);
  }

  forget(mark: number): void {
    this.kept.delete(mark);
  }

  stop(): void {
    this.runners.clear();
    this.kept.clear();
  }

  /**
   * Runs each computation that a node is waiting for and resumes the node with the result, until the node has
   * finished its current work.
   */
  private async finish(runner: NodeRunner): Promise<NodeResult> {
    for (;;) {
      assert(this.compute, 'this host can compute for its machines');
      const value: unknown = await this.compute(runner.computation()!.job);
      const result = runner.resume(value);
      if (result) return result;
    }
  }

  private runner(index: number): NodeRunner {
    const runner = this.runners.get(index);
    assert(runner, `there is a node at ${index}`);
    return runner;
  }
}

function copyOf(runners: ReadonlyMap<number, NodeRunner>): Map<number, NodeRunner> {
  return new Map([...runners].map(([index, runner]) => [index, runner.clone()]));
}
