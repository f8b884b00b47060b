/**
 * A Drydock cluster spread over the hosts of a real Swarm. The Swarm picks a host for each of the cluster's
 * nodes by scheduling a placeholder service that only reserves resources. The first node runs on the same
 * host as the cluster's LAN, and nodes on other hosts are connected by tunnels.
 */
import { setTimeout } from 'node:timers/promises';
import type { BodyRecord, FarSite } from '../cluster/driver.ts';
import type { Lan } from '../cluster/lan.ts';
import type { MachinePlan } from '../cluster/machine.ts';
import type { ContainerBody, Site } from './body.ts';
import { Cables } from './cables.ts';
import { labelFilters, type DockerHost } from './docker-host.ts';
import {
  ContainerDriver,
  labelFlags,
  nameOf,
  sessionLabel,
  type ContainerTarget,
} from './driver.ts';
import { clearSwarm, endServices, type Launchers } from './launchers.ts';

export interface SwarmTarget extends ContainerTarget {
  readonly launchers: Launchers;
  /** The memory that the Swarm reserves for each of the cluster's nodes. */
  readonly memoryBytes: number;
  /** True if all of a cluster's nodes run on one Swarm node. */
  readonly together: boolean;
}

/** The Swarm node that hosts the cluster's LAN. */
interface Centre {
  readonly node: string;
  readonly driver: ContainerDriver;
  readonly cables: Cables;
}

const TRIES = 240;
/**
 * The number of times that the Swarm may report that no node has capacity before we give up. Another cluster
 * may be just about to release some.
 */
const FULL_TRIES = 30;
const TRY_MS = 250;

export class SwarmCluster {
  private readonly session: string;
  private readonly target: SwarmTarget;
  /** The real hosts that still have this cluster's containers or volumes, for example after a restart. */
  private readonly left: readonly string[];
  /** The engines that host part of the cluster, by Swarm node. */
  private readonly engines = new Map<string, DockerHost>();
  private centre: Centre | undefined;
  /**
   * Placing the cluster's LAN on a Swarm node also reserves capacity there for one of the cluster's nodes.
   * True while that reservation is unused.
   */
  private isFirstFree = true;

  constructor(session: string, target: SwarmTarget, left: readonly string[] = []) {
    this.session = session;
    this.target = target;
    this.left = left;
  }

  get site(): FarSite {
    return { driver: 'swarm', nodes: [...new Set([...this.left, ...this.engines.keys()])] };
  }

  private get labels(): string[] {
    return [...this.target.labels, sessionLabel(this.session)];
  }

  async openLan(): Promise<Lan> {
    const { host: manager, image } = this.target;
    const name = nameOf(this.session);
    const node = await this.reserveCapacity(name, this.left[0]);
    const host = await this.engineOf(node);
    const driver = new ContainerDriver({ ...this.target, host });
    const lan = await driver.openLan(this.session);
    const cables = new Cables({ manager, image, name, labels: this.labels, lan, host });
    this.centre = { node, driver, cables };
    return lan;
  }

  body(plan: MachinePlan, lan: Lan, record?: BodyRecord): ContainerBody {
    const findSite = (node?: string) => this.findSite(nameOf(plan.group), node);
    return this.centre!.driver.bodyAt(plan, lan, findSite, record);
  }

  /**
   * Chooses the Swarm node that hosts one of the cluster's nodes. A node that already has a disk stays on the
   * Swarm node where that disk is.
   */
  private async findSite(name: string, own?: string): Promise<Site> {
    const { node: near, cables } = this.centre!;
    if (this.isFirstFree && (own ?? near) === near) {
      this.isFirstFree = false;
      const leave = () => Promise.resolve((this.isFirstFree = true));
      return { host: await this.engineOf(near), node: near, leave };
    }
    const node = await this.reserveCapacity(name, own ?? (this.target.together ? near : undefined));
    const host = await this.engineOf(node);
    const site = { host, node, leave: () => this.target.host.run(['service', 'rm', name]) };
    return node === near ? site : { ...site, cable: await cables.to(node, host) };
  }

  private async engineOf(node: string): Promise<DockerHost> {
    const host = this.engines.get(node) ?? (await this.target.launchers.engineOf(node));
    this.engines.set(node, host);
    return host;
  }

  /** Reserves resources for a node. Returns the ID of the Swarm node that was chosen. */
  private async reserveCapacity(service: string, node?: string): Promise<string> {
    const { host, image, memoryBytes } = this.target;
    const names = ['service', 'ls', '--format', '{{.Name}}', ...labelFilters(this.labels)];
    const isKept = node !== undefined && (await host.run(names)).split('\n').includes(service);
    if (isKept) return node;
    const marks = ['--name', service, ...labelFlags(this.labels)];
    await host.run([
      'service',
      'create',
      '--quiet',
      '--detach',
      ...marks,
      '--restart-condition',
      'none',
      '--stop-grace-period',
      '0s',
      '--reserve-memory',
      String(memoryBytes),
      ...(node === undefined ? [] : ['--constraint', `node.id==${node}`]),
      '--no-resolve-image',
      await host.idOf(image),
      'sleep',
      'infinity',
    ]);
    let status = '';
    for (let tries = 0; tries < TRIES; tries++) {
      const tasks = await host.run(['service', 'ps', '--quiet', service]);
      const format = '{{.Status.State}}/{{.NodeID}}/{{.Status.Err}}';
      if (tasks !== '')
        status = await host.run(['inspect', '--format', format, tasks.split('\n')[0]!]);
      const [state, chosen = ''] = status.split('/');
      if (state === 'running') return chosen;
      if (state === 'pending' && tries > FULL_TRIES) break;
      await setTimeout(TRY_MS);
    }
    await host.run(['service', 'rm', service]);
    throw new Error(`the swarm has no capacity for another node: ${status.split('/').at(-1)}`);
  }

  /**
   * Stops the cluster. Its nodes' containers stay on their hosts, but the Swarm services that reserve
   * capacity for them are removed.
   */
  async halt(): Promise<void> {
    await this.atNodes(async (host) => host.halt(await host.find(this.labels)));
    await endServices(this.target.host, this.labels);
  }

  async clear(): Promise<void> {
    await this.atNodes((host) => host.removeAll(this.labels));
    await clearSwarm(this.target.host, this.labels);
  }

  /**
   * Runs `work` on each Swarm node that hosts part of the cluster. Failures are ignored: an unreachable Swarm
   * node is cleaned up the next time that the backend starts.
   */
  private atNodes(work: (host: DockerHost) => Promise<void>): Promise<unknown> {
    return Promise.allSettled(this.site.nodes.map(async (node) => work(await this.engineOf(node))));
  }
}
