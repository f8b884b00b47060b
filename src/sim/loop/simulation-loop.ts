/**
 * The simulation loop, which owns virtual time and the network. It splits a run into windows: all nodes may
 * run up to the horizon, which is the earliest pending event plus the smallest link delay, because no node
 * can affect another sooner. The loop is a pure state machine: `plan` returns the next batch of work, the
 * caller runs that work on the nodes, and `commit` takes the results.
 *
 * External inputs and faults take effect one at a time, at window boundaries. An input at time T comes before
 * everything else that happens at T.
 *
 * Above a few hundred nodes, the cost of a step is mostly cache misses and garbage collection, so an idle node
 * holds no temporary lists. The loop runs only the nodes that have an event due, and a few at a time, so that
 * it can stop for a keystroke.
 */
import { assert } from '../../lib/base/index.ts';
import { isLarge, MAX_NODES, type ActiveFault, type Input } from '../../api/index.ts';
import { InputLog } from './agenda.ts';
import { DOCKER_FANOUT } from './chaos/changes.ts';
import { Chaos, type ChaosEffect, type Look, type Surroundings } from './chaos/chaos.ts';
import { Clients } from './clients/clients.ts';
import type { Exported, NodeResult, NodeWork, TimedOutput } from './entry.ts';
import { Formation } from './formation.ts';
import { Lan } from './lan.ts';
import type { Fault } from './chaos/node-faults.ts';
import { NodeTable, type NodeEntry } from './node-table.ts';
import { compareOutputs, OutputRouter } from './output-router.ts';
import { Planner, type NowTarget, type Plan } from './planner.ts';
import { nodeName } from './scenario.ts';
import type { OutsideAction, OutsideInput, SavedRun, Scenario } from './scenario.ts';
import { ensureSorted } from './sort.ts';

/** The response to a chaos command that came from outside the cluster rather than from a node's terminal. */
export interface ChaosAnswer {
  readonly id: number;
  readonly text: string;
  readonly exitCode: number;
}

/** A chaos command that has been taken from its queue, and its source. */
interface ChaosCall extends Surroundings {
  readonly line: string;
  readonly cause: number;
  readonly from: 'outside' | 'demo' | { readonly node: number; readonly chaos: number };
}

export class SimulationLoop {
  readonly scenario: Scenario;
  /** The current virtual time. Every event due before it has been processed, and no later one has. */
  now = 0;
  readonly nodes: NodeEntry[];
  readonly lan: Lan;
  /** The simulated external clients that send the requests of `chaos traffic`. */
  readonly clients: Clients;
  readonly log = new InputLog();
  private readonly chaos: Chaos;
  private readonly table: NodeTable;
  private readonly planner: Planner;
  private readonly router: OutputRouter;
  private formation: Formation | undefined;
  private answers: ChaosAnswer[] = [];
  /** The chaos command that goes on once the nodes have reported the state that it asked for. */
  private waiting: { readonly call: ChaosCall; readonly look: Look } | undefined;
  /** After a single step, the events due at `now` may be only partly processed. */
  private midInstant = false;
  /**
   * When the last chaos command typed in a terminal took effect; inputs submitted at that instant are ordered
   * after the command.
   */
  private typedDoneAt = -1;

  constructor(scenario: Scenario) {
    this.scenario = scenario;
    this.table = new NodeTable(scenario);
    this.nodes = this.table.nodes;
    this.lan = new Lan(scenario.seed, isLarge(scenario.nodes));
    this.clients = new Clients(this, this.lan);
    this.chaos = new Chaos(
      this.lan.network,
      this.lan.deliveries,
      this.nodes,
      this.clients,
      scenario.nodes,
    );
    this.planner = new Planner(this.lan, this.log);
    this.router = new OutputRouter(this.lan, this.clients, this.chaos);
    if (scenario.managers !== undefined)
      this.formation = new Formation(scenario.nodes, scenario.managers);
  }

  /** The progress in creating the nodes and forming the scenario's swarm; undefined if there is none to form. */
  forming(): { readonly done: number; readonly total: number } | undefined {
    const { formation, nodes, scenario } = this;
    if (!formation) return undefined;
    // Weight the progress: joining the swarm takes about three times as long as creating a node.
    return { done: nodes.length + 3 * formation.joined, total: 4 * scenario.nodes };
  }

  // --- inputs

  /**
   * Queues an input for a node at the current virtual time. Returns the input's ID, which the resulting
   * events carry in their `cause` field.
   */
  give(node: string, input: Input): number {
    return this.log.add(this.edge(), { kind: 'input', node, input });
  }

