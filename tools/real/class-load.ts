/**
 * `npm run real:load -- --students N`: N students ask the server's session manager for a cluster at once. Each one
 * who is admitted types two labs' commands, without a browser, and then leaves. Given a bare number instead of
 * `--students N`, each cluster just forms a swarm (tools/real/load.ts).
 */
import { cpus, loadavg, totalmem } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { verifyLab, type LabCluster } from '../../src/labs/writing.ts';
import { Checks } from './checks.ts';
import { TEST_STATE, shell, withGround } from './test-cluster.ts';
import { realMachines } from '../../src/bin/compare/real-machines.ts';
import type { Prepared } from '../../src/backend/cluster/prepare.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { HostDriver } from '../../src/backend/cluster/host-driver.ts';
import { readOptions } from '../../src/backend/options.ts';
import { Audit } from '../../src/backend/server/audit.ts';
import { readCpu } from '../../src/backend/server/cpu-pressure.ts';
import { PageLink, type PageSession } from '../../src/backend/server/page-link.ts';
import { Roster } from '../../src/backend/server/roster.ts';
import { Sessions } from '../../src/backend/server/sessions.ts';
import { ownLab } from '../../src/testing/own-labs.ts';
import { parseCommandLine } from '../usage.ts';

const USAGE = `Usage:  npm run real:load -- --students N [--minutes N]
        npm run real:load -- [CLUSTERS]

Measure time, memory and disk use for many real clusters. With --students, N students
arrive at once. Each waits to be admitted, runs two Swarm labs and leaves. After
--minutes, nobody new is admitted, and running labs finish. Without --students,
CLUSTERS clusters (default 10) each form a swarm and run one service.`;

type Outcome = 'finished' | 'waiting' | 'failed';

const LOOK_MS = 2000;
/**
 * The lab's timeouts assume a dedicated CPU, and are extended when there are more students per CPU than
 * this.
 */
const STUDENTS_PER_CPU = 2;
/** Students in the queue slow nobody down, so the timeouts grow only by this factor. */
const MAX_SLOWNESS = 4;
const MIN_CLUSTERS_PER_CORE = 4;
const DAY_MINUTES = 1440;
/** A task's error says only "No such image", so the reason for a failed pull comes from the engine's log. */
const ENGINE_ERRORS =
  "grep -E 'pulling image failed|fatal task error' /var/log/dockerd.log | tail -n 4";

const { values } = parseCommandLine(USAGE, {
  // `--pupils` is the released name.
  options: {
    students: { type: 'string' },
    pupils: { type: 'string' },
    minutes: { type: 'string' },
  },
  allowPositionals: true,
});
const given = values.students ?? values.pupils;
const students = Number(given);
const minutes = Number(values.minutes ?? DAY_MINUTES);
const { cores } = readCpu();
const slowness = Math.min(MAX_SLOWNESS, Math.max(2, students / cores / STUDENTS_PER_CPU));
const first = ownLab('01-swarm');
const lab = { ...first, steps: [...first.steps, ...ownLab('01-swarm-at-work').steps] };
const checks = new Checks();
if (given === undefined) await import('./load.ts');
else if (!(minutes > 0 && minutes <= DAY_MINUTES))
  checks.check(`--minutes must be above 0 and at most ${DAY_MINUTES}`, false, values.minutes);
else if (Number.isInteger(students) && students > 0 && students <= 1000) await withGround(teach);
else checks.check('--students must be a number from 1 to 1000', false, given);
checks.end();

async function teach(ground: Prepared): Promise<void> {
  const { seed } = ground;
  const options = readOptions(['--state', TEST_STATE, '--sessions', String(students)]);
  const audit = new Audit(join(TEST_STATE, 'audit.log'));
  const sessions = new Sessions(options, new HostDriver(ground, seed), seed, audit, new Roster());
  console.log(`${cores} x ${cpus()[0]?.model}, ${inGib(totalmem())}, load ${loadavg()[0]} before`);
  console.log(`The labs' timeouts are multiplied by ${slowness}.`);
  const reportPeaks = watchPeaks(ground, sessions);
  const timeUp = new Promise<undefined>((resolve) => setTimeout(resolve, minutes * 60_000));
  const outcomes = await Promise.all(
    Array.from({ length: students }, (_, i) => attend(sessions, `student${i + 1}`, timeUp)),
  );
  const most = reportPeaks();
  const count = (outcome: Outcome) => outcomes.filter((each) => each === outcome).length;
  console.log(
    `At most ${most} clusters at a time: ${count('finished')} finished, ` +
      `${count('waiting')} still waiting, ${count('failed')} failed`,
  );
  const least = Math.min(students, cores * MIN_CLUSTERS_PER_CORE);
  checks.check(`at least ${least} clusters ran at a time`, most >= least, String(most));
}

