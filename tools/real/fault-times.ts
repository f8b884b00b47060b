/**
 * Measures how long a swarm takes to detect faults and recover, the same way on real and simulated nodes:
 * three managers and a worker, polled repeatedly as a person would.
 */
import { setTimeout } from 'node:timers/promises';
import { Driver, type ExecResult } from '../conformance/driver.ts';
import { makeCluster } from './test-cluster.ts';
import type { Prepared } from '../../src/backend/cluster/prepare.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { runIn } from './real-replay.ts';

interface Side {
  readonly nowSeconds: number;
  exec(node: string, command: string): ExecResult | Promise<ExecResult>;
  runSeconds(seconds: number): void | Promise<void>;
}

type Times = readonly (readonly [fault: string, seconds: number])[];

const SEEDS = 5;
const STEP_SECONDS = 0.1;
const WAIT_SECONDS = 90;
const SETTLE_SECONDS = 40;
const LIST = "timeout 2 docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'";

/**
 * Measures how long a swarm takes to detect faults and recover. `disturb` injects each fault by running a
 * `chaos` command.
 */
async function measure(side: Side, disturb: (line: string) => Promise<void>): Promise<Times> {
  await side.exec('node1', 'docker swarm init --advertise-addr eth0');
  for (const [node, role] of [
    ['node2', 'manager'],
    ['node3', 'manager'],
    ['node4', 'worker'],
  ] as const) {
    const { stdout: token } = await side.exec('node1', `docker swarm join-token -q ${role}`);
    await side.exec(node, `docker swarm join --token ${token.trim()} 192.168.0.11:2377`);
  }
  const times: [string, number][] = [];
  let asked = 'node2';
  const time = async (fault: string, line: string, seen: (list: ExecResult) => boolean) => {
    const began = side.nowSeconds;
    await disturb(line);
    while (!seen(await side.exec(asked, LIST))) {
      if (side.nowSeconds - began > WAIT_SECONDS)
        throw new Error(`${fault}: timed out waiting for an effect`);
      await side.runSeconds(STEP_SECONDS);
    }
    times.push([fault, side.nowSeconds - began]);
  };
  await time('worker cut, until it is Down', 'partition node4', ({ stdout }) =>
    stdout.includes('node4 Down'),
  );
  await time('leader cut off, until a new one is elected', 'partition node1', ({ stdout }) =>
    /node[23] \w+ Leader/.test(stdout),
  );
  await time('partition healed, until all three agree', 'heal', ({ stdout }) =>
    /node1 \w+ Reachable/.test(stdout),
  );
  // Let the swarm settle. The partitioned manager rejoins with a higher Raft term, which may cause another
  // election.
  await side.runSeconds(SETTLE_SECONDS);
  const { stdout: settled } = await side.exec('node2', LIST);
  const leader = /(\w+) \w+ Leader/.exec(settled)![1]!;
  const [other = '', third = ''] = ['node1', 'node2', 'node3'].filter((name) => name !== leader);
  asked = other;
  await time('leader killed, until a new one is elected', `crash ${leader}`, ({ stdout }) =>
    new RegExp(`(${other}|${third}) \\w+ Leader`).test(stdout),
  );
  await time('quorum lost, until "node ls" fails', `crash ${third}`, ({ exit }) => exit !== 0);
  await time(
    'a manager started, until there is a leader',
    `start ${third}`,
    ({ exit }) => exit === 0,
  );
  return times;
}

async function simulated(seed: number): Promise<Times> {
  const driver = new Driver(4, seed);
  return measure(driver, async (line) => void driver.exec('node4', `chaos ${line}`));
}

function sideOf(cluster: ManagedCluster): Side {
  return {
    get nowSeconds() {
      return performance.now() / 1000;
    },
    exec: (node, command) => runIn(cluster, node, ['sh', '-c', command], WAIT_SECONDS),
    runSeconds: (seconds) => setTimeout(seconds * 1000),
  };
}

/** Prints a table: one real run, and the range of several simulated ones. */
export async function compareFaults(ground: Prepared): Promise<void> {
  const runs: Times[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) runs.push(await simulated(seed));
  const cluster = await makeCluster(ground, 'faults', 4);
  const real = await measure(sideOf(cluster), async (line) => void (await cluster.break(line)));
  await cluster.end();
  console.log(`${'seconds'.padEnd(46)}real  simulated`);
  for (const [at, [fault, seconds]] of real.entries()) {
    const others = runs.map((run) => run[at]![1]);
    const range = `${Math.min(...others).toFixed(1)} to ${Math.max(...others).toFixed(1)}`;
    console.log(`${fault.padEnd(44)}${seconds.toFixed(1).padStart(6)}  ${range}`);
  }
}
