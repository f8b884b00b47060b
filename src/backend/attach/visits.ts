/**
 * Sessions on an attached swarm: all users see the same swarm, and nobody has to wait in a queue. Only the
 * teacher may change the swarm.
 */
import type { Audit } from '../server/audit.ts';
import type { Role } from '../server/access.ts';
import type { Clusters, Listener } from '../server/clusters.ts';
import type { AttachedSwarm } from './swarm.ts';

export class Visits implements Clusters {
  private readonly swarm: AttachedSwarm;
  private readonly writable: boolean;
  private readonly audit: Audit;
  readonly open = new Set<Listener>();
  readonly waiting = 0;
  started = 0;
  private readonly beganAt = Date.now();

  constructor(swarm: AttachedSwarm, writable: boolean, audit: Audit) {
    this.swarm = swarm;
    this.writable = writable;
    this.audit = audit;
  }

  kindFor(role: Role | undefined) {
    return this.mayChange(role) ? 'shared' : 'visited';
  }

  of(member: string, listener: Listener, role: Role) {
    const cluster = this.swarm.seenBy(this.mayChange(role));
    return {
      cluster: () => {
        this.open.add(listener);
        this.started++;
        return Promise.resolve(cluster);
      },
      touch: (what: string) => {
        if (!what.startsWith('type ')) this.audit.note(member, what);
      },
      ageMs: () => Date.now() - this.beganAt,
      leave: () => void this.open.delete(listener),
    };
  }

  /**
   * There is nothing to proxy: the browser reaches an attached (external) swarm's published ports at the
   * swarm's own addresses.
   */
  visit(): Promise<undefined> {
    return Promise.resolve(undefined);
  }

  memoryBytes(): number {
    return this.swarm.memoryBytes();
  }

  private mayChange(role: Role | undefined): boolean {
    return this.writable && role === 'teacher';
  }
}
