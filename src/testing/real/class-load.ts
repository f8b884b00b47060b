/**
 * `npm run real:load -- --students N`: runs N three-node clusters at once and types the first lab's commands in
 * each, without browsers. Reports times, memory and disk usage. Given a bare number instead of `--students N`,
 * each cluster just forms a swarm (testing/real/load.ts).
 */
import { cpus, loadavg, totalmem } from 'node:os';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { verifyLab } from '../../labs/writing';
import { Checks } from './checks';
import { makeCluster, shell, withGround } from './test-cluster';
import { realMachines } from '../../bin/compare/real-machines';
import type { Prepared } from '../../backend/cluster/prepare';
import type { ManagedCluster } from '../../backend/cluster/cluster';
import { ownLab } from '../own-labs';
import { parseCommandLine } from '../usage';

const USAGE = `Usage:  npm run real:load -- --students N
        npm run real:load -- [CLUSTERS]

Measure time, memory and disk use for many real clusters at once. With --students,
N clusters run the first lab. Otherwise, CLUSTERS clusters (default 10) each
form a swarm and run one service.`;

const LOOK_MS = 2000;
/**
 * The lab's timeouts assume a dedicated CPU, and are extended when there are more students per CPU than
 * this.
 */
const STUDENTS_PER_CPU = 2;
/** A task's error says only "No such image", so the reason for a failed pull comes from the engine's log. */
const ENGINE_ERRORS =
  "grep -E 'pulling image failed|fatal task error' /var/log/dockerd.log | tail -n 4";

const { values } = parseCommandLine(USAGE, {
  // `--pupils` is the released name.
  options: { students: { type: 'string' }, pupils: { type: 'string' } },
  allowPositionals: true,
});
const given = values.students ?? values.pupils;
const students = Number(given);
const first = ownLab('01-swarm');
const lab = { ...first, steps: [...first.steps, ...ownLab('01-swarm-at-work').steps] };
const checks = new Checks();
if (given === undefined) await import('./load');
else if (Number.isInteger(students) && students > 0 && students <= 1000) await withGround(teach);
else checks.check('--students must be a number from 1 to 1000', false, given);
checks.end();

async function teach(ground: Prepared): Promise<void> {
  const most = { bytes: 0, load: 0 };
  const pauses = monitorEventLoopDelay();
  pauses.enable();
  const timer = setInterval(() => {
    most.bytes = Math.max(most.bytes, ground.groups.memoryBytes('.'));
    most.load = Math.max(most.load, loadavg()[0]!);
  }, LOOK_MS);
  console.log(
    `${cpus().length} x ${cpus()[0]?.model}, ${inGib(totalmem())}, load ${loadavg()[0]} before`,
  );
  const names = Array.from({ length: students }, (_, i) => `student${i + 1}`);
  const clusters = await timed('clusters started', names, (name) =>
    makeCluster(ground, name, lab.nodes),
  );
  console.log(`  memory, including page cache: ${inGib(ground.groups.memoryBytes('.'))}`);
  await timed('labs finished', clusters, (cluster, i) => play(cluster, names[i]!));
  clearInterval(timer);
  const disk = clusters.reduce((sum, { diskBytes }) => sum + diskBytes, 0);
  const own = process.resourceUsage().maxRSS * 1024;
  console.log(
    `  peak memory, including page cache: ${inGib(most.bytes)}, plus ${inGib(own)} for the backend`,
  );
  console.log(`  disk: ${inGib(disk)}; peak load: ${most.load}`);
  console.log(`  the backend's longest pause: ${(pauses.max / 1e9).toFixed(1)} s`);
  await timed('clusters deleted', clusters, (cluster) => cluster.end());
}

async function play(cluster: ManagedCluster, name: string): Promise<void> {
  const slowness = Math.max(2, students / cpus().length / STUDENTS_PER_CPU);
  const found: string[] = [];
  for await (const { title, failures } of verifyLab(lab, realMachines(cluster, slowness))) {
    found.push(...failures.map(({ text, shown }) => `${title}: ${text}\n${shown}`));
  }
  if (found.length > 0) {
    const logs = cluster.nodes.map((node) =>
      shell(cluster, node.name, ENGINE_ERRORS).catch(String),
    );
    found.push(...(await Promise.all(logs)).filter(Boolean));
  }
  checks.check(`${name}: all ${lab.steps.length} steps`, found.length === 0, found.join('\n'));
}

/**
 * Runs `work` on all items concurrently, and prints how long it took for the first, half and all of them to
 * finish.
 */
async function timed<T, R>(
  what: string,
  all: readonly T[],
  work: (one: T, i: number) => Promise<R>,
) {
  const began = performance.now();
  const seconds: number[] = [];
  const results = await Promise.all(
    all.map((one, i) =>
      work(one, i).finally(() => seconds.push(Math.round((performance.now() - began) / 1000))),
    ),
  );
  const [first, half, last] = [seconds[0], seconds[seconds.length >> 1], seconds.at(-1)];
  console.log(
    `${all.length} ${what}: the first after ${first} s, half after ${half} s, all after ${last} s`,
  );
  return results;
}

function inGib(bytes: number): string {
  return `${(bytes / 2 ** 30).toFixed(1)} GiB`;
}
