/**
 * Benchmark of the classroom features: grading 30 submissions, and a live class of 200 students whose server is
 * killed halfway through.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { WebSocket } from 'ws';
import { ClassStore } from '../../src/bin/class/store.ts';
import { ownLabFolder } from '../../src/testing/own-labs.ts';
import { findLabs } from '../../src/bin/labs/find.ts';
import {
  NO_CELL,
  SteadySocket,
  STUDENT_PATH,
  StudentLink,
  TEACHER_PATH,
  writeAssignment,
} from '../../src/labs/class/index.ts';
import type { Assignment, OpenSocket, ToTeacher } from '../../src/labs/class/index.ts';
import { assignmentOf } from '../../src/testing/class/scripted-student.ts';
import { measureGradebook } from './gradebook.ts';
import { effort, IS_QUICK, type Measurement, type Row } from './row.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** The command of the checkout in the working directory. */
const DRYDOCK = 'src/bin/drydock.ts';
/**
 * The labs of the graded assignment: volumes, image builds, and a new swarm. A student spends 15 minutes on
 * each.
 */
const LABS = ['04-volumes', '02-images', '01-swarm'];
/**
 * An assignment that is slower to grade. Its last lab sends traffic for about seven minutes, and grading replays
 * every request.
 */
const WITH_TRAFFIC = ['04-volumes', '01-swarm', '01-swarm-at-work'];
const MINUTES = 15;
const SUBMISSIONS = effort(30);

/** Writes an assignment of these labs to a temporary folder, and measures with it. */
async function withAssignment<T>(
  ids: readonly string[],
  measure: (assignment: Assignment, file: string, folder: string) => Promise<T>,
  checkout = ROOT,
): Promise<T> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-bench-'));
  const labs = ids
    .slice(0, effort(3))
    // The baseline's folders are named after the IDs.
    .map((id) => (checkout === ROOT ? ownLabFolder(id) : join(checkout, 'src/labs/content', id)))
    .map((path) => findLabs(path)[0]!);
  const assignment = assignmentOf(labs.map(({ beside }) => [...beside]));
  const file = join(folder.path, 'assignment.json');
  writeFileSync(file, writeAssignment(assignment));
  return await measure(assignment, file, folder.path);
}

export const CLASS_PARTS: Readonly<Record<string, Measurement>> = {
  grading: async () => [{ ...(await withAssignment(LABS, measureGrading)), figure: 'grading' }],
  gradebook: () =>
    withAssignment(LABS, (assignment, _, folder) => measureGradebook(assignment, folder)),
  live: () => withAssignment(LABS, measureLive),
  // A quick run has only the first lab, which sends no traffic.
  traffic: () => (IS_QUICK ? [] : measureTraffic()),
};

/** Both releases get the baseline's labs, and replay runs that were made on their own simulator. */
function measureTraffic(): Promise<Row[]> {
  const dist = process.env['DRYDOCK_BASELINE'];
  const baseline = dist && resolve(dist, '..');
  const measure = async (_: Assignment, file: string, folder: string) => {
    const seconds = gradingSeconds(ROOT, file, folder);
    const before = baseline && gradingSeconds(baseline, file, folder);
    const ratio = before
      ? `${(seconds / before).toFixed(2)}× of ${before} s`
      : 'set DRYDOCK_BASELINE to the dist in a checkout of 7d17cb3f';
    return [
      {
        what: `grading ${SUBMISSIONS} submissions with steady traffic`,
        value: `${seconds} s`,
        aim: 'under 120 s',
      },
      { what: 'the same, compared with 7d17cb3f', value: ratio, aim: 'at most 0.67×' },
    ];
  };
  return withAssignment(WITH_TRAFFIC, measure, baseline);
}

async function measureGrading({ labs }: Assignment, file: string, folder: string): Promise<Row> {
  return {
    what: `grading ${SUBMISSIONS} submissions of ${labs.length * MINUTES} minutes, on ${availableParallelism()} cores`,
    value: `${gradingSeconds(ROOT, file, folder)} s`,
    aim: 'under 120 s',
  };
}

function gradingSeconds(cwd: string, file: string, folder: string): number {
  // The baseline's source needs the loader that its checkout installs.
  const loader = cwd === ROOT ? [] : ['--import', 'tsx'];
  const node = (...args: string[]) =>
    execFileSync(process.execPath, [...loader, ...args], {
      cwd,
      stdio: ['ignore', 'pipe', 'inherit'],
      encoding: 'utf8',
    });
  const inputs = fileURLToPath(new URL('./grading-inputs.ts', import.meta.url));
  node(inputs, folder, String(SUBMISSIONS), String(MINUTES));
  const start = performance.now();
  const output = node(DRYDOCK, 'grade', file, join(folder, 'inbox'));
  if (output.match(/^student-\d+ +(\d+)\/\1 /gm)?.length !== SUBMISSIONS) throw new Error(output);
  return Math.round((performance.now() - start) / 1000);
}

