import { expect, it } from 'vitest';
import { endsInBadLuck, judgeRequests } from './verdict.ts';

/** Two requests per second, where `x` fails. */
const series = (text: string) =>
  text.split('').map((mark, i) => ({ sentAt: i * 500_000, isOk: mark === '.' }));

it.each([
  ['................', 'unaffected'],
  ['.xxx.x.x............', 'some-errors'],
  ['.xxxx............', 'outage'],
  ['.x..x..x..x..x..', 'down-until-someone-acts'],
])('judges %s as %s', (text, verdict) => {
  expect(judgeRequests(series(text)).verdict).toBe(verdict);
});

it('needs a longer silence for an outage while a replica works', () => {
  const after = (failures: number) => series('x'.repeat(failures) + '.'.repeat(12));
  expect(judgeRequests(after(6), Infinity).verdict).toBe('some-errors');
  expect(judgeRequests(after(20), Infinity).verdict).toBe('outage');
});

it.each([
  ['..x..xxxx', Infinity, true],
  ['..x..xxxx', 0, false],
  ['.xxxx', Infinity, false],
  [`...${'x'.repeat(20)}`, Infinity, false],
])('takes the end of %s, with a replica until %d, for chance: %s', (text, until, isChance) => {
  expect(endsInBadLuck(series(text), 0, until)).toBe(isChance);
});
