/**
 * One node: a machine that can be switched on and off, with a disk that stays and a Docker engine. What it is made
 * of is its body's affair (driver.ts).
 */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { IPty } from '@lydell/node-pty';
import { logged } from '../faults';
import { attempt, type CommandAnswer, type CommandOptions } from './command';
import type { Limits } from './control-groups';
import type { Body, BodyRecord } from './driver';
import { openPty } from './pty';

export interface MachineLimits extends Limits {
  /** Read from its disk and written to it, apart; 0 is no limit. */
  readonly diskBytesPerSecond: number;
}

export interface MachinePlan {
  readonly name: string;
  readonly number: number;
  readonly address: string;
  /** The host's folder for it; holds a socket that the node does not see. */
  readonly folder: string;
  /** Its session and its name: its control group here, its name elsewhere. */
  readonly group: string;
  readonly limits: MachineLimits;
}

/** What a later backend needs to find a machine again. */
export interface MachineRecord extends BodyRecord {
  readonly plan: MachinePlan;
  readonly frozen: boolean;
}

const ENGINE_TRIES = 1200;
const TRY_MS = 25;
const STOP_MS = 15_000;

export class Machine {
  power: 'on' | 'off' = 'off';
  frozen = false;
  private diskMost = Infinity;

  constructor(
    readonly plan: MachinePlan,
    private readonly body: Body,
  ) {}

  /** Finds it as an earlier backend has left it; answers whether it still runs. */
  async resume({ frozen }: MachineRecord): Promise<boolean> {
    const runs = await this.body.resume(this.socket);
    if (runs) Object.assign(this, { power: 'on', frozen });
    return runs;
  }

  get record(): MachineRecord {
    const { plan, frozen, body } = this;
    return { plan, frozen, ...body.record };
  }

  /** This backend lets go of it. */
  leave(): void {
    this.body.leave?.();
  }

  /** Where the host reaches its Engine API. */
  get socket(): string {
    return join(this.plan.folder, 'api.sock');
  }

  install(): Promise<void> {
    return this.body.install();
  }

  /** Switches it on; with it, its engine. */
  async boot(): Promise<void> {
    await this.body.powerOn();
    this.power = 'on';
    this.frozen = false;
    await this.startEngine();
  }

  async startEngine(): Promise<void> {
    const { socket } = this;
    const hasEnded = await this.body.startEngine(socket);
    const ping = ['curl', '-sf', '-m2', '--unix-socket', socket, 'http://d/_ping'];
    for (let tries = 0; tries < ENGINE_TRIES && !hasEnded(); tries++) {
      const { code } = await attempt(ping);
      if (code === 0) return;
      await setTimeout(TRY_MS);
    }
    const log = await this.execute(['tail', '-n', '5', '/var/log/dockerd.log']);
    throw new Error(`dockerd of ${this.plan.name} did not start: ${log.stdout.toString()}`);
  }

  /** Takes its power: all that runs in it is gone at once, the disk stays. */
  async powerOff(): Promise<void> {
    this.power = 'off';
    this.frozen = false;
    await this.body.powerOff();
  }

  /** Stops the engine alone, in good order (SIGTERM). */
  async stopEngine(): Promise<void> {
    const wait =
      'pid=$(cat /run/docker.pid) && kill "$pid" && while kill -0 "$pid"; do sleep 0.05; done';
    await this.execute(['sh', '-c', `${wait}; sync`], { timeoutMs: STOP_MS });
  }

  /** Stops the engine, then the machine. */
  async shutdown(): Promise<void> {
    await this.stopEngine();
    await this.powerOff();
  }

  /** What its disk holds on this host; 0 where it is not counted. */
  get diskBytes(): number {
    return this.body.diskBytes?.() ?? 0;
  }

  /** 1 is a full disk. */
  get diskPart(): number {
    return this.diskBytes / this.diskMost;
  }

  async limitDisk(bytes: number): Promise<void> {
    this.diskMost = bytes;
    await this.body.limitDisk?.(bytes);
  }

  slowDisk(writeUs: number): Promise<void> {
    return this.body.slowDisk(writeUs);
  }

  async freeze(frozen: boolean): Promise<void> {
    await this.body.freeze(frozen);
    this.frozen = frozen;
  }

  /** Runs a program in it, as its root. */
  execute(command: readonly string[], options?: CommandOptions): Promise<CommandAnswer> {
    return attempt(this.inside(command), options);
  }

  /** A shell at a terminal. */
  openTerminal(cols: number, rows: number, variable?: string): IPty {
    const name = randomUUID();
    const login = ['env', ...(variable === undefined ? [] : [variable]), 'bash', '--login'];
    const shell = openPty(this.body.inside(login, name), cols, rows);
    shell.onExit(() => void this.body.hangUp?.(name).catch(logged('terminal')));
    return shell;
  }

  async destroy(): Promise<void> {
    this.power = 'off';
    await this.body.destroy();
  }

  /** The command that runs a program in it. */
  inside(command: readonly string[]): string[] {
    return this.body.inside(command);
  }
}
