/**
 * The driver that runs nodes as containers on an existing Swarm. The Swarm's scheduler spreads each cluster's
 * nodes across its hosts (swarm-cluster.ts).
 */
import type { BodyRecord, Driver, FarSite, SiteRecord } from '../cluster/driver.ts';
import type { Lan } from '../cluster/lan.ts';
import type { MachinePlan } from '../cluster/machine.ts';
import type { ContainerBody } from './body.ts';
import { ROOT_RISK, SHARED_DISK } from './driver.ts';
import { SwarmCluster, type SwarmTarget } from './swarm-cluster.ts';

export class SwarmDriver implements Driver {
  private readonly target: SwarmTarget;
  readonly refuses = SHARED_DISK;
  readonly caution = ROOT_RISK;
  private readonly clusters = new Map<string, SwarmCluster>();

  constructor(target: SwarmTarget) {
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

  siteOf(session: string): FarSite | undefined {
    return this.clusters.get(session)?.site;
  }

  reserve(session: string, left?: SiteRecord): void {
    const nodes = left?.driver === 'swarm' ? left.nodes : [];
    this.clusters.set(session, new SwarmCluster(session, this.target, nodes));
  }

  openLan(session: string, left?: SiteRecord): Promise<Lan> {
    this.reserve(session, left);
    return this.clusters.get(session)!.openLan();
  }

  body(plan: MachinePlan, lan: Lan, record?: BodyRecord): ContainerBody {
    return this.clusters.get(plan.group.split('/')[0]!)!.body(plan, lan, record);
  }

  async halt(session: string): Promise<void> {
    await this.clusters.get(session)?.halt();
  }

  async clear(session: string): Promise<void> {
    const cluster = this.clusters.get(session);
    this.clusters.delete(session);
    await cluster?.clear();
  }

  memoryBytes(): number {
    return 0;
  }
}
