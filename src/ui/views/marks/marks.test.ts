import { expect, test } from 'vitest';
import { BADGE_US } from '../../../api/index.ts';
import { NOTHING_IN_FLIGHT } from '../../../model/index.ts';
import type { FailureBadge, InFlightFacts, RequestLife } from '../../../model/index.ts';
import { LifeLog } from './lives.ts';
import { marksAt } from './marks.ts';
import { figureOf } from './sprites.ts';
import type { Ways } from './ways.ts';

const MS = 1000;
const PLACE = { key: 'node2', node: 'node2' };
const ROUTE = [0, 100].map((x) => ({ x, y: 0 }));

const waysOf = (width: number): Ways => ({
  unit: 1,
  labels: [],
  route: () => ROUTE,
  crossing: () => ROUTE,
  waiting: () => ({ x: 200, y: 0, width, height: 22 }),
  failures: () => ({ x: 0, y: 0, width, height: 22 }),
});

const life = (sentMs: number, more: Partial<RequestLife> = {}): RequestLife => ({
  id: String(sentMs),
  sentAt: sentMs * MS,
  deadline: (sentMs + 2000) * MS,
  entry: 'node2',
  place: PLACE,
  ...more,
});

function drawn(
  ms: number,
  facts: Partial<InFlightFacts>,
  { width = 200, dead = '', moves = true } = {},
) {
  const now = ms * MS;
  const requests = { facts: { ...NOTHING_IN_FLIGHT, ...facts }, ways: waysOf(width), dead: [dead] };
  const marks = marksAt(requests, { now, speed: 0, stretch: 1 }, moves);
  const seen = marks.sprites.flatMap((sprite) => {
    const figure = figureOf(sprite, now, 1);
    return figure ? `${sprite.look} ${Math.round(figure.x)}` : [];
  });
  return { ...marks, seen };
}

const waitingOf = (lives: RequestLife[]) => ({
  lives,
  waiting: [{ place: PLACE, count: lives.length, oldest: lives.slice(0, 6) }],
});

test('a request leaves as a dot when it is sent, and its answer comes back', () => {
  const lives = [life(1000, { endedAt: 1002 * MS })];
  const seen = [999, 1000, 1375, 1900, 2500].map((ms) => drawn(ms, { lives }).seen);
  expect(seen).toEqual([[], ['request 0'], ['request 50'], ['answer 80'], []]);
});

test('a slow answer leaves at its true time, after a wait with a ring that drains', () => {
  const { seen, sprites } = drawn(1500, waitingOf([life(0)]));
  expect(seen).toEqual(['waiting 209']);
  // A quarter of the timeout is left.
  expect(figureOf(sprites[0]!, 1500 * MS, 1)!.strokes[2]!.d).toMatch(/ 0 1 7.50 -?0.00$/);
  expect(drawn(1800, { lives: [life(0, { endedAt: 1800 * MS })] }).seen).toEqual(['answer 100']);
});

test('a failed request gets no answer, and none leaves a dead node', () => {
  const endedAt = 2 * MS;
  expect(drawn(900, { lives: [life(0, { endedAt, failure: 'refused' })] }).seen).toEqual([
    'failure 100',
  ]);
  expect(drawn(900, { lives: [life(0, { endedAt })] }, { dead: 'node2' }).seen).toEqual([]);
});

test('a way across the mesh is drawn while it is used, and is dashed while it leads to a wait', () => {
  const lives = [life(0, { entry: 'node1', endedAt: 2 * MS })];
  expect(drawn(100, { lives }).seen).toContain('way 0');
  expect(drawn(1500, { lives }).seen).toEqual([]);
  expect(drawn(1500, waitingOf([life(0, { entry: 'node1' })])).seen).toContain('stuck-way 0');
});

test('at a high rate, only the answered requests are a sample', () => {
  const dots = (failure?: 'refused') => {
    const lives = Array.from({ length: 30 }, (_, i) => life(10 * i, { endedAt: 10 * i * MS }));
    return drawn(300, { lives: lives.map((one) => ({ ...one, ...(failure && { failure }) })) })
      .seen;
  };
  expect([dots().length, dots('refused').length]).toEqual([4, 30]);
});

test.each([
  [3, 200, 3, ''],
  [40, 200, 6, '40'],
  [3, 50, 1, '3'],
  [3, 20, 0, '3'],
])('%i waiting requests in %i px are %i rings and "%s"', (count, width, rings, number) => {
  const lives = Array.from({ length: count }, (_, i) => life(i));
  const [queue] = drawn(1000, waitingOf(lives), { width }).queues;
  expect([queue!.rings.length, queue!.number]).toEqual([rings, number]);
  expect(queue!.sentence).toBe(`${count} requests wait at node2.`);
});

test('badges lose their words and merge as room shrinks, keep their sum, and fade', () => {
  const badge = { id: '', place: PLACE, lastAt: 0, why: 'traffic-0' };
  const failures: FailureBadge[] = [
    { ...badge, reason: 'timeout', count: 4 },
    { ...badge, reason: 'refused', count: 3 },
  ];
  const texts = (width: number) => drawn(0, { failures }, { width }).badges.map(({ text }) => text);
  expect([240, 90, 40].map(texts)).toEqual([['4 timeouts', '3 refused'], ['4', '3'], ['7']]);
  const opacities = [0, BADGE_US / MS - 500, BADGE_US / MS].map(
    (ms) => drawn(ms, { failures }).badges[0]?.opacity,
  );
  expect(opacities).toEqual([1, 0.5, undefined]);
});

test('with reduced motion, nothing travels, but waits are drawn', () => {
  const facts = waitingOf([life(0)]);
  const lives = [...facts.lives, life(900, { endedAt: 902 * MS })];
  expect(drawn(1000, { ...facts, lives }, { moves: false }).seen).toEqual(['waiting 209']);
});

test('late frames thin out only the answered requests, and a rewind forgets the future', () => {
  const lives = Array.from({ length: 20 }, (_, i) =>
    life(50 * i, { endedAt: (50 * i + 2) * MS, ...(i % 2 === 1 && { failure: 'reset' }) }),
  );
  const log = new LifeLog();
  const kept = log.update(lives, 1000 * MS, 1, true);
  expect([kept.filter(({ failure }) => failure).length, kept.length]).toEqual([10, 15]);
  expect(log.update([], 1100 * MS, 4, false)).toEqual(kept);
  expect(log.update([], 0, 4, false)).toEqual([]);
});
