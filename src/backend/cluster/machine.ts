/**
 * A node: it can be powered on and off, and has a persistent disk and a Docker engine. Its `Body` (driver.ts)
 * provides the implementation.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { IPty } from '@lydell/node-pty';
import { logged } from '../faults.ts';
import { get } from '../engine/exchange.ts';
import { attempt, type CommandAnswer, type CommandOptions } from './command.ts';
import type { Limits } from './control-groups.ts';
import { SERVICES, type Body, type BodyRecord } from './driver.ts';
import { openPty } from './pty.ts';

export interface MachineLimits extends Limits {
  /** The disk throughput limit, applied separately to reads and writes; 0 means no limit. */
  readonly diskBytesPerSecond: number;
}

export interface MachinePlan {
  readonly name: string;
  readonly number: number;
  readonly address: string;
  /** The node's folder on the host. It holds a socket file that isn't visible from inside the node. */
  readonly folder: string;
  /**
   * The session and node name combined. It names the node's cgroup on this host, or the node itself on
   * another host.
   */
  readonly group: string;
  readonly limits: MachineLimits;
}

/** The data that a restarted backend needs to reattach to a node. */
export interface MachineRecord extends BodyRecord {
  readonly plan: MachinePlan;
  readonly frozen: boolean;
}

const SERVICES_TEXT = readFileSync(fileURLToPath(new URL('services.sh', import.meta.url)));
/** Replaces the public certificate authorities in a node's trust store with its input, and keeps the others. */
const TRUST = `cd /etc/ssl/certs && {
  sed '/^# Public roots$/,/^# End of public roots$/d' ca-certificates.crt
  echo '# Public roots'; cat; echo; echo '# End of public roots'
} >roots.new && mv roots.new ca-certificates.crt`;
const ENGINE_TRIES = 1200;
const TRY_MS = 100;
const PING_MS = 2000;
const STOP_MS = 15_000;

class EngineFailure extends Error {}

export class Machine {
  readonly plan: MachinePlan;
  private readonly body: Body;
  /** The certificate authorities of public hosts, if the node can reach any. */
  private readonly roots: string;
  power: 'on' | 'off' = 'off';
  frozen = false;
  private diskMost = Infinity;

  constructor(plan: MachinePlan, body: Body, roots = '') {
    this.plan = plan;
    this.body = body;
    this.roots = roots;
  }

  /** Reattaches to the node as an earlier backend left it. Returns whether it is still running. */
  async resume({ frozen }: MachineRecord): Promise<boolean> {
    const runs = await this.body.resume(this.socket);
    if (runs) Object.assign(this, { power: 'on', frozen });
    if (runs && !frozen) await this.trustRoots();
    return runs;
  }

  private async trustRoots(): Promise<void> {
    if (this.roots !== '') await this.execute(['sh', '-c', TRUST], { input: this.roots });
  }

  get record(): MachineRecord {
    const { plan, frozen, body } = this;
    return { plan, frozen, ...body.record };
  }

  /** Detaches this backend from the node. */
  leave(): void {
    this.body.leave?.();
  }

  /** The socket on which the host reaches the node's Engine API. */
  get socket(): string {
    return join(this.plan.folder, 'api.sock');
  }

  install(seed: string): Promise<void> {
    return this.body.install(seed);
  }

  /** Powers on the node and starts its engine. */
  async boot(): Promise<void> {
    await this.body.powerOn();
    this.power = 'on';
    this.frozen = false;
    await this.trustRoots();
    await this.startEngine();
  }

  /** Boots a used node. Its engine may fail, as with a full disk or a bad daemon.json, which its user can fix. */
  async reboot(): Promise<void> {
    await this.boot().catch((error: unknown) => {
      if (!(error instanceof EngineFailure)) throw error;
    });
  }

  async startEngine(): Promise<void> {
    const { socket } = this;
    // The script isn't on the disk, so that disks from earlier releases get it too.
    const copy = ['sh', '-c', 'mkdir -p "${0%/*}" && cat >"$0.new" && mv "$0.new" "$0"', SERVICES];
    await this.execute(copy, { input: SERVICES_TEXT });
    const hasEnded = await this.body.startEngine(socket);
    for (let tries = 0; tries < ENGINE_TRIES && !hasEnded(); tries++) {
      const { status } = await get(socket, '/_ping', PING_MS);
      if (status === 200) return;
      await setTimeout(TRY_MS);
    }
    const log = await this.execute(['tail', '-n', '5', '/var/log/dockerd.log']);
    throw new EngineFailure(`dockerd on ${this.plan.name} did not start: ${log.stdout.toString()}`);
  }

  /** Cuts the power: everything in the node is killed immediately. The disk is kept. */
  async powerOff(): Promise<void> {
    this.power = 'off';
    this.frozen = false;
    await this.body.powerOff();
  }

  /** Stops only the engine, gracefully (SIGTERM). */
  async stopEngine(): Promise<void> {
    const wait =
      'pid=$(cat /run/docker.pid) && kill "$pid" && while kill -0 "$pid"; do sleep 0.05; done';
    await this.execute(['sh', '-c', `${wait}; sync`], { timeoutMs: STOP_MS });
  }

  /** Stops the node's Docker engine, then powers off the node. */
  async shutdown(): Promise<void> {
    await this.stopEngine();
    await this.powerOff();
  }

  /** The space that the node's disk uses on this host; 0 if that isn't tracked. */
  get diskBytes(): number {
    return this.body.diskBytes?.() ?? 0;
  }

  /** The fraction of the disk in use; 1 means full. */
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

  /** Runs a program in the node as root. */
  execute(command: readonly string[], options?: CommandOptions): Promise<CommandAnswer> {
    return attempt(this.inside(command), options);
  }

  /** Opens a shell on a terminal. */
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

  /** The command that runs a program in the node. */
  inside(command: readonly string[]): string[] {
    return this.body.inside(command);
  }
}
