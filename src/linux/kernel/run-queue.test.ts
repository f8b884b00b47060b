/** CPU sharing between cgroups, and the surcharge for busy loops. */
import { expect, test } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { withSurcharge } from './busy-loops.ts';
import { Cgroup, type CgroupLimits } from './cgroup.ts';
import { divideCpus } from './cpu-shares.ts';
import { Bench } from './harness.ts';
import type { Process } from './process.ts';
import * as sys from './sys.ts';
import type { ProcessStart, Sys, Syscall } from './syscalls.ts';

function* hog({ argv }: ProcessStart): Sys<number> {
  for (;;) yield* sys.work(Number(argv[1]), 0, 0, Number(argv[2] ?? 1));
}

function* spin(): Sys<number> {
  while ((yield* sys.cpuClock()).cpuUs < 50_000);
  return 0;
}

type Group = readonly [path: string, processes: number, limits?: CgroupLimits];

function start(bench: Bench, [path, processes, limits = {}]: Group, sliceUs: number) {
  const cgroup = bench.kernel.rootCgroup.descendant(path.split('/'));
  cgroup.limits = limits;
  for (let i = 0; i < processes; i++) bench.start('hog', [`${sliceUs}`], { cgroup });
  return cgroup;
}

const PINNED = { cpuSet: '0' };
const HALF = { cpuQuotaUs: 50_000 };

test.each<[string, number[], ...Group[]]>([
  ['equal weights', [1, 1], ['a', 2], ['b', 8]],
  ['unequal weights', [1.6, 0.4], ['a', 2], ['b', 2, { cpuShares: 256 }]],
  ['a weight that one process cannot use', [1, 1], ['a', 1], ['b', 2, { cpuShares: 2 }]],
  ['one cpuset', [0.8, 0.2], ['a', 1, PINNED], ['b', 1, { ...PINNED, cpuShares: 256 }]],
  ['overlapping cpusets', [0.5, 0.5, 1], ['a', 1, PINNED], ['b', 3, PINNED], ['c', 2]],
  ['a quota', [0.5, 1.5], ['a', 4, HALF], ['b', 2]],
  ['nested cgroups', [0.5, 0.5, 1], ['a/x', 1], ['a/y', 3], ['b', 2]],
  ["a parent's quota", [0.5, 0.25, 0.25], ['a', 0, HALF], ['a/x', 1], ['a/y', 1]],
])('two CPUs are divided with %s', (_, cpus, ...groups) => {
  for (const sliceUs of [400, 70_000]) {
    const bench = new Bench({ hog }, 2);
    const cgroups = groups.map((group) => start(bench, group, sliceUs));
    bench.run(SECOND_US);
    expect(cgroups.map(({ cpuUs }) => cpuUs / SECOND_US)).toEqual(
      cpus.map((each) => expect.closeTo(each, 1)),
    );
  }
});

/** The CPUs that groups get, each given by its cpuset and its number of processes. */
function divided(cpus: number, groups: readonly (readonly [string, number])[]): number[] {
  const root = new Cgroup('', undefined);
  const runnable = groups.map(([cpuSet, processes], i) => {
    const group = root.child(`${i}`);
    group.limits = { cpuSet };
    return [group, processes] as const;
  });
  const shares = divideCpus(runnable, cpus, 2);
  return runnable.map(([group, processes]) => Number((shares.get(group)! * processes).toFixed(6)));
}

test('cpusets that overlap partly are bound by their union', () => {
  const groups = ['0-1', '0-1', '1-2', '1-2', '0-4'].map((set) => [set, 4] as const);
  expect(divided(5, groups)).toEqual([0.75, 0.75, 0.75, 0.75, 2]);
});

test.each<[string, number, (i: number) => string, number]>([
  ['a CPU each', 256, (i) => `${i}`, 1],
  ['a ring of pairs', 128, (i) => `${i % 128},${(i + 1) % 128}`, 0.5],
])('256 pinned groups share %s', (_, cpus, setOf, share) => {
  const groups = Array.from({ length: 256 }, (_, i) => [setOf(i), 2] as const);
  expect(new Set(divided(cpus, groups))).toEqual(new Set([share]));
});

