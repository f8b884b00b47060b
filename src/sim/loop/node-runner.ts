/**
 * One node as the simulation loop sees it: the simulated machine, its disk, and whether it is powered on or
 * frozen. The runner is on the same thread as the machine (the simulation loop's or a worker's). It runs the
 * machine for one window of virtual time at a time, handling events in a fixed order: incoming messages,
 * finished disk writes, then the node's own timers.
 *
 * A host whose daemon has stopped answers the daemon's peers with RST. A host without power sends nothing, so
 * its peers time out.
 */
import {
  Fingerprint,
  assert,
  deepClone,
  deepFreeze,
  noteFault,
  oncePer,
} from '../../lib/base/index.ts';
import type { Input, KeptAnswer, Machine, NetPayload, Output } from '../../api/index.ts';
import { Disk } from './disk.ts';
import type {
  Control,
  Entry,
  NodeOutput,
  NodeResult,
  NodeWork,
  TimedOutput,
  RecordedAnswer,
} from './entry.ts';

/**
 * A node that takes more steps than this without virtual time advancing is considered hung. Simulating this
 * many system calls takes about 3 s of wall time.
 */
const MAX_STEPS_AT_ONE_INSTANT = 1_000_000;

/**
 * Work that a node hands to the program hosting the simulator (the host), such as hashing or a download. The
 * node can't continue until it has the result.
 */
export interface Computation {
  readonly computation: number;
  readonly job: unknown;
  readonly cause: number;
}

export class NodeRunner {
  readonly node: number;
  readonly machine: Machine;
  private readonly freezePayloads: boolean;
  private readonly skipsTraceHash: boolean;
  power: 'on' | 'off' = 'off';
  frozen = false;
  private readonly fingerprint = new Fingerprint();
  private readonly disk: Disk;
  /**
   * Incoming events that the node has yet to process, oldest first. The queue grows only while the node is
   * frozen. An idle node keeps none of its lists, so that it costs a large cluster no cache misses.
   */
  private inbox: Entry[] | undefined;
  /** Unlike `power`, this stays true after `systemctl stop docker`, so the host still answers ssh and ping. */
  private isHostUp = false;
  /** Whether the node is on the network, so that a connection to a closed port is refused. */
  private hasLink = false;
  /** Whether other daemons may still hold connections from before a power loss. */
  private hasStalePeers = false;
  /**
   * Virtual time of the node's last step. When a frozen node is resumed, it processes all overdue events at
   * the time it resumes.
   */
  private clock = 0;
  private stepsAtClock = 0;
  private steps = 0;
  private nextSeq = 0;
  private outputs: TimedOutput[] | undefined;
  private computations: Computation[] | undefined;
  private told: RecordedAnswer[] | undefined;
  private work: NodeWork | undefined;
  private stepsLeft = 0;

  constructor(node: number, machine: Machine, freezePayloads = false, skipsTraceHash = false) {
    this.node = node;
    this.machine = machine;
    this.freezePayloads = freezePayloads;
    this.skipsTraceHash = skipsTraceHash;
    this.disk = new Disk(machine.config.seed, machine.config.name);
  }

  /**
   * Runs the node for one window of virtual time and returns the result, or undefined if the node is waiting
   * for the host to run `computation()`.
   */
  run(work: NodeWork): NodeResult | undefined {
    assert(this.work === undefined, 'a window begins after the one before has ended');
    this.work = work;
    this.stepsLeft = work.maxSteps;
    if (this.inbox) for (const entry of work.entries) this.inbox.push(entry);
    else if (work.entries.length > 0) this.inbox = work.entries.slice();
    for (const entry of work.immediate) this.takeEntry(entry);
    return this.proceed();
  }

  /** The next computation, such as a hash, that the host must run before this node can continue. */
  computation(): Computation | undefined {
    return this.computations?.[0];
  }

  /**
   * Supplies the result of `computation()` without advancing virtual time, and resumes running the node for
   * the current time window.
   */
  resume(result: unknown): NodeResult | undefined {
    const { computation } = this.answer(result);
    if (isKept(result)) (this.told ??= []).push({ at: this.clock, computation, answer: result });
    return this.proceed();
  }

  private answer(result: unknown): Computation {
    const computation = this.computations?.shift();
    if (this.computations?.length === 0) this.computations = undefined;
    assert(computation, 'a result belongs to a computation');
    const { computation: number, cause } = computation;
    this.step(this.clock, { kind: 'computed', computation: number, result }, cause);
    return computation;
  }

  /**
   * Supplies the next computation's recorded result from the run being replayed; returns false if no result
   * was recorded.
   */
  private answerAgain(): boolean {
    const computation = this.computations?.[0]?.computation;
    const told = this.work!.told?.find(
      (each) => each.computation === computation && each.at === this.clock,
    );
    if (told) this.answer(told.answer);
    return told !== undefined;
  }

  /** Returns a hash of all of the node's inputs and outputs so far. */
  digest(): string {
    return this.fingerprint.digest();
  }

