/** Real engines for the differential fuzzer: a new cluster for each run, a limited number at a time. */
import { setTimeout } from 'node:timers/promises';
import { jsonRequest } from '../../src/api/index.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import type { Prepared } from '../../src/backend/cluster/prepare.ts';
import { ask } from '../../src/backend/engine/exchange.ts';
import { makeCluster } from '../real/test-cluster.ts';
import type { Cluster } from './play.ts';
import { MANAGER } from './scenario.ts';

const TIMEOUT_MS = 60_000;

function adapt(cluster: ManagedCluster): Cluster {
  return {
    exec: async (node, line) => {
      const options = { timeoutMs: TIMEOUT_MS };
      const answer = await cluster.machine(node)!.execute(['sh', '-c', line], options);
      return { text: answer.stdout.toString() + answer.stderr, exitCode: answer.code };
    },
    chaos: (line) => cluster.break(line),
    get: async (path) => {
      const { socket } = cluster.machine(MANAGER)!;
      const { status, body } = await ask(socket, jsonRequest('GET', path), TIMEOUT_MS);
      if (status !== 200) throw new Error(`GET ${path} failed with status ${status}`);
      return JSON.parse(Buffer.from(body).toString()) as unknown;
    },
    waitOneSecond: () => setTimeout(1000),
  };
}

export class RealEngines {
  private readonly ground: Prepared;
  private freeSlots: number;
  private created = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(ground: Prepared, freeSlots: number) {
    this.ground = ground;
    this.freeSlots = freeSlots;
  }

  async withCluster<T>(nodes: number, work: (cluster: Cluster) => Promise<T>): Promise<T> {
    if (this.freeSlots > 0) this.freeSlots--;
    else await new Promise<void>((resolve) => this.waiting.push(resolve));
    try {
      const cluster = await makeCluster(this.ground, `fuzz${++this.created}`, nodes);
      try {
        return await work(adapt(cluster));
      } finally {
        await cluster.end();
      }
    } finally {
      const next = this.waiting.shift();
      if (next) next();
      else this.freeSlots++;
    }
  }

  /** The engines' version, without a distribution's suffix. */
  async version(): Promise<string> {
    const about = await this.withCluster(1, (cluster) => cluster.get('/version'));
    return (about as { Version: string }).Version.replace(/[^\d.].*/, '');
  }
}