async function startServer(file: string, state: string, port: string) {
  // Sample the memory, because on Linux a child's `maxRSS` starts at its parent's size.
  const report =
    'data:text/javascript,setInterval(()=>process.send(process.memoryUsage.rss()/1024),200)';
  const args = ['class', file, '--host', '127.0.0.1', '--port', port, '--state', state];
  const child = spawn(process.execPath, ['--import', report, DRYDOCK, ...args], {
    cwd: ROOT,
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  const [printed] = (await Promise.race([once(child.stdout!, 'data'), once(child, 'exit')])) as [
    unknown,
  ];
  const [, own] = /:(\d+)\/join/.exec(String(printed)) ?? [];
  if (own === undefined) throw new Error('the class server didn’t start');
  const server = { port: own, peakKb: 0, kill: () => (child.kill('SIGKILL'), once(child, 'exit')) };
  child.on('message', (kb: number) => (server.peakKb = Math.max(server.peakKb, kb)));
  return server;
}

/**
 * Connects a teacher and `count` students to the class server. Students send numbered status updates; `shown`
 * holds the number of the latest update that the teacher has received from each.
 */
function connectClass(port: string, state: string, count: number) {
  const { code, secret } = new ClassStore(state).state;
  const socket = (path: string) =>
    (() => new WebSocket(`ws://127.0.0.1:${port}${path}`)) as unknown as OpenSocket;
  const nothing = () => undefined;
  const shown = new Map<string, number | undefined>();
  const teacher = new SteadySocket<ToTeacher, never>(socket(`${TEACHER_PATH}?${secret}`), {
    opened: nothing,
    closed: nothing,
    received(message) {
      const students =
        message.type === 'class' ? message.students : 'student' in message ? [message.student] : [];
      for (const { name, status } of students) shown.set(name, status?.cells[0]?.seconds);
    },
  });
  /** For each student, the number of the last status update that the server confirmed as saved. */
  const confirmed = new Map<string, number>();
  const links = Array.from({ length: count }, (_, i) => {
    const name = `student-${i}`;
    return new StudentLink(
      socket(STUDENT_PATH),
      { type: 'join', code, name },
      {
        closed: nothing,
        received: (message) => message.type === 'saved' && confirmed.set(name, message.number),
      },
    );
  });
  return { teacher, links, shown, confirmed };
}

async function measureLive(assignment: Assignment, file: string, folder: string): Promise<Row[]> {
  const state = join(folder, 'state');
  const count = effort(200, 5);
  const rounds = effort(30, 4);
  const servers = [await startServer(file, state, '0')];
  const { teacher, links, shown, confirmed } = connectClass(servers[0]!.port, state, count);
  const error = { command: 'x'.repeat(80), message: 'x'.repeat(120), at: 0 };
  const steps = assignment.labs.flatMap(({ counted }) => counted);
  const onDisk = () =>
    new Map(
      new ClassStore(state).state.students.map(({ name, status }) => [
        name,
        status?.cells[0]?.seconds ?? 0,
      ]),
    );
  let lost = 0;
  try {
    for (let round = 1; round <= rounds; round++) {
      const cells = steps.map(() => ({ ...NO_CELL, seconds: round, error }));
      for (const link of links)
        link.report({ assignment: assignment.id, cells, hasHandUp: false, nodes: [] });
      await sleep(round === rounds / 2 ? 150 : 1000);
      if (round !== rounds / 2) continue;
      await servers[0]!.kill();
      const kept = onDisk();
      lost += [...confirmed].filter(([name, number]) => !(kept.get(name)! >= number)).length;
      void startServer(file, state, servers[0]!.port).then((server) => servers.push(server));
    }
    const behind = () => count - [...shown.values()].filter((seconds) => seconds === rounds).length;
    for (let waited = 0; behind() > 0 && waited < 60; waited++) await sleep(1000);
    lost += behind() + [...onDisk().values()].filter((seconds) => seconds !== rounds).length;
    if (IS_QUICK && lost > 0) throw new Error(`${lost} updates were lost`);
  } finally {
    for (const link of [...links, teacher]) link.close();
    await servers[1]?.kill();
  }
  const peak = Math.max(...servers.map(({ peakKb }) => peakKb)) / 1000;
  return [
    {
      what: `updates lost with ${count} students and a kill -9`,
      value: `${lost} of ${count * rounds}`,
      aim: '0',
    },
    {
      what: 'peak memory of the class server',
      value: `${Math.round(peak)} MB`,
      aim: 'under 300 MB',
    },
  ];
}