test.each<[number, CgroupLimits, number]>([
  [1, HALF, 0.5],
  [2, HALF, 1.5],
  [4, HALF, 1.5],
  [2, { ...HALF, ...PINNED }, 0.5],
])('throttled time is summed over the CPUs of %i processes', (processes, limits, seconds) => {
  const bench = new Bench({ hog }, 2);
  const cgroup = start(bench, ['a', processes, limits], 400);
  bench.run(SECOND_US - 1);
  expect(cgroup.throttling.waitedUs / SECOND_US).toBeCloseTo(seconds, 1);
});

test('long work stops while it is frozen, and follows a new quota', () => {
  const bench = new Bench({ hog });
  const cgroup = start(bench, ['a', 1], 10 * SECOND_US);
  bench.run(SECOND_US);
  bench.kernel.freeze(cgroup);
  bench.run(2 * SECOND_US);
  cgroup.limits = HALF;
  bench.kernel.thaw(cgroup);
  bench.run(bench.runtime.now + SECOND_US);
  expect(cgroup.cpuUs / SECOND_US).toBeCloseTo(1.5, 1);
  expect(cgroup.throttling.throttled).toBe(10);
});

test('a busy loop runs at full speed for a second, and then stays busy with few passes', () => {
  const bench = new Bench({ hog });
  const cgroup = start(bench, ['a', 1], 1000);
  const [first, third, fourth] = [1, 3, 4].map((second) => {
    bench.run(second * SECOND_US);
    return bench.kernel.scheduler.callsDone;
  });
  expect(first).toBeGreaterThan(990);
  expect(fourth! - third!).toBeLessThan(12);
  expect(cgroup.cpuUs / SECOND_US).toBeCloseTo(4, 1);
});

test('a busy loop with a small quota slows down after three seconds too', () => {
  const bench = new Bench({ hog });
  const cgroup = start(bench, ['a', 1, { cpuQuotaUs: 10_000, cpuPeriodUs: 100_000 }], 1000);
  const [third, fifth, sixth] = [3, 5, 6].map((second) => {
    bench.run(second * SECOND_US);
    return bench.kernel.scheduler.callsDone;
  });
  expect(third).toBeGreaterThan(295);
  expect(sixth! - fifth!).toBeLessThan(12);
  expect(cgroup.cpuUs / SECOND_US).toBeCloseTo(0.6, 1);
});

test('work of five times the effort gets a fifth of the passes', () => {
  const [usual, costly] = ['1', '5'].map((effort) => {
    const bench = new Bench({ hog });
    bench.start('hog', ['200', effort]);
    bench.run(10 * SECOND_US);
    return bench.kernel.scheduler.callsDone;
  });
  expect(costly! / usual!).toBeCloseTo(0.2, 1);
});

test('eight busy loops in a cgroup make hardly more passes than one', () => {
  const [one, eight] = [1, 8].map((processes) => {
    const bench = new Bench({ hog });
    start(bench, ['a', processes], 1000);
    bench.run(10 * SECOND_US);
    return bench.kernel.scheduler.callsDone;
  });
  expect(eight).toBeLessThan(1.3 * one!);
});

test('a loop that starts programs slows down after 2,000 of them', () => {
  const process = { startsPaidAt: 0, busyUs: 0, hasPaused: true } as Process;
  const costAt = (now: number) => withSurcharge(process, { call: 'spawn' } as Syscall, 150, now);
  const costs = Array.from({ length: 2200 }, (_, i) => costAt(1000 * i));
  expect(new Set(costs.slice(0, 2000))).toEqual(new Set([150]));
  expect(costs.at(-1)).toBeGreaterThan(6000);
  process.busyUs = 0;
  expect(costAt(60 * SECOND_US)).toBe(150);
});

test('a loop that waits for its CPU time ends on time, after few passes', () => {
  const bench = new Bench({ spin });
  bench.start('spin');
  bench.run();
  expect(bench.runtime.now / SECOND_US).toBeCloseTo(0.05, 2);
  expect(bench.kernel.scheduler.callsDone).toBeLessThan(50);
});
