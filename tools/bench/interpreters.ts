/**
 * Benchmark of our interpreters against real ones: JavaScript against quickjs-ng, a small C engine compiled
 * for the web, and Python against CPython. Six small workloads run on each in turn, measured in CPU time.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { node } from '../../src/guests/javascript/index.ts';
import { python } from '../../src/guests/python/index.ts';
import type { Program } from '../../src/linux/kernel/index.ts';
import { Bench, Recorder } from '../../src/linux/kernel/harness.ts';
import { effort, median, type Measurement, type Row } from './row.ts';

const ROUNDS = effort(5);
const textOf = (name: string) =>
  readFileSync(new URL(`interpreters/${name}`, import.meta.url), 'utf8');
const LOADS = textOf('loads.js');
const PYTHON_LOADS = textOf('loads.py');

const FOLDER =
  process.env['DRYDOCK_INTERPRETERS'] ?? join(homedir(), '.cache', 'drydock-interpreters');
const CORE = 'quickjs-emscripten-core';
const ENGINE = '@jitl/quickjs-ng-wasmfile-release-asyncify';
const STACK_MB = 64;

/**
 * A timing mark: "+NAME" before a workload or "=NAME ANSWER" after it, with the CPU time so far in
 * milliseconds.
 */
type Mark = readonly [text: string, ms: number];

class Listener extends Recorder {
  readonly marks: Mark[] = [];

  override onOutput(tag: string, data: Uint8Array): void {
    const { user, system } = process.cpuUsage();
    const text = new TextDecoder().decode(data).trim();
    if (tag !== 'stdout') throw new Error(text);
    this.marks.push([text, (user + system) / 1000]);
  }
}

function runOurs(name: string, program: Program, text: string): readonly Mark[] {
  const bench = new Bench({ [name]: program });
  bench.put('/loads', text);
  const { kernel } = bench;
  const listener = new Listener();
  const outputs = ['stdout', 'stderr'].map((tag) => kernel.openOutput(listener, tag));
  bench.start(name, ['/loads'], { stdio: [kernel.nullFile(), outputs[0]!, outputs[1]!] });
  bench.run();
  return listener.marks;
}

function startQuickJs(): Worker {
  return new Worker(new URL('interpreters/quickjs.mjs', import.meta.url), {
    workerData: { folder: FOLDER, core: CORE, engine: ENGINE },
    resourceLimits: { stackSizeMb: STACK_MB },
  });
}

async function runQuickJs(worker: Worker): Promise<readonly Mark[]> {
  const answer = new Promise<readonly Mark[]>((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
  });
  worker.postMessage(LOADS);
  return await answer;
}

/**
 * Runs the workloads on CPython. Returns the name of each checkpoint that they pass, with the CPU time in
 * milliseconds that CPython had used by then. Returns undefined if `python3` isn't installed.
 */
function runCPython(): readonly Mark[] | undefined {
  const head = `import time
def at(mark):
    print(time.process_time() * 1000, mark)
`;
  const { status, stdout } = spawnSync('python3', ['-c', head + PYTHON_LOADS], {
    encoding: 'utf8',
  });
  if (status !== 0) return undefined;
  return stdout
    .trim()
    .split('\n')
    .map((line): Mark => {
      const [, ms, text] = /^(\S+) (.*)$/.exec(line)!;
      return [text!, Number(ms)];
    });
}

/** The milliseconds that each workload took, keyed by "NAME ANSWER". */
function timesOf(marks: readonly Mark[]): ReadonlyMap<string, number> {
  const ends = marks.filter(([text]) => text.startsWith('='));
  return new Map(
    ends.map((mark) => [mark[0].slice(1), mark[1] - marks[marks.indexOf(mark) - 1]![1]]),
  );
}

/**
 * A workload's median time over several benchmark rounds. Throws if the workload's result differs between
 * rounds.
 */
function middle(rounds: readonly ReadonlyMap<string, number>[], load: string): number {
  return median(
    rounds.map((times) => {
      const time = times.get(load);
      if (time === undefined)
        throw new Error(`the interpreters gave different results for "${load}"`);
      return time;
    }),
  );
}

interface Pair {
  readonly language: string;
  readonly other: string;
  readonly aim: string;
  readonly runOurs: () => readonly Mark[];
  readonly runTheirs: () => Promise<readonly Mark[] | undefined>;
  /** The reason that the reference interpreter is unavailable. */
  readonly missing: string;
}

/** Benchmarks our interpreter against the reference one, alternating between them. */
async function compare(pair: Pair): Promise<readonly Row[]> {
  const { language, other, aim } = pair;
  const ours: ReadonlyMap<string, number>[] = [];
  const theirs: ReadonlyMap<string, number>[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    ours.push(timesOf(pair.runOurs()));
    const marks = await pair.runTheirs();
    if (marks) theirs.push(timesOf(marks));
  }
  const rows = [...ours[0]!.keys()].map((load): Row => {
    const what = `${language}, ${load.split(' ')[0]!}`;
    const own = middle(ours, load);
    if (theirs.length === 0) return { what, value: `${own.toFixed(0)} ms`, aim: '' };
    const real = middle(theirs, load);
    const both = `${own.toFixed(0)} and ${real.toFixed(0)} ms`;
    return { what, value: `${(own / real).toFixed(2)} times ${other} (${both})`, aim };
  });
  if (theirs.length > 0) return rows;
  return [...rows, { what: `${language}, ${other}`, value: pair.missing, aim: '' }];
}

export const measureInterpreters: Measurement = async () => {
  const isThere = existsSync(join(FOLDER, 'node_modules', ENGINE));
  const quickJs = isThere ? startQuickJs() : undefined;
  const javascript = await compare({
    language: 'JavaScript',
    other: 'quickjs-ng',
    aim: 'at most 2',
    runOurs: () => runOurs('node', node, `const at = (mark) => console.log(mark);\n${LOADS}`),
    runTheirs: async () => (quickJs ? await runQuickJs(quickJs) : undefined),
    missing: `not installed: npm install --prefix ${FOLDER} ${CORE} ${ENGINE}`,
  });
  await quickJs?.terminate();
  const head = 'def at(mark):\n    print(mark, flush=True)\n';
  const learners = await compare({
    language: 'Python',
    other: 'CPython',
    aim: 'at most 8',
    runOurs: () => runOurs('python', python, head + PYTHON_LOADS),
    runTheirs: async () => await Promise.resolve(runCPython()),
    missing: 'python3 is not installed',
  });
  return [...javascript, ...learners];
};
