/**
 * `npm run test:fuzz -- contain`: feeds random input to every parser, on running nodes. An input may fail in
 * any way that the real program can, but it must not affect anything else or cause an internal simulator
 * error. The nodes run in a separate process, so a hang or running out of memory can be detected from
 * outside.
 */
import { fork } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formMachines, Machines } from './machines.ts';
import { BATCH, batchOf, giveBatch, type Batch, type Found } from './seeds.ts';

const CHILD = fileURLToPath(new URL('child.ts', import.meta.url));
/**
 * CPU time limits in seconds, after which a run counts as hung: one for a whole batch of inputs, and one for
 * each input when they are retried individually to find the one that hangs.
 */
const HANG_S = 90;
const SINGLE_HANG_S = 20;
const WATCH_MS = 2_000;
/** Fuzz inputs longer than this are truncated when printed. */
const SHOWN = 300;
const HEAP_MB = 3_000;
/** The stack size of the browser workers that run simulated nodes. Node.js defaults to twice as much. */
const STACK_KB = 500;
/** Number of attempts to shrink an input that hangs; each one is slow. */
const HANG_TRIES = 12;

/** A job for the child process, which responds with `Report` messages. */
export type Order =
  | {
      readonly kind: 'batches';
      readonly from: Position;
      readonly to: number;
      readonly batches: number;
    }
  | { readonly kind: 'texts'; readonly texts: readonly Batch[] };
export interface Position {
  readonly seed: number;
  readonly number: number;
}
export type Report =
  | { readonly kind: 'begins'; readonly at: Position }
  | { readonly kind: 'found'; readonly found: Found }
  | { readonly kind: 'done' };

/** Runs a job; called in the child process. */
export function carryOut(order: Order, tell: (told: Report) => void): void {
  const machines = new Machines(formMachines());
  const known = new Set<string>();
  const give = (batch: Batch) => {
    for (const found of giveBatch(machines, batch, known)) tell({ kind: 'found', found });
  };
  if (order.kind === 'texts') order.texts.forEach(give);
  else {
    for (let { seed, number } = order.from; seed <= order.to; seed++, number = 0) {
      for (; number < order.batches; number++) {
        tell({ kind: 'begins', at: { seed, number } });
        give(batchOf(seed, number));
      }
    }
  }
  tell({ kind: 'done' });
}

interface End {
  /** How far the child process had gotten, if it exited before finishing. */
  readonly at?: Position;
  readonly why?: string;
}

/**
 * CPU time used by a process, since wall time means little on a busy computer. Falls back to wall time
 * without /proc.
 */
function secondsOf(pid: number): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[11]) + Number(fields[12])) / 100;
  } catch {
    return performance.now() / 1000;
  }
}

