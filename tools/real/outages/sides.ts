/** Measurements of the scenarios in the simulator and on real engines. */
import { setTimeout } from 'node:timers/promises';
import { jsonRequest } from '../../../src/api/index.ts';
import type { Prepared } from '../../../src/backend/cluster/prepare.ts';
import { ask } from '../../../src/backend/engine/exchange.ts';
import { InlineCluster } from '../../../src/host/inline/index.ts';
import { SECOND_US } from '../../../src/lib/base/index.ts';
import { makeCluster, shell } from '../test-cluster.ts';
import { Play, formSwarm, type Measurement, type Side } from './play.ts';

const EPOCH = 1_795_470_000;
const ANSWER_MS = 8000;

export async function simulate(
  lines: readonly string[],
  containerStartUs: number,
): Promise<Measurement> {
  const cluster = new InlineCluster({
    seed: 1,
    nodes: 3,
    engineVersion: '20.10.24',
    epochUs: EPOCH * SECOND_US,
    containerStartUs,
  });
  const side: Side = {
    epoch: EPOCH,
    now: () => cluster.now / SECOND_US,
    exec: async (node, command) => cluster.exec(node, command).stdout,
    chaos: async (line) => cluster.chaos(line),
    wait: async (seconds) => cluster.runFor(seconds * SECOND_US),
    get: async (node, path) => cluster.getJson(node, path),
    requests: () => cluster.requests(),
  };
  await side.wait(1);
  await formSwarm(side);
  return new Play(side, lines).measure();
}

/** Plays scenarios on one real cluster until the queue is empty. Several clusters can share a queue. */
export async function playReally(
  ground: Prepared,
  id: string,
  queue: (readonly [name: string, lines: readonly string[]])[],
  report: (name: string, measurement: Measurement) => void,
): Promise<void> {
  const cluster = await makeCluster(ground, id, 3);
  const side: Side = {
    epoch: 0,
    now: () => Date.now() / 1000,
    exec: (node, command) => shell(cluster, node, command),
    chaos: (line) => cluster.break(line),
    wait: (seconds) => setTimeout(seconds * 1000),
    async get(node, path) {
      const { body } = await ask(
        cluster.machine(node)!.socket,
        jsonRequest('GET', path),
        ANSWER_MS,
      );
      return JSON.parse(Buffer.from(body).toString()) as unknown;
    },
    requests: () => cluster.requests(),
  };
  try {
    await formSwarm(side);
    for (let next = queue.shift(); next; next = queue.shift()) {
      const play = new Play(side, next[1]);
      report(next[0], await play.measure());
      if (queue.length > 0) await play.restore();
    }
  } finally {
    await cluster.end();
  }
}
