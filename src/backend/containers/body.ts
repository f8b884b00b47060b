/**
 * A node implemented as a container on a Docker host, with an engine inside. It gets only the kernel
 * privileges that an engine needs, but root in the container could still become root on the Docker host.
 */
import { mkdirSync, rmSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { attempt } from '../cluster/command.ts';
import type { Limits } from '../cluster/control-groups.ts';
import { SERVICES, type Body, type BodyRecord } from '../cluster/driver.ts';
import { openProxy } from '../engine/engine-proxy.ts';
import type { Cable, Lan } from '../cluster/lan.ts';
import type { MachinePlan } from '../cluster/machine.ts';
import type { DockerHost } from './docker-host.ts';

/** Capabilities in addition to a container's default set. */
const CAPABILITIES = [
  'SYS_ADMIN',
  'NET_ADMIN',
  'SYS_PTRACE',
  'SYS_NICE',
  'SYSLOG',
  'IPC_LOCK',
  'DAC_READ_SEARCH',
];
/**
 * Flags that let a container mount filesystems, create child cgroups and use the devices that its own
 * containers get.
 */
export const RIGHTS = [
  ...CAPABILITIES.flatMap((name) => ['--cap-add', name]),
  ...['seccomp', 'apparmor', 'systempaths'].flatMap((name) => [
    '--security-opt',
    `${name}=unconfined`,
  ]),
  '--device-cgroup-rule',
  'a *:* rwm',
  '--cgroupns',
  'private',
];

/** The Docker host on which a cluster node's container runs, and its link to the cluster's LAN. */
export interface Site {
  readonly host: DockerHost;
  /** The Swarm node that hosts the container; absent on a plain Docker host. */
  readonly node?: string;
  /** The tunnel to the cluster's LAN, if that LAN is on a different host than this container. */
  readonly cable?: Cable;
  /** Releases the resources that the Swarm reserved for the node. */
  readonly leave?: () => Promise<unknown>;
}

export interface ContainerPlan {
  readonly image: string;
  readonly diskBytes: number;
  readonly container: string;
  /** The `docker create` flags that label the container, so that the backend can find it again. */
  readonly flags: readonly string[];
  /**
   * Determines where the node runs. Called once: when the node is created, or when it is found again on the
   * given Swarm node.
   */
  readonly findSite: (node?: string) => Promise<Site>;
}

/** Waits until the node has booted and its dockerd responds. Fails if dockerd exits. */
const START = `until [ -e /run/booted ]; do sleep 0.05; done
sh ${SERVICES} >/run/dockerd.exited 2>/dev/null &
until curl -sf --unix-socket /run/docker.sock http://d/_ping; do
  [ -s /run/dockerd.exited ] && exit 1
  sleep 0.1
done`;

/**
 * Records the PID of the terminal's process, then waits for the terminal size, which the docker client sets a
 * moment later.
 */
const BEGIN_TERMINAL =
  'echo $$ >"/run/$0"; for try in $(seq 50); do [ "$(stty size)" = "0 0" ] || break; sleep 0.02; done; exec "$@"';

export class ContainerBody implements Body {
  private readonly plan: MachinePlan;
  private readonly lan: Lan;
  private readonly containerPlan: ContainerPlan;
  private readonly left: BodyRecord | undefined;
  /** The PID of the node's init process on the Docker host; 0 while the node is powered off. */
  private pid = 0;
  private listener: Server | undefined;
  private site: Site | undefined;

  constructor(plan: MachinePlan, lan: Lan, containerPlan: ContainerPlan, left?: BodyRecord) {
    this.plan = plan;
    this.lan = lan;
    this.containerPlan = containerPlan;
    this.left = left;
  }

  get record(): BodyRecord {
    const { pid, site } = this;
    return { entrance: site?.node ?? '', ...(pid === 0 ? {} : { process: { pid, since: '' } }) };
  }

  async resume(socket: string): Promise<boolean> {
    this.site = await this.containerPlan.findSite(this.left?.entrance);
    const pid = await this.host.processOf(this.containerPlan.container);
    if (pid === 0) return false;
    if (pid !== this.left?.process?.pid) {
      // Power the node off. Something other than the backend started its container, so it has no link to the
      // cluster's LAN.
      await this.powerOff();
      return false;
    }
    this.pid = pid;
    await this.openProxy(socket);
    return true;
  }

  leave(): void {
    this.listener?.close();
    this.listener = undefined;
  }

  private get host(): DockerHost {
    if (!this.site) throw new Error(`${this.plan.name} is not assigned to a Docker host yet`);
    return this.site.host;
  }

  async install(seed: string): Promise<void> {
    this.site = await this.containerPlan.findSite();
    const { image, diskBytes, container, flags } = this.containerPlan;
    const { name, limits, folder } = this.plan;
    mkdirSync(folder, { recursive: true });
    // A backend that was killed may have left a half-created container.
    const old = await this.host.named(container);
    if (old) await this.host.remove([old]);
    await this.host.run([
      'create',
      '--name',
      container,
      '--hostname',
      name,
      '--network',
      'none',
      ...RIGHTS,
      ...flags,
      ...limitFlags(limits),
      '--tmpfs',
      '/run:mode=755',
      '--tmpfs',
      '/tmp:mode=1777',
      '--volume',
      '/boot/disk',
      image,
      'sh',
      '/boot/init',
      String(diskBytes),
    ]);
    // The image trusts the newest seed's Hub, but the cluster may be from an older seed.
    const trusted = `${container}:/etc/ssl/certs/ca-certificates.crt`;
    await this.host.run(['cp', join(seed, 'hub.crt'), trusted]);
  }

  async powerOn(): Promise<void> {
    const { container } = this.containerPlan;
    await this.host.run(['start', container]);
    this.pid = await this.host.processOf(container);
    await this.lan.connect(this.plan.number, this.pid, this.plan.address, this.site?.cable);
  }

  async powerOff(): Promise<void> {
    this.pid = 0;
    const found = await this.host.named(this.containerPlan.container);
    if (found) await this.host.halt([found]);
  }

  async freeze(frozen: boolean): Promise<void> {
    await this.host.run([frozen ? 'pause' : 'unpause', this.containerPlan.container]);
  }

  slowDisk(): Promise<void> {
    return Promise.resolve();
  }

  private async openProxy(socket: string): Promise<void> {
    if (this.listener) return;
    // Remove an earlier backend's socket.
    rmSync(socket, { force: true });
    // Without --host, the client would follow a student's `docker context use`.
    const call = ['docker', '--host', 'unix:///run/docker.sock', 'system', 'dial-stdio'];
    this.listener = await openProxy(socket, () =>
      this.host.dial(this.containerPlan.container, call),
    );
  }

  async startEngine(socket: string): Promise<() => boolean> {
    await this.openProxy(socket);
    const { code } = await attempt(this.inside(['sh', '-c', START]));
    return () => code !== 0;
  }

  inside(program: readonly string[], terminal?: string): string[] {
    const settings = ['env', '-C', '/root', 'TERM=xterm-256color', 'USER=root', 'HOME=/root'];
    const { container } = this.containerPlan;
    if (terminal === undefined) return this.host.inside(container, [...settings, ...program]);
    const begin = ['sh', '-c', BEGIN_TERMINAL, terminal];
    return this.host.inside(container, [...begin, ...settings, ...program], true);
  }

  /**
   * Sends SIGHUP to a terminal's program. This is needed because a program in a container keeps running when
   * the docker client that started it exits.
   */
  async hangUp(terminal: string): Promise<void> {
    const end = 'kill -HUP "$(cat "/run/$0")"; rm "/run/$0"';
    await attempt(this.inside(['sh', '-c', end, terminal]));
  }

  async destroy(): Promise<void> {
    this.leave();
    rmSync(this.plan.folder, { recursive: true, force: true });
    if (!this.site) return;
    await this.host.run(['rm', '--force', '--volumes', this.containerPlan.container]);
    await this.site.leave?.();
  }
}

function limitFlags({ memoryBytes, pids, cpus }: Limits): string[] {
  const memory = String(memoryBytes);
  return [
    '--memory',
    memory,
    '--memory-swap',
    memory,
    '--pids-limit',
    String(pids),
    ...(cpus > 0 ? ['--cpus', String(cpus)] : []),
  ];
}
