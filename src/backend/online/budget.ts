/** One user's limits on downloads and connections, so that nobody can spend the whole class's share. */
import { english } from '../../lib/base/index.ts';
import { OwnRefusal, type Reason } from '../hub/refusal.ts';

/** The period of Docker Hub's own pull limit. */
export const PERIOD_MS = 6 * 3_600_000;
const CONNECTIONS_MAX = 256;
const LOOKUPS_MAX = 2000;
const HOSTS_MAX = 1000;

export class OverBudget extends OwnRefusal {
  constructor(message: string, reason: Reason) {
    super(429, 'TOOMANYREQUESTS', message);
    this.reason = reason;
  }
}

class Allowance {
  private readonly max: number;
  private readonly why: string;
  private readonly reason: Reason;
  private readonly periodMs;
  private used = 0;
  private until = 0;

  constructor(max: number, why: string, reason: Reason = 'budget', periodMs = PERIOD_MS) {
    this.max = max;
    this.why = why;
    this.reason = reason;
    this.periodMs = periodMs;
  }

  /** Throws unless this much is left. A period starts with the first use after the previous one has ended. */
  take(amount = 1): void {
    if (Date.now() >= this.until) {
      this.used = 0;
      this.until = Date.now() + this.periodMs;
    }
    if (this.used + amount > this.max) throw new OverBudget(this.why, this.reason);
    this.used += amount;
  }

  /** Like `take`, for something that is already spent, and so counts even past the limit. */
  charge(amount: number): void {
    try {
      this.take(amount);
    } catch (error) {
      this.used += amount;
      throw error;
    }
  }

  giveBack(amount = 1): void {
    this.used = Math.max(0, this.used - amount);
  }
}

export class Budget {
  /** New images, counted as Docker Hub counts pulls: one per platform's manifest. */
  readonly images: Allowance;
  /** The manifests that come with an image: its index, and an attestation. */
  readonly indexes: Allowance;
  /** New layers, and web traffic in both directions. */
  readonly bytes: Allowance;
  readonly lookups = new Allowance(
    LOOKUPS_MAX,
    english`this cluster has sent too many requests to Docker Hub in six hours`,
  );
  readonly hosts = new Allowance(
    HOSTS_MAX,
    english`this cluster has contacted too many hosts in six hours`,
  );
  private readonly connections = new Allowance(
    CONNECTIONS_MAX,
    english`this cluster has too many open connections`,
    'budget',
    Infinity,
  );

  constructor({ pulls, transfer }: { readonly pulls: number; readonly transfer: number }) {
    const why = english`this cluster has reached its limit of ${pulls} new images in six hours (--pulls); cached images still work`;
    this.images = new Allowance(pulls, why, 'pulls');
    this.indexes = new Allowance(2 * pulls, why, 'pulls');
    this.bytes = new Allowance(
      transfer,
      english`this cluster has reached its transfer limit for six hours (--transfer)`,
      'transfer',
    );
  }

  /** Counts `work` as an open connection while it lasts. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    this.connections.take();
    try {
      return await work();
    } finally {
      this.connections.giveBack();
    }
  }
}