/** Runs a job in a child process, and kills it if it works too long without reporting. */
function inChild(order: Order, hangS: number, onFound: (found: Found) => void): Promise<End> {
  const child = fork(CHILD, [], {
    execArgv: [`--max-old-space-size=${HEAP_MB}`, `--stack-size=${STACK_KB}`],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  const pid = child.pid!;
  let at: Position | undefined;
  let why: string | undefined;
  let done = false;
  let heard = secondsOf(pid);
  const watch = setInterval(() => {
    if (secondsOf(pid) - heard < hangS) return;
    why = 'timed out';
    child.kill('SIGKILL');
  }, WATCH_MS);
  child.on('message', (told: Report) => {
    heard = secondsOf(pid);
    if (told.kind === 'begins') {
      ({ at } = told);
      if (at.number === 0 && at.seed % 25 === 0) console.log(`starting seed ${at.seed}`);
    }
    if (told.kind === 'found') onFound(told.found);
    if (told.kind === 'done') done = true;
  });
  child.send(order);
  return new Promise((resolve) => {
    child.on('exit', (code, signal) => {
      clearInterval(watch);
      if (done) resolve({});
      else
        resolve({ ...(at ? { at } : {}), why: why ?? `the process exited with ${code ?? signal}` });
    });
  });
}

/**
 * Finds the input in a batch that crashes the fuzzed process, and minimizes that input as far as is
 * practical.
 */
async function culpritOf(batch: Batch, why: string): Promise<Found> {
  const ends = async (texts: readonly string[]) => {
    const order = { kind: 'texts', texts: [{ ...batch, texts }] } as const;
    return (await inChild(order, SINGLE_HANG_S, () => undefined)).why !== undefined;
  };
  let { texts } = batch;
  while (texts.length > 1) {
    const half = texts.slice(0, texts.length / 2);
    if (await ends(half)) texts = half;
    else texts = texts.slice(half.length);
  }
  let [text = ''] = texts;
  if (!(await ends([text]))) ({ texts } = batch);
  else {
    for (let tries = 0, size = text.length >> 1; tries < HANG_TRIES && size > 0; tries++) {
      const without = [text.slice(size), text.slice(0, -size)];
      const [first, second] = without as [string, string];
      if (first !== '' && (await ends([first]))) text = first;
      else if (second !== '' && (await ends([second]))) text = second;
      else size >>= 1;
      size = Math.min(size, text.length >> 1);
    }
    texts = [text];
  }
  return { seed: batch.seed, kind: batch.kind, texts, cause: `${batch.kind}: ${why}`, details: '' };
}

/**
 * The command that replays these inputs. Long inputs go in a file; short ones are quoted as one shell
 * argument.
 */
function replayOf({ seed, kind, texts }: Found): string {
  const json = JSON.stringify({ kind, texts }).replaceAll("'", '\\u0027');
  if (json.length <= SHOWN) return `npm run test:fuzz -- contain --texts '${json}'`;
  const file = join(tmpdir(), `drydock-${kind}-${seed}-${json.length}.json`);
  writeFileSync(file, json);
  return `npm run test:fuzz -- contain --texts ${file}`;
}

function shown(text: string): string {
  const json = JSON.stringify(text);
  return json.length <= SHOWN ? json : `${json.slice(0, SHOWN)}... (${text.length} characters)`;
}

export function report(found: Found, times: number): string {
  const { cause, seed, kind, texts, details } = found;
  const what = texts.length === 1 ? shown(texts[0]!) : `${texts.length} texts together`;
  const lines = details.split('\n').slice(0, 12).join('\n    ');
  return `FAILED seed ${seed}, ${kind}: ${cause} (${times} times)\n  ${what}\n    ${lines}\n  ${replayOf(found)}`;
}

/** Runs `count` inputs per seed and returns the exit code. */
export async function runContainSeeds(from: number, to: number, count: number): Promise<number> {
  const batches = Math.ceil(count / BATCH);
  const causes = new Map<string, { found: Found; times: number }>();
  const note = (found: Found) => {
    const known = causes.get(found.cause);
    if (known) known.times++;
    else {
      causes.set(found.cause, { found, times: 1 });
      console.log(report(found, 1));
    }
  };
  let place: Position = { seed: from, number: 0 };
  while (place.seed <= to) {
    const order = { kind: 'batches', from: place, to, batches } as const;
    const { at = place, why } = await inChild(order, HANG_S, note);
    if (why === undefined) break;
    note(await culpritOf(batchOf(at.seed, at.number), why));
    const isLast = at.number + 1 === batches;
    place = isLast ? { seed: at.seed + 1, number: 0 } : { ...at, number: at.number + 1 };
  }
  const total = (to - from + 1) * batches * BATCH;
  let failed = 0;
  for (const { times } of causes.values()) failed += times;
  if (failed > 0) console.log(`\n${causes.size} causes`);
  for (const [cause, { times }] of causes) console.log(`${String(times).padStart(6)} ${cause}`);
  console.log(`${total - failed} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}

/**
 * Runs batches of fuzz inputs in sequence, in a child process with a browser's stack size, and returns the
 * failures found.
 */
export async function foundIn(batches: readonly Batch[]): Promise<string[]> {
  const found: string[] = [];
  const order = { kind: 'texts', texts: batches } as const;
  const { why } = await inChild(order, HANG_S, (each) => found.push(report(each, 1)));
  return why === undefined ? found : [...found, why];
}

/** Replays the inputs from a report, or from a file that it names. */
export async function runContainTexts(given: string): Promise<number> {
  const json = given.startsWith('{') ? given : readFileSync(given, 'utf8');
  let failed = 0;
  const note = (found: Found) => {
    failed++;
    console.log(report(found, 1));
  };
  const texts = JSON.parse(json) as Pick<Batch, 'kind' | 'texts'>;
  const batch = { seed: 0, number: 0, ...texts };
  const { why } = await inChild({ kind: 'texts', texts: [batch] }, HANG_S, note);
  if (why !== undefined) {
    failed++;
    console.log(`FAILED: ${why}`);
  }
  console.log(`${failed > 0 ? 0 : 1} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}