  /** Queues a chaos command; `takeAnswers` returns the response. */
  giveChaos(line: string): number {
    return this.log.add(this.edge(), { kind: 'chaos', line });
  }

  /** Whether all node numbers have been used. */
  get isFull(): boolean {
    return this.table.nextNumber > MAX_NODES;
  }

  /** Adds a node and powers it on; returns its name. */
  addNode(): string {
    const number = this.table.nextNumber++;
    this.log.add(this.edge(), { kind: 'add-node', number });
    return nodeName(number);
  }

  removeNode(node: string): void {
    this.log.add(this.edge(), { kind: 'remove-node', node });
  }

  /** Loads the inputs of a saved run, to be applied at their recorded times. */
  load(run: SavedRun): void {
    this.log.load(run.inputs);
  }

  /** The virtual time at which a new input would be recorded. */
  edge(): number {
    return this.midInstant || this.typedDoneAt === this.now ? this.now + 1 : this.now;
  }

  // --- time

  /** Earliest instant at which something happens; Infinity if nothing ever will. */
  nextEventAt(): number {
    if (this.table.toAdd.length > 0 || this.waiting) return this.now;
    return Math.min(this.planner.earliestEvent(), this.log.nextAt(), this.typedAt());
  }

  /**
   * Returns the next batch of work for the nodes. Successive batches cover every event due before `limit`,
   * plus the inputs at `limit` itself. Returns undefined when no work is left, in which case the clock is at
   * `limit` (if finite). `mostNodes` asks for smaller batches, which doesn't change the run.
   */
  plan(limit: number, mostNodes = Infinity): Plan | undefined {
    if (this.waiting) return this.planChaos(this.waiting.call);
    for (;;) {
      if (this.table.toAdd.length > 0) return this.planAdd(this.table.toAdd.shift()!, 0);
      if (!this.midInstant && this.log.nextAt() <= this.now) {
        const plan = this.applyOutside();
        if (plan) return plan;
        continue;
      }
      if (this.now >= limit) return undefined;
      if (!this.midInstant && this.typedAt() <= this.now) return this.applyTyped();
      const bound = Math.min(limit, this.log.nextAt(), this.typedAt());
      const earliest = this.planner.earliestEvent();
      if (earliest < bound) {
        const lookahead = Math.min(this.lan.network.minDelayUs(), this.clients.minDelayUs());
        return this.planner.window(this.now, Math.min(bound, earliest + lookahead), mostNodes);
      }
      if (bound === Infinity) return undefined;
      this.midInstant = false;
      this.now = bound;
    }
  }

  /**
   * Plans the processing of a single event, the earliest on any node. Returns undefined if no events are
   * pending.
   */
  planSingle(): Plan | undefined {
    if (this.table.toAdd.length > 0 || this.waiting) return this.plan(this.now + 1);
    for (;;) {
      const at = this.planner.earliestEvent();
      const special = Math.min(this.log.nextAt(), this.typedAt());
      if (special <= at) return special === Infinity ? undefined : this.plan(special + 1);
      const plan = this.planner.single(at);
      if (plan) return plan;
    }
  }

  /**
   * Finishes one round of the simulation loop: takes the results of the work that `plan` gave the nodes,
   * updates each node's status, handles its outputs and advances virtual time.
   */
  commit(plan: Plan, results: readonly NodeResult[]): void {
    const outputs: { node: NodeEntry; timed: TimedOutput }[] = [];
    const told: { at: number; action: OutsideAction }[] = [];
    for (const result of results) {
      const node = this.lan.node(result.node);
      assert(node, 'a result belongs to a node');
      this.planner.wakeups.set(node.index, result.nextAt);
      node.power = result.power;
      node.isHostUp = result.isHostUp;
      node.frozen = result.frozen;
      node.hung = result.hung;
      node.steps = result.steps;
      for (const timed of result.outputs) outputs.push({ node, timed });
      if (!result.told) continue;
      for (const { at, ...answer } of result.told)
        told.push({ at, action: { kind: 'answer', node: node.config.name, ...answer } });
    }
    ensureSorted(told, (a, b) => a.at - b.at);
    for (const { at, action } of told) this.log.note(at, action);
    if (plan.observes && this.waiting) {
      const { call, look } = this.waiting;
      const seen = [
        ...(call.seen ?? []),
        { ...look, screens: results.map(({ screen }) => screen!) },
      ];
      this.waiting = { look, call: { ...call, seen } };
    } else if (plan.observes) {
      const screens = Object.fromEntries(results.map(({ screen }) => [screen!.name, screen!]));
      this.chaos.player.observed({ screens, requests: this.clients.report() });
    }
    if (results.length > 1) ensureSorted(outputs, compareOutputs);
    for (const { node, timed } of outputs) this.router.route(node, timed, this.formation);
    if (plan.single) {
      this.now = Math.max(this.now, plan.until - 1);
      this.midInstant = this.planner.earliestEvent() <= this.now;
      if (!this.midInstant) this.now = plan.until;
    } else if (plan.until > this.now) {
      this.now = plan.until;
      this.midInstant = false;
    }
    if (plan.remove !== undefined) this.forget(plan.remove);
  }

