/**
 * stress: workers that use processors and memory, for lessons about limits. Models stress 1.0.4 `stress.c`.
 * Knowingly different: no load on disks; the lines of `--verbose` are left out.
 */
import { SECOND_US, wordTable } from '../../../lib/base/index.ts';
import {
  signalNumber,
  SysError,
  sys,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { optionsOf, refuse } from '../../builders/stand-in.ts';

interface Hog {
  readonly bytes: number;
  /** It sleeps once it has its memory. */
  readonly hangs: boolean;
}

const SLICE_US = 50_000;
const OWN_BYTES = 256 << 10;
const MOST_WORKERS = 256;
const SIZES: Readonly<Record<string, number>> = wordTable({
  b: 1,
  k: 1024,
  m: 1 << 20,
  g: 1 << 30,
});
const TIMES: Readonly<Record<string, number>> = wordTable({ s: 1, m: 60, h: 3600, d: 86_400 });

function amount(text: string, units: Readonly<Record<string, number>>): number {
  const [, number, unit = ''] = /^(\d+)([a-z]?)/i.exec(text) ?? [];
  return Number(number) * (unit === '' ? 1 : (units[unit.toLowerCase()] ?? NaN));
}

function* work(hog: Hog, isResumed: boolean): Sys<never> {
  if (!isResumed) yield* sys.memory(hog.bytes, 0);
  for (let first = isResumed; ; first = false) {
    if (!first) yield* sys.checkpoint(hog);
    yield* sys.work(SLICE_US, OWN_BYTES + hog.bytes);
    if (hog.hangs) yield* sys.sleep(3600 * SECOND_US);
  }
}

export function* stress(start: ProcessStart): Sys<number> {
  const hog = (start.resume ?? start.image) as Hog | undefined;
  if (hog) return yield* work(hog, start.resume !== undefined);
  const { values, flags } = optionsOf(
    start.argv.slice(1),
    /^(-[cimdt]|--(cpu|io|vm|hdd|timeout|backoff|vm-bytes|vm-stride|vm-hang|hdd-bytes))$/,
  );
  const value = (short: string, long: string) => values.get(short) ?? values.get(long) ?? '0';
  if (value('-i', '--io') !== '0' || value('-d', '--hdd') !== '0')
    return yield* refuse('stress', 'load on disks');
  const cpu = Number(value('-c', '--cpu'));
  const vm = Number(value('-m', '--vm'));
  const bytes = amount(values.get('--vm-bytes') ?? '256M', SIZES);
  const seconds = amount(value('-t', '--timeout'), TIMES);
  if (!(cpu >= 0 && vm >= 0 && cpu + vm > 0 && bytes > 0 && seconds >= 0)) {
    yield* sys.write(1, 'Usage: stress [OPTION [ARG]] ...\n');
    return start.argv.length > 1 && !flags.includes('--help') ? 1 : 0;
  }
  if (cpu + vm > MOST_WORKERS) return yield* refuse('stress', `more than ${MOST_WORKERS} workers`);
  const hogs: Hog[] = [
    ...Array.from({ length: cpu }, () => ({ bytes: 0, hangs: false })),
    ...Array.from({ length: vm }, () => ({ bytes, hangs: values.has('--vm-hang') })),
  ];
  const pid = yield* sys.getpid();
  const isQuiet = flags.includes('-q') || flags.includes('--quiet');
  const info = (text: string) => sys.write(1, isQuiet ? '' : `stress: info: [${pid}] ${text}\n`);
  yield* info(`dispatching hogs: ${cpu} cpu, 0 io, ${vm} vm, 0 hdd`);
  const beganUs = (yield* sys.clock()).monotonicUs;
  const killed = yield* runWorkers(start, hogs, seconds);
  const took = Math.floor(((yield* sys.clock()).monotonicUs - beganUs) / SECOND_US);
  if (killed === undefined) yield* info(`successful run completed in ${took}s`);
  else
    yield* sys.write(
      2,
      `stress: FAIL: [${pid}] (415) <-- ${killed}\n` +
        `stress: WARN: [${pid}] (417) now reaping child worker processes\n` +
        `stress: FAIL: [${pid}] (451) failed run completed in ${took}s\n`,
    );
  return killed === undefined ? 0 : 1;
}

/** Until the time is over, or a worker is killed: then it answers which, and how. */
function* runWorkers(
  { argv, env }: ProcessStart,
  hogs: readonly Hog[],
  seconds: number,
): Sys<string | undefined> {
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const workers: number[] = [];
  for (const image of hogs)
    workers.push(yield* sys.spawn({ program: 'stress', image, argv, env, fds }));
  yield* sys.sigaction('ALRM', 'catch');
  yield* sys.alarm(seconds * SECOND_US);
  const ended = yield* sys.attempt(sys.waitpid(-1), 'EINTR');
  for (const worker of workers) yield* sys.attempt(sys.kill(worker, 'KILL'));
  if (ended instanceof SysError) return undefined;
  return `worker ${ended.pid} got signal ${signalNumber(ended.termSignal ?? 'KILL')}`;
}
