import { expect, test } from 'vitest';
import { beginWatch, lookAgain, repetitionWords, type Look, type Waiting } from './waiting.ts';

/** The notice at each of these polls. */
function told(looks: readonly Partial<Look>[]): Waiting['for'][] {
  let watch = beginWatch(0);
  return looks.map((look, i) => {
    const nowMs = look.nowMs ?? (i + 1) * 1000;
    const usual = {
      nowMs,
      heardMs: nowMs - 100,
      checkedMs: -Infinity,
      ready: true,
      rests: false,
      repeats: false,
    } as const;
    watch = lookAgain(watch, { ...usual, ...look });
    return watch.waiting.for;
  });
}
const times = <T>(count: number, look: T): T[] => Array.from({ length: count }, () => look);
const kinds = (looks: readonly Partial<Look>[]) => [...new Set(told(looks))];
const silent = (heardMs: number) => ({ heardMs });

test('a slow start is never reported as a stall', () => {
  const start = { ready: false, heardMs: 0 };
  expect(told([start, start, start])).toEqual(['nothing', 'nothing', 'the start']);
  expect(kinds([...times(60, start), ...times(5, {})])).toEqual(['nothing', 'the start']);
});

test('a silent cluster is reported as a long computation', () => {
  const looks = [{}, ...times(13, silent(900)), {}];
  expect(told(looks).slice(-3)).toEqual(['nothing', 'a computation', 'nothing']);
});

test('a long check is reported as a check, and never as a stall', () => {
  const checking = times(60, 0).map((_, i) => ({ heardMs: 900, checkedMs: 1900 + i * 1000 }));
  expect(kinds([{}, ...checking])).toEqual(['nothing', 'a check']);
});

test('a slow start raises the stall threshold', () => {
  const start = times(10, { ready: false, heardMs: 0 });
  expect(kinds([...start, {}, ...times(30, silent(10_900))])).not.toContain('a computation');
  expect(kinds([...start, {}, ...times(40, silent(10_900))])).toContain('a computation');
});

test('time when the page was asleep or blocked does not count', () => {
  const late = times(5, 0).map((_, i) => ({ nowMs: 1000 + (i + 1) * 9000, heardMs: 900 }));
  expect(kinds([{}, ...late])).toEqual(['nothing']);
  expect(kinds([{}, ...times(60, { heardMs: 900, rests: true })])).toEqual(['nothing']);
});

test('a resumed run reports its progress before the cluster is ready', () => {
  const resume = { ready: false, heardMs: 0, repeats: { at: undefined, until: 26_000_000 } };
  expect(told(times(3, resume))).toEqual(['nothing', 'nothing', 'a repetition']);
  expect(repetitionWords(undefined, 26_000_000)).toBe('Replaying the run');
});

test('a replay reports its progress and has a higher threshold', () => {
  const repeats = { at: 9_400_000, until: 26_000_000 };
  expect(told(times(3, { repeats }))).toEqual(['nothing', 'nothing', 'a repetition']);
  expect(kinds([{}, ...times(60, { heardMs: 900, repeats })])).not.toContain('a computation');
  expect(kinds([{}, ...times(130, { heardMs: 900, repeats })])).toContain('a computation');
  expect(repetitionWords(9_400_000, 26_000_000)).toBe('Replaying the run: 9 of 26 s');
  expect(repetitionWords(40_000_000, 25_100_000)).toBe('Replaying the run: 26 of 26 s');
  expect(repetitionWords(125_000_000, 36_000_000_000)).toBe('Replaying the run: 2 of 600 min');
  expect(repetitionWords(5, undefined)).toBe('Replaying the run');
});