/** Returns a function that prints the peaks, and returns the most clusters that were ready at a time. */
function watchPeaks({ groups }: Prepared, sessions: Sessions): () => number {
  const most = { clusters: 0, bytes: 0, disk: 0, load: 0 };
  const pauses = monitorEventLoopDelay();
  pauses.enable();
  const timer = setInterval(() => {
    const ready = [...sessions.open.values()].flatMap(({ made }) => made ?? []);
    const disk = ready.reduce((sum, { diskBytes }) => sum + diskBytes, 0);
    most.clusters = Math.max(most.clusters, ready.length);
    most.disk = Math.max(most.disk, disk);
    most.bytes = Math.max(most.bytes, groups.memoryBytes('.'));
    most.load = Math.max(most.load, loadavg()[0]!);
  }, LOOK_MS);
  return () => {
    clearInterval(timer);
    const own = process.resourceUsage().maxRSS * 1024;
    console.log(
      `  peak memory, including page cache: ${inGib(most.bytes)}, plus ${inGib(own)} for the backend`,
    );
    console.log(`  peak disk: ${inGib(most.disk)}; peak load: ${most.load}`);
    console.log(`  the backend's longest pause: ${(pauses.max / 1e9).toFixed(1)} s`);
    return most.clusters;
  };
}

async function attend(
  sessions: Sessions,
  name: string,
  timeUp: Promise<undefined>,
): Promise<Outcome> {
  const began = performance.now();
  const log = (what: string) => {
    const seconds = Math.round((performance.now() - began) / 1000);
    const state = `${sessions.open.size} running, ${sessions.waiting} waiting`;
    console.log(
      `${seconds} s: ${name} ${what} (${state}, pressure ${readCpu().pressure.toFixed(2)})`,
    );
  };
  const ignore = () => undefined;
  const session = sessions.of(name, { from: '', notice: ignore, ended: ignore }, 'student');
  const ready = session.cluster(lab.nodes);
  // The backend polls and serializes as it does for an open page.
  const page = new PageLink({ send: ignore, close: ignore }, { ...session, cluster: () => ready });
  const args = [{ scenario: { nodes: lab.nodes } }];
  page.receive(JSON.stringify({ call: 1, name: 'start', args }));
  let failures: string[];
  try {
    await Promise.race([ready, timeUp]);
    if (!sessions.open.has(name)) return 'waiting';
    const cluster = await sessions.open.get(name)!.cluster;
    log('starts the labs');
    failures = await play(cluster, session);
  } catch (error) {
    failures = [String(error)];
  } finally {
    page.close();
    session.leave();
  }
  checks.check(
    `${name}: all ${lab.steps.length} steps`,
    failures.length === 0,
    failures.join('\n'),
  );
  await sessions.end(name, 'The student left');
  log('has left');
  return failures.length === 0 ? 'finished' : 'failed';
}

/** Returns the failures. */
async function play(cluster: ManagedCluster, session: PageSession): Promise<string[]> {
  const machines = realMachines(cluster, slowness);
  const send = machines.type.bind(machines);
  // Admission tells working clusters from quiet ones by their input.
  const type: LabCluster['type'] = (terminal, data) => {
    session.touch(`type ${data}`);
    return send(terminal, data);
  };
  const found: string[] = [];
  for await (const { title, failures } of verifyLab(lab, Object.assign(machines, { type }))) {
    found.push(...failures.map(({ text, shown }) => `${title}: ${text}\n${shown}`));
  }
  if (found.length > 0) {
    const logs = cluster.nodes.map((node) =>
      shell(cluster, node.name, ENGINE_ERRORS).catch(String),
    );
    found.push(...(await Promise.all(logs)).filter(Boolean));
  }
  return found;
}

function inGib(bytes: number): string {
  return `${(bytes / 2 ** 30).toFixed(1)} GiB`;
}
