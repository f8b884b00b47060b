/**
 * A whole cluster on one thread: the simulation loop and its nodes, stepped synchronously. The inline host,
 * tests and the headless programs are built on it.
 */
import { assert, deepClone } from '../../lib/base/index.ts';
import type { Machine, MachineConfig, NodeScreen } from '../../api/index.ts';
import type { Plan } from './planner.ts';
import { SimulationLoop } from './simulation-loop.ts';
import type { NodeResult, NodeWork } from './entry.ts';
import { NodeRunner } from './node-runner.ts';
import type { Scenario } from './scenario.ts';

export type MachineFactory = (config: MachineConfig) => Machine;

/** A function that synchronously runs a computation requested by a node. Its result depends only on `job`. */
export type Computer = (job: unknown) => unknown;

export class LocalCluster {
  readonly makeMachine: MachineFactory;
  readonly compute: Computer | undefined;
  readonly loop: SimulationLoop;
  readonly runners = new Map<number, NodeRunner>();

  constructor(scenario: Scenario, makeMachine: MachineFactory, compute?: Computer) {
    this.makeMachine = makeMachine;
    this.compute = compute;
    this.loop = new SimulationLoop(scenario);
  }

  get now(): number {
    return this.loop.now;
  }

  /** Runs the next batch of work due before `limit`; returns false once everything before `limit` is done. */
  advance(limit: number, mostNodes?: number): boolean {
    const plan = this.loop.plan(limit, mostNodes);
    if (plan) this.carryOut(plan);
    return plan !== undefined;
  }

  runUntil(limit: number): void {
    while (this.advance(limit));
  }

  /** Runs one event; returns false if nothing will ever happen without input. */
  stepEvent(): boolean {
    const plan = this.loop.planSingle();
    if (plan) this.carryOut(plan);
    return plan !== undefined;
  }

  observe(node: string): NodeScreen {
    return this.runner(node).machine.observe();
  }

  machine(node: string): Machine {
    return this.runner(node).machine;
  }

  traceHash(): string {
    const digests = new Map<number, string>();
    for (const [index, runner] of this.runners) digests.set(index, runner.digest());
    return this.loop.traceHash(digests);
  }

  /** Creates an independent copy of the cluster that continues identically. */
  clone(): LocalCluster {
    const copy = new LocalCluster(this.loop.scenario, this.makeMachine, this.compute);
    Object.assign(copy, { loop: deepClone(this.loop) });
    for (const [index, runner] of this.runners) copy.runners.set(index, runner.clone());
    return copy;
  }

  private runner(name: string): NodeRunner {
    const node = this.loop.node(name);
    assert(node, `there is a node ${name}`);
    return this.runners.get(node.index)!;
  }

  private carryOut(plan: Plan): void {
    const { loop, runners } = this;
    if (plan.add) {
      const { index, config } = plan.add;
      runners.set(index, new NodeRunner(index, this.makeMachine(config), true));
    }
    const results = plan.work.map((work) => this.runOne(work));
    if (plan.remove !== undefined) {
      loop.keepDigest(runners.get(plan.remove)!.digest());
      runners.delete(plan.remove);
    }
    loop.commit(plan, results);
  }

  private runOne(work: NodeWork): NodeResult {
    const runner = this.runners.get(work.node)!;
    let result = runner.run(work);
    while (!result) {
      assert(this.compute, 'this cluster cannot compute for its machines');
      result = runner.resume(this.compute(runner.computation()!.job));
    }
    return result;
  }
}
