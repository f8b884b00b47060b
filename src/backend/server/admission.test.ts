import { expect, it } from 'vitest';
import { holdOf, type Activity } from './admission.ts';
import {
  PRESSURE_LIMIT,
  idleShare,
  pressureOf,
  withSample,
  type CpuTimes,
} from './cpu-pressure.ts';

const some = (count: number, activity: Activity) => Array<Activity>(count).fill(activity);

/** The number of clusters once a class of 30 and its teacher have arrived, and none of them has typed. */
function filled(cores: number, pressure: number, running: Activity[] = []): number {
  const clusters = [...running];
  while (!holdOf({ clusters, limit: 31, cpu: { cores, pressure } })) clusters.push('quiet');
  return clusters.length;
}

it('admits four clusters per core at any pressure', () => {
  expect(filled(2, 1)).toBe(8);
  expect(filled(1, PRESSURE_LIMIT)).toBe(4);
});

it("doesn't take idle clusters as a sign of spare capacity", () => {
  expect(filled(2, 0)).toBe(11);
});

it('admits a whole class to a host of the recommended size', () => {
  expect(filled(6, 0.4)).toBe(31);
});

it('admits as many more as the headroom beside working clusters allows', () => {
  const totals = [0.25, 0.4, 0.49].map((pressure) => filled(2, pressure, some(11, 'working')));
  expect(totals).toEqual([16, 13, 11]);
});

it("doesn't let abandoned clusters lock up a busy host", () => {
  expect(filled(2, 1, some(20, 'unattended'))).toBe(24);
});

it('never exceeds --sessions', () => {
  const cpu = { cores: 64, pressure: 0 };
  expect(holdOf({ clusters: some(3, 'unattended'), limit: 3, cpu })).toBe('sessions');
});

it('only staggers the starts of nodes on other hosts', () => {
  const remote = { limit: 100, cpu: undefined };
  expect(holdOf({ ...remote, clusters: some(99, 'quiet') })).toBeUndefined();
  expect(holdOf({ ...remote, clusters: some(4, 'starting') })).toBe('starts');
});

it('reads the higher PSI average, or else the load average', () => {
  expect(pressureOf('some avg10=75.00 avg60=25.00 avg300=7.31 total=3\n', 0)).toBe(0.75);
  expect(pressureOf('some avg10=1.00 avg60=25.00 avg300=90.00 total=3\n', 9)).toBe(0.25);
  expect([0, 1, 9].map((load) => pressureOf('', load))).toEqual([0, PRESSURE_LIMIT, 1]);
});

it('is not overloaded while cgroups wait for their quotas beside idle cores', () => {
  const psi = 'some avg10=58.00 avg60=58.00 avg300=58.00 total=3\n';
  let samples: CpuTimes[] = [];
  let atMs = 0;
  let idle = 0;
  const pressureAfter = (seconds: number, share: number) => {
    for (let i = 0; i < seconds; i++) {
      [atMs, idle] = [atMs + 1000, idle + 1000 * share];
      samples = withSample(samples, { atMs, idle, total: atMs });
    }
    return pressureOf(psi, 0, idleShare(samples));
  };
  expect(pressureAfter(1, 0.5)).toBe(0.58);
  expect(pressureAfter(90, 0.5)).toBeLessThan(PRESSURE_LIMIT);
  expect(pressureAfter(10, 0)).toBe(0.58);
  expect(pressureAfter(60, 0.05)).toBe(0.58);
  expect(pressureAfter(5, 1)).toBe(0.58);
});
