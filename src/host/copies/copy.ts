/**
 * A copy of the whole cluster, on which commands run at full speed. Nothing that happens in it is logged or shown.
 * It borrows the cluster's fleet, so it may run only while copy-schedule.ts has swapped its nodes in.
 */
import { jsonRequest } from '../../api/index.ts';
import { deepClone, encodeUtf8 } from '../../lib/base/index.ts';
import type { Exported, NodeResult, NodeWork, SimulationLoop } from '../../sim/loop/index.ts';
import type { XrayEvent } from '../protocol/cluster-host.ts';
import type { ExecOutput } from '../run/execs.ts';
import type { Fleet } from '../fleet/fleet.ts';
import type { ExecAnswer, ExecRequest } from '../protocol/messages.ts';
import { missingPackIn } from '../packs/missing-pack.ts';

/** The wall time between two calls of `Copy.pause`. */
const SLICE_MS = 30;

/** A loop, and the fleet's number for its nodes. A run that hasn't started has no nodes. */
export interface Kept {
  readonly id?: number;
  readonly loop: SimulationLoop;
}

interface ExecLimits {
  /** A virtual time. */
  readonly until: number;
  readonly stops?: () => boolean;
  /** Only this many of the last characters of each stream are kept. */
  readonly maxOutput?: number;
}

/** Rewinding numbers its snapshots upward, so copies count down. */
let lastId = 0;

export class Copy {
  readonly fleet: Fleet;
  loop: SimulationLoop;
  readonly builds: XrayEvent[] = [];
  onOutput: ((exported: Exported) => void) | undefined;
  onWindow: ((work: readonly NodeWork[], results: readonly NodeResult[]) => void) | undefined;
  /** Lets others use the thread or the fleet. */
  pause: (() => Promise<void>) | undefined;
  /** The wall time for which the copy has had the fleet. */
  workMs = 0;
  isClosed = false;
  private readonly id = --lastId;
  private readonly listeners = new Map<string, (output: ExecOutput, at: number) => void>();
  private readonly ownSnapshots: number[] = [];
  private sliceMs = 0;

  constructor(original: SimulationLoop, fleet: Fleet) {
    this.fleet = fleet;
    this.loop = deepClone(original);
    // After a rewind, the run's later inputs are still scheduled.
    const { log } = this.loop;
    log.load(log.takeAhead(Infinity).filter(({ at }) => at <= original.edge()));
    fleet.keep(this.id);
  }

  /** Puts the copy's nodes in the place of the cluster's, until `job` ends. */
  async borrowFleet<T>(job: () => Promise<T>): Promise<T> {
    const startMs = (this.sliceMs = performance.now());
    this.fleet.swap(this.id);
    try {
      return await job();
    } finally {
      this.fleet.swap(this.id);
      this.workMs += performance.now() - startMs;
    }
  }

  close(): void {
    this.isClosed = true;
    for (const id of [this.id, ...this.ownSnapshots]) this.fleet.forget(id);
  }

  /** Takes a snapshot, which the caller must make the fleet forget. */
  keep(id = --lastId): Required<Kept> {
    this.fleet.keep(id);
    return { id, loop: deepClone(this.loop) };
  }

  keepUntilClosed(): Kept {
    const kept = this.keep();
    this.ownSnapshots.push(kept.id);
    return kept;
  }

  restore({ id, loop }: Kept): void {
    this.loop = deepClone(loop);
    this.fleet.restore(id);
  }

  /** Runs until `limit`, or until `stops` holds. */
  async runTo(limit: number, stops?: () => boolean): Promise<void> {
    const { loop, fleet } = this;
    while (!stops?.()) {
      if (this.pause && performance.now() - this.sliceMs >= SLICE_MS) {
        await this.pause();
        this.sliceMs = performance.now();
      }
      const plan = loop.plan(limit);
      if (!plan) return;
      if (plan.add) fleet.add(plan.add.index, plan.add.config);
      const pending = plan.work.length === 0 ? [] : fleet.run(plan.work);
      const results = pending instanceof Promise ? await pending : pending;
      if (plan.remove !== undefined) await fleet.remove(plan.remove);
      loop.commit(plan, results);
      this.onWindow?.(plan.work, results);
      for (const exported of loop.takeExported()) this.route(exported);
    }
  }

  /** Starts a command without waiting for it. */
  start(
    { node, command, stdin = '' }: ExecRequest,
    hear: (output: ExecOutput, at: number) => void,
  ): void {
    // The minus sign sets it apart from the cluster's own execs, which may still be running in the copy.
    const exec = `x-${this.loop.log.newestId()}`;
    this.listeners.set(exec, hear);
    this.loop.give(node, { kind: 'exec', exec, command, stdin });
  }

  async exec(request: ExecRequest, limits: ExecLimits): Promise<ExecAnswer> {
    const { until, stops, maxOutput = Infinity } = limits;
    const { loop } = this;
    const startedAt = loop.edge();
    const lastInput = loop.log.newestId();
    const printed = { stdout: '', stderr: '' };
    let exitCode: number | undefined;
    this.start(request, (output) => {
      if (output.kind === 'exec-exit') exitCode = output.exitCode;
      else printed[output.stream] = (printed[output.stream] + output.data).slice(-maxOutput);
    });
    await this.runTo(until, () => exitCode !== undefined || stops?.() === true);
    const answer = { ...printed, exitCode, startedAt, endedAt: loop.now };
    const missing = missingPackIn(loop.inputs(), lastInput);
    return missing ? { ...answer, missingPack: missing.pack } : answer;
  }

  async chaos(line: string) {
    const id = this.loop.giveChaos(line);
    await this.runTo(this.loop.edge());
    const { exitCode, text } = this.loop.takeAnswers().find((each) => each.id === id)!;
    return { isOk: exitCode === 0, text: text.trim() };
  }

  write(node: string, path: string, content: string | Uint8Array, mode = 0o644): void {
    const data = typeof content === 'string' ? encodeUtf8(content) : content;
    this.loop.give(node, { kind: 'write-file', path, data, mode });
  }

  /** The simulation steps that the nodes have made, which measure work alike on every computer. */
  get steps(): number {
    return this.loop.nodes.reduce((sum, { steps }) => sum + steps, 0);
  }

  async screens() {
    const results = await this.fleet.run(
      this.loop.observation().map((work) => ({ ...work, observe: 'with-gossip' as const })),
    );
    return Object.fromEntries(results.map(({ screen }) => [screen!.name, screen!]));
  }

  async look(node: string, path: string) {
    return this.fleet.look(this.loop.node(node)!.index, jsonRequest('GET', path), this.loop.now);
  }

  private route(exported: Exported): void {
    const { at, node, output } = exported;
    if (output.kind === 'xray' && output.record.kind.startsWith('build'))
      this.builds.push({ at, node, cause: output.cause, record: output.record });
    if ('exec' in output) this.listeners.get(output.exec)?.(output, at);
    this.onOutput?.(exported);
  }
}