  // --- results

  /** Output since the last call for terminals, API clients, programs and the page's explanatory views. */
  takeExported(): Exported[] {
    return this.router.takeExported(this.now);
  }

  takeAnswers(): ChaosAnswer[] {
    if (this.answers.length === 0) return [];
    const taken = this.answers;
    this.answers = [];
    return taken;
  }

  /** The inputs applied so far, oldest first. */
  inputs(): readonly OutsideInput[] {
    return this.log.history();
  }

  /**
   * The inputs that a replay needs. Inputs generated by a failure demo are left out, because the demo
   * generates them again.
   */
  given(): readonly OutsideInput[] {
    return this.log.history().filter(({ by }) => by === undefined);
  }

  /** The run so far, including the inputs still pending after seeking back. */
  save(): SavedRun {
    const { scenario } = this;
    const ahead = this.log.ahead();
    const until = Math.max(this.now, ahead.at(-1)?.at ?? 0);
    return { version: 1, scenario, inputs: [...this.given(), ...ahead], until };
  }

  /** The hash of the run so far, combined from the nodes' digests (by index). */
  traceHash(digests: ReadonlyMap<number, string>): string {
    return this.table.traceHash(digests);
  }

  /**
   * Keeps the digest of a discarded node's inputs and outputs, so that it still counts toward the run's trace
   * hash.
   */
  keepDigest(digest: string): void {
    this.table.keepDigest(digest);
  }

  /** Returns work items that only ask each node to report its state, without running it. */
  observation(only?: readonly string[]): NodeWork[] {
    const idle = { immediate: [], entries: [], until: this.now, maxSteps: 0, observe: true };
    const nodes = this.nodes.filter(({ config }) => only?.includes(config.name) ?? true);
    return nodes.map(({ index }) => ({ ...idle, node: index }));
  }

  get commands() {
    return this.router.commands;
  }

  get notices() {
    return this.chaos.notices;
  }

  fanout(): number {
    return this.chaos.state.shared.fanout || DOCKER_FANOUT;
  }

  /** A node's faults that last until they are fixed. */
  faults(name: string): readonly Fault[] {
    return this.chaos.state.faults(name);
  }

  activeFaults(): ActiveFault[] {
    return this.chaos.state.active();
  }

  allowsPlaceholders(name: string): boolean {
    return this.chaos.state.condition(name).allowsPlaceholders;
  }

  node(name: string): NodeEntry | undefined {
    return this.table.named(name);
  }

  // --- private helpers

  /**
   * Returns the virtual time at which the next typed `chaos` command, failure demo step, `chaos traffic`
   * event or step in forming the swarm takes effect.
   */
  private typedAt(): number {
    return Math.min(
      this.router.typed.nextAt(),
      this.chaos.player.dueAt,
      this.clients.nextAt(),
      this.formation?.dueAt ?? Infinity,
    );
  }

  private planAdd(number: number, cause: number, engineVersion?: string): Plan {
    const isFirst = number <= this.scenario.nodes;
    const node = this.table.add(number, engineVersion);
    const { index, config } = node;
    this.lan.attach(node);
    const targets: NowTarget[] = [{ node: index, entry: { input: { kind: 'boot' } } }];
    for (const input of this.router.published) targets.push({ node: index, entry: { input } });
    for (const { node: _, ...entry } of isFirst ? [] : this.chaos.state.welcome(config.name)) {
      targets.push({ node: index, entry });
    }
    return { ...this.runNow(targets, cause), add: { index, config } };
  }

