/**
 * The driver that runs nodes as containers on a Docker host. Each session's LAN runs in a container too. That
 * container shares the host's PID namespace, so it can create network links to the nodes, and it has no
 * network except the one it creates.
 */
import { english } from '../../lib/base/index.ts';
import type { Refusals } from '../../host/index.ts';
import type { BodyRecord, Driver, FarSite } from '../cluster/driver.ts';
import { Lan, type Reach } from '../cluster/lan.ts';
import type { MachinePlan } from '../cluster/machine.ts';
import { ContainerBody, RIGHTS, type ContainerPlan } from './body.ts';
import { SESSION, type DockerHost } from './docker-host.ts';
import { offerPort } from './lines.ts';

export interface ContainerTarget {
  readonly host: DockerHost;
  /** The image for node containers. */
  readonly image: string;
  /** The seed that the image was made from. */
  readonly seed: string;
  /** Labels that identify everything this backend creates. */
  readonly labels: readonly string[];
  readonly netem: boolean;
  /** The number of bytes that a node can write to its disk. */
  readonly diskBytes: number;
  /** The clusters, left by an earlier backend, whose virtual network was still up when this one started. */
  readonly running: ReadonlySet<string>;
}

export const SHARED_DISK: Refusals = {
  'slow-disk': "all nodes share the Docker host's disk, which Drydock doesn't throttle",
};

export const ROOT_RISK = english`Warning: anyone with root on one of these nodes can take over the Docker host that runs it.`;

export class ContainerDriver implements Driver {
  private readonly target: ContainerTarget;
  readonly refuses = SHARED_DISK;
  readonly caution = ROOT_RISK;

  constructor(target: ContainerTarget) {
    this.target = target;
  }

  get seed(): string {
    return this.target.seed;
  }

  get netem(): boolean {
    return this.target.netem;
  }

  runs(session: string): boolean {
    return this.target.running.has(session);
  }

  siteOf(): FarSite {
    return { driver: 'docker', nodes: [] };
  }

  async openLan(session: string): Promise<Lan> {
    const { host, image } = this.target;
    const container = lanOf(session);
    const isNew = await hold(host, {
      image,
      container,
      network: 'none',
      labels: this.labels(session),
    });
    const reach: Reach = {
      nodePath: '/boot/node',
      command: (program) => host.inside(container, program),
      listen: (_, port) => offerPort(host, container, port),
    };
    const lan = new Lan(await host.processOf(container), reach);
    if (isNew) await lan.build();
    return lan;
  }

  body(plan: MachinePlan, lan: Lan, record?: BodyRecord): ContainerBody {
    return this.bodyAt(plan, lan, () => Promise.resolve(this.target), record);
  }

  bodyAt(
    plan: MachinePlan,
    lan: Lan,
    findSite: ContainerPlan['findSite'],
    record?: BodyRecord,
  ): ContainerBody {
    const { image, diskBytes } = this.target;
    const [session = ''] = plan.group.split('/');
    const flags = labelFlags(this.labels(session));
    const container = nameOf(plan.group);
    return new ContainerBody(plan, lan, { image, diskBytes, flags, findSite, container }, record);
  }

  async halt(session: string): Promise<void> {
    const { host } = this.target;
    await host.halt(await host.find(this.labels(session)));
  }

  clear(session: string): Promise<void> {
    return this.target.host.removeAll(this.labels(session));
  }

  /** Always 0, because this driver doesn't track memory usage on the Docker host. */
  memoryBytes(): number {
    return 0;
  }

  private labels(session: string): string[] {
    return [...this.target.labels, sessionLabel(session)];
  }
}

export interface HolderPlan {
  readonly image: string;
  readonly container: string;
  readonly network: string;
  readonly labels: readonly string[];
}

/**
 * Ensures that a container exists to hold a network namespace. It shares the host's PID namespace, so it can
 * create links to the host's processes. Returns whether the container is new.
 */
export async function hold(host: DockerHost, plan: HolderPlan): Promise<boolean> {
  const { image, container, network, labels } = plan;
  const old = await host.named(container);
  if (old?.state === 'running') return false;
  if (old) await host.remove([old]);
  await host.run([
    'run',
    '--detach',
    '--name',
    container,
    '--network',
    network,
    '--pid',
    'host',
    ...RIGHTS,
    ...labelFlags(labels),
    '--tmpfs',
    '/run:mode=755',
    image,
    'sleep',
    'infinity',
  ]);
  return true;
}

export function lanOf(session: string): string {
  return nameOf(`${session}/lan`);
}

export function labelFlags(labels: readonly string[]): string[] {
  return labels.flatMap((label) => ['--label', label]);
}

export function nameOf(path: string): string {
  return `drydock-${path.replaceAll('/', '-')}`;
}

export function sessionLabel(session: string): string {
  return `${SESSION}=${session}`;
}
