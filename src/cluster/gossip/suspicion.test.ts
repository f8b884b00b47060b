/** Suspicion timers, with the timeouts that hashicorp/memberlist v0.4.0 prints for its LAN defaults. */
import { expect, test } from 'vitest';
import { MILLISECOND_US, Runtime } from '../../lib/base/index.ts';
import { runFor } from '../../testing/run-timers.ts';
import { LAN_CONFIG } from './config.ts';
import { Suspicions } from './suspicion.ts';

function setUp() {
  const runtime = new Runtime(1, 'test');
  /** The time in milliseconds at which each member was declared dead. */
  const deaths: Record<string, number> = {};
  const suspicions = new Suspicions(runtime, LAN_CONFIG, {
    onSuspicionEnd(node) {
      deaths[node] = runtime.now / MILLISECOND_US;
      suspicions.clear(node);
    },
  });
  const confirm = (node: string, accuser: string) => {
    const suspicion = suspicions.of(node);
    return suspicion && suspicions.confirm(suspicion, accuser);
  };
  const wait = (ms: number) => runFor(runtime, ms * MILLISECOND_US);
  return { runtime, suspicions, deaths, confirm, wait };
}

test.each([
  { members: 3, accusers: [], counted: [], deadAtMs: 4000 },
  { members: 3, accusers: ['b'], counted: [false], deadAtMs: 4000 },
  { members: 10, accusers: [], counted: [], deadAtMs: 24_000 },
  { members: 10, accusers: ['a'], counted: [false], deadAtMs: 24_000 },
  { members: 10, accusers: ['b', 'b'], counted: [true, false], deadAtMs: 11_381 },
  { members: 10, accusers: ['b', 'c', 'd'], counted: [true, true, false], deadAtMs: 4000 },
  { members: 100, accusers: ['b'], counted: [true], deadAtMs: 22_762 },
])(
  'of $members members, one that a suspects and $accusers confirm is dead after $deadAtMs ms',
  ({ members, accusers, counted, deadAtMs }) => {
    const { suspicions, deaths, confirm, wait } = setUp();
    suspicions.begin('x', 'a', members);
    wait(1000);
    expect(accusers.map((accuser) => confirm('x', accuser))).toEqual(counted);
    wait(100_000);
    expect(deaths).toEqual({ x: deadAtMs });
  },
);

test('a confirmation that comes after its shorter timeout ends the suspicion at once', () => {
  const { suspicions, deaths, confirm, wait } = setUp();
  suspicions.begin('x', 'a', 10);
  wait(15_000);
  confirm('x', 'b');
  wait(0);
  expect(deaths).toEqual({ x: 15_000 });
});

test('each suspicion has its own deadline, and a refuted one has none', () => {
  const { runtime, suspicions, deaths, confirm, wait } = setUp();
  for (const node of ['first', 'refuted', 'confirmed', 'last']) {
    suspicions.begin(node, 'a', 10);
    wait(1000);
  }
  suspicions.clear('refuted');
  confirm('confirmed', 'b');
  wait(100_000);
  expect(deaths).toEqual({ confirmed: 13_381, first: 24_000, last: 27_000 });
  expect(runtime.nextAt()).toBe(Infinity);
});

test('a suspicion never ends early with another one', () => {
  const { runtime, suspicions, deaths, wait } = setUp();
  suspicions.begin('x', 'a', 3);
  runFor(runtime, 1);
  suspicions.begin('y', 'a', 3);
  wait(5000);
  expect(deaths).toEqual({ x: 4000, y: 4000.001 });
});
