import { expect, it } from 'vitest';
import { GB, HOUR_MS, tableOf, termsInWords } from './lists.ts';

const until = new Date(2030, 2, 1, 14, 30).getTime();
const student = { id: 'a1', name: 'Ada', list: '7b', token: 'a1.x', usedMs: 0, terms: { until } };

it('saves links as a table in which names stay text', () => {
  expect(tableOf([{ ...student, name: '=1+1, "Zoë"' }], 'https://school.example')).toBe(
    '\uFEFF"name","link","ends"\r\n' +
      `"'=1+1, ""Zoë""","https://school.example/?join=a1.x","2030-03-01 14:30"\r\n`,
  );
});

it('describes the limits and usage of a student', () => {
  expect(termsInWords(student, until + 1)).toBe('expired 2030-03-01 14:30 · 0 min used');
  const terms = { until, machines: 3, diskBytes: 1.5 * GB, timeMs: 2 * HOUR_MS };
  expect(termsInWords({ ...student, terms, usedMs: 1.25 * HOUR_MS }, 0)).toBe(
    'expires 2030-03-01 14:30 · 1 h 15 min of 2 h used · 3 nodes · 1.5 GB',
  );
});