  /** Creates an independent copy of the node that continues identically. */
  clone(): NodeRunner {
    const copy = new NodeRunner(this.node, this.machine.clone(), this.freezePayloads);
    const { machine: _, ...state } = this;
    Object.assign(copy, deepClone(state));
    return copy;
  }

  private proceed(): NodeResult | undefined {
    const { until, observe } = this.work!;
    for (;;) {
      if (this.computations) {
        if (!this.answerAgain()) return undefined;
        continue;
      }
      if (this.stepsLeft <= 0) break;
      if (this.frozen && !this.releaseControl()) break;
      if (!this.frozen && !this.stepNext(until)) break;
    }
    this.work = undefined;
    const { outputs = [], told } = this;
    this.outputs = undefined;
    if (this.inbox?.length === 0) this.inbox = undefined;
    const result = {
      node: this.node,
      nextAt: this.nextAt(),
      power: this.power,
      isHostUp: this.isHostUp,
      frozen: this.frozen,
      hung: this.machine.hungContainers?.(),
      outputs,
      steps: this.steps,
    };
    if (!told && !observe) return result;
    this.told = undefined;
    return {
      ...result,
      ...(told && { told }),
      ...(observe && {
        screen: this.machine.observe(partsOf(observe)),
      }),
    };
  }

  /** Processes the earliest event due before `until`; returns false if there is none. */
  private stepNext(until: number): boolean {
    const inboxAt = this.inbox?.length ? this.inbox[0]!.at : Infinity;
    const diskAt = this.disk.nextAt();
    const machineAt = this.machine.nextAt();
    const at = Math.min(inboxAt, diskAt, machineAt);
    if (at >= until) return false;
    this.stepsLeft--;
    if (inboxAt === at) this.takeEntry(this.inbox!.shift()!);
    else if (diskAt === at) {
      const { write, cause } = this.disk.take()!;
      this.step(at, { kind: 'persisted', write }, cause);
    } else this.step(at, undefined, 0);
    return true;
  }

  /** Applies the next queued input that takes effect even on a frozen node; returns false if there is none. */
  private releaseControl(): boolean {
    const index = this.inbox?.findIndex((entry) => actsOnFrozen(entry)) ?? -1;
    if (index < 0) return false;
    const [entry] = this.inbox!.splice(index, 1);
    this.takeEntry(entry!);
    return true;
  }

  private takeEntry(entry: Entry): void {
    if (this.frozen && !actsOnFrozen(entry)) {
      (this.inbox ??= []).push(entry);
      return;
    }
    if (entry.control) this.applyControl(entry.control, entry.at);
    const { input } = entry;
    if (!input) return;
    if (input.kind === 'power-off') {
      this.forgetWork();
      this.step(entry.at, input, entry.cause);
      this.hasLink = input.keepsLink === true;
      this.hasStalePeers = !this.hasLink;
      if (this.hasLink) this.resetPeer(entry.at, '', entry.cause);
    } else if (input.kind === 'shutdown') {
      this.isHostUp = false;
      if (this.power === 'off' && this.hasLink) this.resetPeer(entry.at, '', entry.cause);
      this.hasLink &&= input.keepsLink === true;
      this.step(entry.at, input, entry.cause);
    } else if (input.kind === 'boot') {
      this.power = 'on';
      this.isHostUp = this.hasLink = true;
      // Swarm's connections aren't sockets that retransmit, so they get the RST for a retransmission at once.
      if (this.hasStalePeers) this.resetPeer(entry.at, '', entry.cause);
      this.hasStalePeers = false;
      this.step(entry.at, input, entry.cause);
    } else if (
      input.kind === 'message' &&
      this.power === 'off' &&
      !(this.isHostUp && input.channel === 'request')
    ) {
      if (this.hasLink) this.resetPeer(entry.at, input.from, entry.cause);
    } else if (input.kind !== 'reset' || this.power === 'on' || this.isHostUp) {
      this.step(entry.at, input, entry.cause);
    }
  }

  private resetPeer(at: number, to: string, cause: number): void {
    this.emit(this.timeOf(at), { kind: 'reset-peer', to, daemonOnly: this.isHostUp, cause });
  }

  private forgetWork(): void {
    this.frozen = false;
    this.inbox = undefined;
    this.disk.lose();
    this.isHostUp = this.hasLink = false;
    this.hasStalePeers = true;
    this.power = 'off';
    this.computations = undefined;
  }

  /** Stops this node after an internal simulator error, as a power loss would. The other nodes continue. */
  private crash(now: number, thrown: unknown, cause: number): void {
    this.forgetWork();
    const record = noteFault(undefined, 'machine', this.name, thrown);
    const { machine } = this;
    const outputs = machine.crash
      ? machine.crash(now, record.message)
      : machine.step(now, { kind: 'power-off' }, cause);
    for (const output of outputs) this.takeOutput(now, output);
    this.takeOutput(now, { kind: 'xray', record, cause });
  }

  private applyControl(control: Control, at: number): void {
    this.fingerprint.number(at).data(control);
    if (control.kind === 'disk') this.disk.setDelay(this.timeOf(at), control.delayUs);
    else this.frozen = control.kind === 'freeze';
    this.clock = this.timeOf(at);
  }

