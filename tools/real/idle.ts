/** `node tools/real/idle.ts`: measures the backend's CPU time for an idle swarm whose page is open. */
import { readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { childrenOf } from '../../src/backend/cluster/command.ts';
import { IDLE_AFTER_MS } from '../../src/backend/engine/idleness.ts';
import { parseCommandLine } from '../usage.ts';
import { Checks } from './checks.ts';
import { comeTo, typeAt } from './member.ts';
import { endBackend, startProgram, type OwnBackend } from './own-backend.ts';
import { TEST_STATE } from './test-cluster.ts';

const USAGE = `Usage:  node tools/real/idle.ts [CHECKOUT...]

Measure the CPU time that the backend and its helper processes use for an idle
three-node swarm whose page is open (requires root). Other checkouts are measured
at the same time, for comparison. Run "npm run package" in each checkout first.`;

/** Long enough for the polling that follows a command to end. */
const SETTLE_MS = IDLE_AFTER_MS + 10_000;
const SAMPLE_MS = 60_000;
const TICK_MS = 10;

const { positionals } = parseCommandLine(USAGE, { options: {}, allowPositionals: true });
const checkouts = [fileURLToPath(new URL('../..', import.meta.url)), ...positionals];
const checks = new Checks();
const backends: OwnBackend[] = [];
try {
  for (const [i, checkout] of checkouts.entries()) {
    const command = [process.execPath, join(checkout, 'src/bin/command.js'), 'real'];
    backends.push(await startProgram(command, {}, ['--state', join(TEST_STATE, `idle${i}`)]));
  }
  await Promise.all(backends.map(formSwarm));
  await setTimeout(SETTLE_MS);
  const sample = () => backends.map((backend) => cpuMsOf(backend.process.pid!));
  const before = sample();
  await setTimeout(SAMPLE_MS);
  for (const [i, after] of sample().entries()) {
    const percent = ((after - before[i]!) / SAMPLE_MS) * 100;
    console.log(`${percent.toFixed(2)}% of a core: ${checkouts[i]}`);
  }
} finally {
  await Promise.all(backends.map(endBackend));
}
checks.end();

async function formSwarm({ link }: OwnBackend): Promise<void> {
  const host = await comeTo(link, 3);
  const created = await typeAt(host, 'node1', 'docker swarm init --advertise-addr eth0');
  const joinCommand = /docker swarm join --token \S+ \S+/.exec(created)![0];
  await Promise.all(['node2', 'node3'].map((node) => typeAt(host, node, joinCommand)));
  await typeAt(host, 'node1', 'docker service create -q --name web -p 80:80 nginx');
  const state = await typeAt(host, 'node1', 'docker node ls; docker service ls');
  checks.check('three nodes run one task', /(Ready.*){3}1\/1/s.test(state), state);
}

/**
 * The CPU time of a process and its descendants, running or ended. Nodes have other PID
 * namespaces, and are left out.
 */
function cpuMsOf(pid: number): number {
  try {
    if (readlinkSync(`/proc/${pid}/ns/pid`) !== readlinkSync('/proc/self/ns/pid')) return 0;
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ');
    // The fields are utime, stime, cutime and cstime.
    const own = fields.slice(11, 15).map((ticks) => Number(ticks) * TICK_MS);
    return [...own, ...childrenOf(pid).map(cpuMsOf)].reduce((sum, ms) => sum + ms);
  } catch {
    // The process has just exited.
    return 0;
  }
}
