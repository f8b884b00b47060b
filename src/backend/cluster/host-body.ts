/**
 * A node implemented as a process tree in namespaces on this host, with a persistent disk. It boots
 * `root.sh`, is connected to the LAN, and runs the host's own dockerd. After the boot, the backend acts on
 * the node only through a process inside the node's namespaces, so a path that the node's root user has
 * tampered with can't lead to the host's files.
 */
import { spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { DETACHED, childrenOf, run } from './command.ts';
import type { ControlGroups } from './control-groups.ts';
import { SERVICES, type Body, type BodyRecord } from './driver.ts';
import { isAlive, markOf } from './handover.ts';
import type { Lan } from './lan.ts';
import type { MachinePlan } from './machine.ts';
import type { UserNamespace } from './user-namespace.ts';

/** The resources that all nodes on this host share. */
export interface Ground {
  readonly groups: ControlGroups;
  /** Whether the kernel has netem, which is needed to delay packets. */
  readonly netem: boolean;
}

/** The resources that the nodes of one cluster share. */
export interface Site {
  readonly lan: Lan;
  readonly users: UserNamespace;
}

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** The boot timeout. It is long because a whole class may start its nodes at once. */
const BOOT_MS = 300_000;
const TRY_MS = 25;
const STOP_TRIES = 600;
/** The block size that mkfs.ext4 uses for larger filesystems. disk.sh requests it explicitly. */
const DISK_BLOCK = 4096;
/**
 * The fraction of a filesystem used by its inode tables: 256 bytes per 16 KiB. ext4 initializes the tables
 * lazily.
 */
const TABLES_PART = 1 / 64;

/** The space that the node in this folder uses on the host's disk. */
export function diskBytesIn(folder: string): number {
  const stats = statSync(join(folder, 'disk.img'), { throwIfNoEntry: false });
  return stats ? stats.blocks * 512 + stats.size * TABLES_PART : 0;
}

export class HostBody implements Body {
  private readonly plan: MachinePlan;
  private readonly ground: Ground;
  private readonly site: Site;
  /** The host PID of the node's init process; 0 while the node is powered off. */
  private pid: number;
  private entrance: string;
  private diskMost = Infinity;

  constructor(plan: MachinePlan, ground: Ground, site: Site, record?: BodyRecord) {
    this.plan = plan;
    this.ground = ground;
    this.site = site;
    this.pid = record?.process && isAlive(record.process) ? record.process.pid : 0;
    this.entrance = record?.entrance ?? '';
  }

  get record(): BodyRecord {
    const { entrance, pid } = this;
    return { entrance, ...(pid === 0 ? {} : { process: markOf(pid) }) };
  }

  resume(): Promise<boolean> {
    return Promise.resolve(this.pid !== 0);
  }

  private get disk(): string {
    return join(this.plan.folder, 'disk.img');
  }

  /** Makes a sparse copy of the template disk (seed.ts): only written blocks use space. */
  async install(seed: string): Promise<void> {
    const { folder } = this.plan;
    for (const part of ['root', 'disk']) mkdirSync(join(folder, part), { recursive: true });
    await run(['cp', '--sparse=always', '--reflink=auto', join(seed, 'disk.img'), this.disk]);
  }

  async powerOn(): Promise<void> {
    const { groups } = this.ground;
    const { group, limits, number, address } = this.plan;
    await groups.makeNode(group, limits, this.site.users.root);
    await this.bootRoot();
    this.entrance = groups.settle(group);
    await this.site.lan.connect(number, this.pid, address);
    await this.slowDisk(0);
    await this.limitDisk(this.diskMost);
  }

  private async bootRoot(): Promise<void> {
    const { groups } = this.ground;
    const { users } = this.site;
    const { folder, group, name } = this.plan;
    const script = fileURLToPath(new URL('root.sh', import.meta.url));
    copyFileSync(fileURLToPath(new URL('boot.sh', import.meta.url)), join(folder, 'boot.sh'));
    const command = groups.within(`${group}/box`, [
      'unshare',
      '--mount',
      '--pid',
      '--fork',
      '--kill-child',
      '--propagation',
      'private',
      'sh',
      script,
      folder,
      String(users.pid),
      String(users.root),
      name,
      ...groups.mountsOf(group),
    ]);
    const first = spawn(command[0]!, command.slice(1), {
      stdio: ['ignore', 'pipe', 'pipe'],
      ...DETACHED,
    });
    let problem = '';
    first.stderr.on('data', (text: Buffer) => (problem += text.toString()));
    await new Promise<void>((resolve, reject) => {
      const late = globalThis.setTimeout(
        () => reject(new Error('the node did not boot in time')),
        BOOT_MS,
      );
      first.stdout.once('data', () => resolve());
      first.once('exit', () =>
        reject(new Error(problem.trim() || "the node's init process exited")),
      );
      first.once('exit', () => clearTimeout(late));
      first.stdout.once('data', () => clearTimeout(late));
    });
    // The node's init process (boot.sh) is the grandchild of the `unshare` that was spawned above. The
    // process between them is root.sh, which has exec'd a second `unshare`.
    this.pid = childOf(childOf(first.pid!));
  }

  /**
   * Starts dockerd. Besides /run/docker.sock, it listens on `socket`, which the backend opens on the host and
   * passes in.
   */
  async startEngine(socket: string): Promise<() => boolean> {
    const listener = createServer();
    await new Promise<void>((resolve) => listener.listen(`${socket}.new`, resolve));
    // Rename the socket file, because closing this process's listener would delete the file at its original
    // path.
    renameSync(`${socket}.new`, socket);
    const command = this.inside(['sh', SERVICES]);
    const services = spawn(command[0]!, command.slice(1), {
      stdio: ['ignore', 'pipe', 'ignore', descriptorOf(listener)],
      ...DETACHED,
    });
    let ended = false;
    services.once('exit', () => (ended = true));
    services.stdout!.on('data', () => (ended = true));
    listener.close();
    return () => ended;
  }

  async powerOff(): Promise<void> {
    this.pid = 0;
    await this.ground.groups.remove(this.plan.group);
    // Wait until the disk's loop device is released. Otherwise the next boot would mount the disk a second
    // time and corrupt it.
    for (let tries = 0; tries < STOP_TRIES; tries++) {
      if ((await run(['losetup', '-j', this.disk])) === '') return;
      await setTimeout(TRY_MS);
    }
    throw new Error(`the disk of ${this.plan.name} is still in use`);
  }

  async slowDisk(writeUs: number): Promise<void> {
    const { group, limits } = this.plan;
    const device = await run(['losetup', '-n', '-O', 'MAJ:MIN', '-j', this.disk]);
    const writesPerSecond = writeUs === 0 ? 0 : Math.max(1, Math.round(1_000_000 / writeUs));
    const bytesPerSecond = limits.diskBytesPerSecond;
    this.ground.groups.paceDisk(group, device.trim(), { bytesPerSecond, writesPerSecond });
  }

  diskBytes(): number {
    return diskBytesIn(this.plan.folder);
  }

  /**
   * Limits a node's usable disk space to `bytes` by marking the filesystem's other blocks as reserved, so
   * that `df` shows the limit.
   */
  async limitDisk(bytes: number): Promise<void> {
    this.diskMost = bytes;
    const device = (await run(['losetup', '-n', '-O', 'NAME', '-j', this.disk])).trim();
    const name = device.replace('/dev/', '');
    if (this.pid === 0 || name === '' || bytes === Infinity) return;
    const size = Number(readFileSync(`/sys/class/block/${name}/size`, 'utf8')) * 512;
    const kept = Math.floor(Math.max(0, size - bytes) / DISK_BLOCK);
    await writeFile(`/sys/fs/ext4/${name}/reserved_clusters`, String(kept));
  }

  freeze(frozen: boolean): Promise<void> {
    this.ground.groups.freeze(this.plan.group, frozen);
    return Promise.resolve();
  }

  inside(command: readonly string[]): string[] {
    const spaces = ['--user', '--mount', '--uts', '--ipc', '--net', '--pid', '--cgroup'];
    const environment = [`PATH=${PATH}`, 'HOME=/root', 'USER=root', 'TERM=xterm-256color'];
    return this.ground.groups.within(this.entrance, [
      'nsenter',
      '--target',
      String(this.pid),
      ...spaces,
      '--',
      'env',
      '-i',
      '-C',
      '/root',
      ...environment,
      ...command,
    ]);
  }

  async destroy(): Promise<void> {
    await this.powerOff();
    rmSync(this.plan.folder, { recursive: true, force: true });
  }
}

/**
 * Returns a listening socket's file descriptor, so that dockerd can inherit it. Node.js can pass a `Server`
 * object only to another Node.js process.
 */
function descriptorOf(server: Server): number {
  return (server as unknown as { readonly _handle: { readonly fd: number } })._handle.fd;
}

function childOf(pid: number): number {
  const [child] = childrenOf(pid);
  if (child === undefined) throw new Error('a process on the node has exited');
  return child;
}