  private timeOf(at: number): number {
    return at > this.clock ? at : this.clock;
  }

  private step(at: number, input: Input | undefined, cause: number): void {
    const now = this.timeOf(at);
    if (now > this.clock) this.stepsAtClock = 0;
    this.clock = now;
    this.steps++;
    if (!this.skipsTraceHash) this.hashInput(now, input);
    let outputs: Output[];
    try {
      assert(++this.stepsAtClock < MAX_STEPS_AT_ONE_INSTANT, `${this.name} lets no time pass`);
      outputs = this.machine.step(now, input, cause);
    } catch (thrown) {
      this.crash(now, thrown, cause);
      return;
    }
    for (const output of outputs) this.takeOutput(now, output);
  }

  private get name(): string {
    return this.machine.config.name;
  }

  private hashOutput(output: Output): void {
    const record = output.kind === 'xray' ? output.record : undefined;
    // The layers of a push or pull only repeat its progress lines, and a new service's ID repeats the response.
    const repeats = ['pushed', 'pulled', 'service-created'];
    if (record?.kind === 'command' && repeats.includes(record.event.kind)) return;
    // A protocol's steps follow from its messages.
    if (record?.kind === 'protocol') return;
    // Leave a computation's input (`job`) out of the trace hash. It can be a hundred megabytes, and it follows
    // from earlier inputs that are already hashed.
    if (output.kind === 'compute') this.fingerprint.number(output.computation);
    else if (output.kind === 'send') {
      const { to, channel, label, kind, bytes, payload } = output.envelope;
      this.fingerprint.text(to).text(channel).text(label).data(kind);
      this.fingerprint.number(bytes).number(output.cause);
      if (channel === 'request') this.hashPacket(payload as NetPayload);
      else this.fingerprint.data(payload);
    } else if (record?.kind === 'hop') {
      // A request has many hops, and its packets are hashed anyway.
      this.fingerprint.text(record.step);
    } else this.fingerprint.data(output);
  }

  private takeOutput(now: number, output: Output): void {
    if (!this.skipsTraceHash) this.hashOutput(output);
    switch (output.kind) {
      case 'persist':
        this.disk.write(now, output.write, output.bytes, output.cause);
        return;
      case 'compute':
        (this.computations ??= []).push(output);
        return;
      case 'power':
        if (this.power === 'on' && !output.on) this.resetPeer(now, '', output.cause);
        this.power = output.on ? 'on' : 'off';
        this.isHostUp ||= output.on;
        this.hasLink ||= output.on;
        return;
      case 'send':
        // Gossip is most of a large cluster's traffic, and freezing it pays only if it is hashed.
        if (this.freezePayloads && !(this.skipsTraceHash && output.envelope.channel === 'gossip'))
          deepFreeze(output.envelope.payload);
        this.emit(now, output);
        return;
      default:
        this.emit(now, output);
    }
  }

  /** Hashes the most frequent payloads without walking all their fields. */
  private hashPacket(payload: NetPayload): void {
    const { fingerprint } = this;
    if (payload.net === 'connect') {
      const { flow, dst, srcPort, dstPort } = payload.packet;
      fingerprint.text(flow).text(dst).number(srcPort).number(dstPort);
    } else if (payload.net === 'segment') {
      const { flow, segment } = payload;
      fingerprint.text(flow);
      if (segment.kind === 'data')
        fingerprint.number(segment.seq).data(segment.fin).number(hashOf(segment.data));
      else fingerprint.data(segment);
    } else fingerprint.data(payload);
  }

  private emit(at: number, output: NodeOutput): void {
    const timed = { at, seq: this.nextSeq++, output };
    if (this.outputs) this.outputs.push(timed);
    else this.outputs = [timed];
  }

  /** Adds an input to the trace hash. Data from other nodes is skipped, because they already hashed it. */
  private hashInput(now: number, input: Input | undefined): void {
    this.fingerprint.number(now);
    if (input?.kind === 'message') this.fingerprint.text(input.from).text(input.channel);
    else if (input?.kind !== 'gossip-baseline') this.fingerprint.data(input);
  }

  private nextAt(): number {
    if (this.frozen) return Infinity;
    const inboxAt = this.inbox?.length ? this.inbox[0]!.at : Infinity;
    const at = Math.min(inboxAt, this.disk.nextAt(), this.machine.nextAt());
    return this.timeOf(at);
  }
}

/** The same bytes pass several nodes, and a server often repeats them. */
const hashOf = oncePer((bytes: Uint8Array) => new Fingerprint().bytes(bytes).digest32());

const isKept = (answer: unknown): answer is KeptAnswer =>
  typeof answer === 'object' && answer !== null && 'isKept' in answer;

function partsOf(observe: Exclude<NodeWork['observe'], false | undefined>) {
  if (observe === 'with-gossip') return undefined;
  return observe === true ? (['engine', 'swarm', 'raft'] as const) : observe;
}

/** A fault that waited for the thaw would come after the repair that came with the thaw. */
function actsOnFrozen({ control, input }: Entry): boolean {
  return control !== undefined || input?.kind === 'power-off' || input?.kind === 'fault';
}
