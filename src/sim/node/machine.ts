/**
 * A complete simulated node: kernel, engine and swarm on one disk and one network interface, driven by inputs
 * and its own timers (`Machine` in api/machine.ts). A power loss discards everything but the disk.
 */
import { SCREEN_PARTS } from '../../api/index.ts';
import type {
  ApiRequest,
  Glance,
  Input,
  LookAnswer,
  Machine,
  MachineConfig,
  MemberQuery,
  NodeScreen,
  Output,
  ScreenPart,
} from '../../api/index.ts';
import { baselineOf, type NodeReport } from '../../cluster/gossip/index.ts';
import { Runtime, deepClone, noteFault } from '../../lib/base/index.ts';
import type { PageCache } from '../../linux/kernel/index.ts';
import { Disk } from './disk.ts';
import { jsonAnswer, lookAt } from './look.ts';
import { glanceAt, observeMachine, revisionOf } from './observe.ts';
import { Outbox } from './outbox.ts';
import { System } from './system.ts';

export class NodeMachine implements Machine {
  readonly config: MachineConfig;
  private readonly runtime: Runtime;
  private readonly outbox: Outbox;
  private readonly disk: Disk;
  /** The running system; undefined while the power is off. */
  private system: System | undefined;
  /** From a power loss until the next boot: the writes that the files could have lost. */
  private unsynced: PageCache | undefined;
  /** The internal simulator error that stopped the node, if any. */
  private crashed: string | undefined;
  /** Lets `hungContainers`, which is called after every window, skip the engine. */
  private hasHadFault = false;

  constructor(config: MachineConfig) {
    this.config = config;
    this.runtime = new Runtime(config.seed, config.name);
    this.outbox = new Outbox(this.runtime);
    this.disk = new Disk(config);
  }

  nextAt(): number {
    return this.system ? this.runtime.nextAt() : Infinity;
  }

  step(now: number, input: Input | undefined, cause: number): Output[] {
    this.runtime.now = now;
    this.runtime.cause = cause;
    if (input) this.take(input);
    else if (this.system) this.runtime.fireOne();
    return this.outbox.take();
  }

  private take(input: Input): void {
    const { system } = this;
    switch (input.kind) {
      case 'boot':
        if (!system) this.boot();
        else system.docker.startUnit();
        return;
      case 'power-off':
        this.powerOff();
        return;
      case 'lose-unsynced':
        this.unsynced?.lose();
        // A changed file wakes the processes that were watching it.
        if (!system) this.runtime.dropTimers();
        return;
      case 'published':
        this.disk.engine.hub.take(input.record);
        return;
      case 'gossip-report': {
        const report = system?.daemon?.gossip.tables?.report();
        if (report) this.outbox.put({ kind: 'gossip-report', report });
        return;
      }
      case 'gossip-baseline':
        this.disk.gossipBaseline = baselineOf(input.reports as readonly NodeReport[]);
        system?.daemon?.gossip.converge(this.disk.gossipBaseline);
        return;
      case 'add-interface':
        this.disk.interfaces.push({ name: input.name, address: input.address });
        system?.addInterface(input.name, input.address);
        return;
      default:
        if (input.kind === 'fault') this.hasHadFault = true;
        if (system) system.take(input);
        else if (input.kind === 'fault' && input.fault.kind === 'clock-skew')
          this.disk.skewUs = input.fault.skewUs;
        else this.refuse(input);
    }
  }

  private boot(): void {
    this.unsynced = undefined;
    this.crashed = undefined;
    this.system = new System(this.runtime, this.outbox, this.disk);
    this.system.docker.boot();
  }

  private powerOff(): void {
    this.unsynced = this.system?.kernel.pageCache;
    this.unsynced?.sweep();
    this.system?.lose();
    this.system = undefined;
    this.runtime.dropTimers();
  }

  crash(now: number, message: string): Output[] {
    this.runtime.now = now;
    this.crashed = message;
    try {
      this.system?.lose();
    } catch (thrown) {
      // A node with an internal error may also fail to power off cleanly; its state is then discarded as is.
      noteFault(undefined, 'machine', `${this.config.name}, going off`, thrown);
    }
    this.system = undefined;
    this.runtime.dropTimers();
    return this.outbox.take();
  }

  /**
   * Rejects an input while the node is powered off. Only outside callers get a response: an error saying that
   * the node is off.
   */
  private refuse(input: Input): void {
    if (input.kind === 'exec') {
      this.outbox.put({ kind: 'exec-exit', exec: input.exec, exitCode: 255 });
    } else if (input.kind === 'terminal-open') {
      const data = `${this.config.name} is off.\r\n`;
      this.outbox.put({ kind: 'terminal', terminal: input.terminal, data });
      this.outbox.put({ kind: 'terminal-closed', terminal: input.terminal });
    } else if (input.kind === 'api-request') {
      this.outbox.put({ kind: 'api-end', call: input.call });
    }
  }

  revision(part: ScreenPart): readonly unknown[] | undefined {
    const values = revisionOf(this.system, part);
    return values && [this.crashed, ...values];
  }

  observe(parts = SCREEN_PARTS): NodeScreen {
    const screen = observeMachine(this.config, this.system, parts);
    return this.crashed === undefined ? screen : { ...screen, crashed: this.crashed };
  }

  glance(member?: MemberQuery): Glance | undefined {
    return glanceAt(this.system, member);
  }

  hungContainers(): readonly string[] | undefined {
    return this.hasHadFault ? this.system?.daemon?.engine.hungContainers() : undefined;
  }

  look(request: ApiRequest, now: number): LookAnswer {
    const { runtime } = this;
    const before = runtime.now;
    // Advance the clock only for this read, so container uptime is current without waiting for the next step.
    runtime.now = Math.max(before, now);
    // The read is no part of the command that ran last.
    runtime.cause = 0;
    try {
      if (request.path === '/xray/evidence') return jsonAnswer(runtime.evidence.entries());
      if (request.path === '/xray/unsynced') return jsonAnswer(this.unsynced?.files() ?? []);
      if (request.path === '/xray/cached-write')
        return jsonAnswer(this.system?.kernel.pageCache.usedAt ?? -1);
      if (request.path === '/xray/short-writes')
        return jsonAnswer(runtime.shortWrites?.entries ?? []);
      return lookAt(this.system, request);
    } finally {
      runtime.now = before;
    }
  }

  clone(): Machine {
    return deepClone<Machine>(this);
  }
}

/** Creates a powered-off node; the simulation loop boots it. */
export function createMachine(config: MachineConfig): Machine {
  return new NodeMachine(config);
}
