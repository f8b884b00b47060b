/** The driver for nodes in namespaces on this host. Each session gets its own LAN and its own UID range. */
import type { Refusals } from '../../host/index.ts';
import type { BodyRecord, Driver, HostSite } from './driver.ts';
import { markOf, isRunningLocally } from './handover.ts';
import { HostBody, type Ground, type Site } from './host-body.ts';
import { createLan, reachIn } from './host-lan.ts';
import { Lan } from './lan.ts';
import type { MachinePlan } from './machine.ts';
import { UserNamespace, freeRoot } from './user-namespace.ts';

export class HostDriver implements Driver {
  private readonly ground: Ground;
  readonly seed: string;
  readonly refuses: Refusals = {};
  private readonly sites = new Map<string, Site>();
  /**
   * The host UID of each session's root user. The session's disks belong to that user, even while it is
   * powered off.
   */
  private readonly roots = new Map<string, number>();

  /** `seed` is the folder with the node disk and images that every cluster starts from (seed.ts). */
  constructor(ground: Ground, seed: string) {
    this.ground = ground;
    this.seed = seed;
  }

  get netem(): boolean {
    return this.ground.netem;
  }

  runs(_session: string, left: HostSite): boolean {
    return isRunningLocally(left);
  }

  reserve(session: string, { root }: HostSite): void {
    this.roots.set(session, root);
  }

  async openLan(session: string, left?: HostSite): Promise<Lan> {
    const { groups } = this.ground;
    const group = `${session}/lan`;
    const root = left?.root ?? freeRoot(new Set(this.roots.values()));
    this.roots.set(session, root);
    const runs = left && isRunningLocally(left);
    const site = runs
      ? {
          users: new UserNamespace(left.users.pid, root),
          lan: new Lan(left.lan.pid, reachIn(groups, group)),
        }
      : {
          users: await UserNamespace.create(groups, `${session}/users`, root),
          lan: await createLan(groups, group),
        };
    this.sites.set(session, site);
    return site.lan;
  }

  siteOf(session: string): HostSite | undefined {
    const site = this.sites.get(session);
    if (!site) return undefined;
    const { lan, users } = site;
    return { lan: markOf(lan.pid), users: markOf(users.pid), root: users.root };
  }

  body(plan: MachinePlan, _lan: Lan, record?: BodyRecord): HostBody {
    const [session = ''] = plan.group.split('/');
    return new HostBody(plan, this.ground, this.sites.get(session)!, record);
  }

  async halt(session: string): Promise<void> {
    this.sites.delete(session);
    await this.ground.groups.remove(session);
  }

  async clear(session: string): Promise<void> {
    await this.halt(session);
    this.roots.delete(session);
  }

  memoryBytes(session: string): number {
    return this.ground.groups.memoryBytes(session);
  }
}