  /**
   * Applies the first pending external input. Returns the work that nodes must do for it, or undefined if
   * there is none.
   */
  private applyOutside(): Plan | undefined {
    const { id, action } = this.log.take()!;
    if (action.kind === 'add-node') return this.planAdd(action.number, id, action.engineVersion);
    if (action.kind === 'chaos')
      return this.planChaos({ line: action.line, cause: id, from: 'outside' });
    const node = this.node(action.node);
    if (!node || action.kind === 'answer') return undefined;
    if (action.kind === 'remove-node') {
      const plan = this.runNow([{ node: node.index, entry: { input: { kind: 'power-off' } } }], id);
      return { ...plan, remove: node.index };
    }
    const { input } = action;
    if (input.kind === 'add-interface') this.lan.addAddress(input.address, node);
    return this.runNow([{ node: node.index, entry: { input } }], id);
  }

  private forget(index: number): void {
    const node = this.lan.node(index)!;
    this.table.remove(node);
    this.planner.wakeups.set(index, Infinity);
    this.lan.detach(node);
    this.chaos.state.conditions.delete(node.config.name);
  }

  private applyTyped(): Plan {
    this.typedDoneAt = this.now;
    if (this.formation && this.formation.dueAt <= this.now) return this.formOn(this.formation);
    if (this.chaos.player.dueAt <= this.now) return this.playOn();
    if (this.router.typed.nextAt() > this.now) {
      this.clients.run();
      return { until: this.now, work: [], single: false };
    }
    const { node, chaos, line, cause } = this.router.typed.take()!;
    return this.planChaos({ line, cause, from: { node, chaos } });
  }

  /** Plans the next step in forming the scenario's swarm. */
  private formOn(formation: Formation): Plan {
    const orders = formation.next(this.now);
    if (formation.isOver) {
      if (orders[0]) this.router.published.push(orders[0].input);
      this.formation = undefined;
    }
    const targets = orders.map(({ node, input }) => ({ node, entry: { input } }));
    return this.runNow(targets, 0);
  }

  /** Plans the next step of the scripted failure demo that is running. */
  private playOn(): Plan {
    const { player } = this.chaos;
    const machines = this.nodes.map(({ config: { name, address } }) => ({ name, address }));
    const { managers } = this.scenario;
    const act = player.next(this.now, { machines, managers, mends: this.chaos.mends() });
    const note = (action: OutsideAction) => this.log.derive(this.now, player.by, action);
    if (!act) return this.runNow([], player.by);
    if (act.kind === 'observe') {
      const observe = isLarge(machines.length) || ('with-gossip' as const);
      const work = this.observation(act.only).map((each): NodeWork => ({ ...each, observe }));
      return { until: this.now, work, single: false, observes: true };
    }
    if (act.kind === 'add') {
      const number = this.table.nextNumber;
      const { engineVersion } = act;
      player.added(nodeName(number));
      const version = engineVersion === undefined ? {} : { engineVersion };
      return this.planAdd(number, note({ kind: 'add-node', number, ...version }), engineVersion);
    }
    if (act.kind === 'chaos') {
      const cause = note({ kind: 'chaos', line: act.line });
      return this.planChaos({ line: act.line, cause, from: 'demo' });
    }
    const { input } = act;
    const cause = act.isLogged ? note({ kind: 'input', node: act.node, input }) : player.by;
    return this.runNow([{ node: this.node(act.node)!.index, entry: { input } }], cause);
  }

  /** Applies a chaos command or, if it names something that only the nodes know, first asks them. */
  private planChaos(call: ChaosCall): Plan {
    const { line, cause, from } = call;
    const effect = this.chaos.apply(line, cause, call);
    const { text, exitCode, more = false, needs } = effect;
    this.waiting = needs && { call, look: needs };
    if (needs) {
      const asked = this.observation(needs.node === undefined ? undefined : [needs.node]);
      const work = asked.map((each) => ({ ...each, observe: [needs.part] }));
      return { until: this.now, work, single: false, observes: true };
    }
    this.lan.release(this.now);
    this.commands.addChaos(cause, this.now, line, effect);
    const targets = this.targets(effect);
    if (from === 'outside') this.answers.push({ id: cause, text, exitCode });
    else if (from === 'demo') {
      if (exitCode !== 0) this.chaos.player.fail(text.trim(), this.now);
    } else if (this.lan.node(from.node)) {
      const input: Input = { kind: 'chaos-result', chaos: from.chaos, text, exitCode, more };
      targets.push({ node: from.node, entry: { input } });
    }
    return this.runNow(targets, cause);
  }

  private targets(effect: ChaosEffect): NowTarget[] {
    return effect.entries.map(({ node, ...entry }) => ({ node: this.node(node)!.index, entry }));
  }

  private runNow(targets: readonly NowTarget[], cause: number): Plan {
    return this.planner.immediate(this.now, targets, cause);
  }
}
