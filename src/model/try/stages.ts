/** The clusters of a pool, lent to one job at a time. Each deploys a plan once, and keeps it as a snapshot. */
import { versionNamed } from '../../api/versions/index.ts';
import type { Sandbox } from '../../host/index.ts';
import type { StackPlan } from '../stack/plan.ts';
import { deploy, takeBaseline, type Baseline } from './baseline.ts';
import type { Pool } from './report.ts';
import type { Stage } from './runs.ts';

/** The snapshots of the user's file, and of its latest edited version. */
const ORIGINAL = 1;
const EDITED = 2;

interface Cluster {
  sandbox?: Promise<Sandbox>;
  readonly deployed: Map<number, { plan: StackPlan; baseline: Baseline }>;
}

export class Stages {
  private readonly original: StackPlan;
  private readonly pool: Pool;
  private readonly clusters: readonly Cluster[];
  private readonly idle: Cluster[];
  private readonly waiting: ((cluster: Cluster) => void)[] = [];
  private readonly closing = new AbortController();

  constructor(original: StackPlan, pool: Pool) {
    this.original = original;
    this.pool = pool;
    this.clusters = Array.from({ length: pool.size }, () => ({ deployed: new Map() }));
    this.idle = [...this.clusters];
  }

  get size(): number {
    return this.pool.size;
  }

  get isClosed(): boolean {
    return this.closing.signal.aborted;
  }

  /** Runs a job on the next free cluster. Rejects soon after `signal` aborts. */
  async use<T>(
    plan: StackPlan,
    signal: AbortSignal | undefined,
    job: (stage: Stage) => T | Promise<T>,
  ): Promise<T> {
    const cluster = this.idle.pop() ?? (await new Promise<Cluster>((r) => this.waiting.push(r)));
    try {
      this.closing.signal.throwIfAborted();
      const scenario = {
        ...this.original.cluster,
        engineVersion: versionNamed(this.original.engine)!,
      };
      const opened = await (cluster.sandbox ??= this.pool.open(scenario));
      const sandbox: Sandbox = {
        step(step) {
          signal?.throwIfAborted();
          return opened.step(step);
        },
        close: () => opened.close(),
      };
      const snapshot = plan === this.original ? ORIGINAL : EDITED;
      if (cluster.deployed.get(snapshot)?.plan !== plan) {
        await deploy(sandbox, plan);
        const baseline = await takeBaseline(sandbox, plan, snapshot);
        cluster.deployed.set(snapshot, { plan, baseline });
      }
      return await job({ sandbox, baseline: cluster.deployed.get(snapshot)!.baseline });
    } finally {
      const next = this.waiting.shift();
      if (next) next(cluster);
      else this.idle.push(cluster);
    }
  }

  /** Runs `job` on all clusters, again and again until it returns false. Other jobs get their turn in between. */
  async repeat(
    plan: StackPlan,
    signal: AbortSignal | undefined,
    job: (stage: Stage) => Promise<boolean>,
  ): Promise<void> {
    await Promise.all(
      this.clusters.map(async () => {
        while (await this.use(plan, signal, job));
      }),
    );
  }

  async close(): Promise<void> {
    this.closing.abort();
    await Promise.allSettled(this.clusters.map(async ({ sandbox }) => (await sandbox)?.close()));
  }
}
