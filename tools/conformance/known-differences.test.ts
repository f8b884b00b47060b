import { basename, dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { compareRecordings } from './compare/exchanges.mjs';
import { compare } from './compare/transcripts.mjs';
import { Excuses, type Difference } from '../../src/testing/conformance/known-differences.ts';
import { DIFFERENCES, recordingsOf } from './recordings.ts';

const RECORDED = 'usage\nprose\nmore prose\nerror\nprose\nend\n';

function replay(simulated: string, ranges = 'stderr 2-3, stderr 5') {
  const difference = { reason: 'test', instead: '(ours.*\\n)+', lines: { file: { a: ranges } } };
  const excuses = new Excuses([difference], 'file');
  const same = excuses.apply('a', 'stderr', RECORDED, simulated).text === RECORDED;
  return { same, unused: excuses.unused().map(({ place }) => place) };
}

test('excused lines may differ, also in number', () => {
  expect(replay('usage\nours\nerror\nours 1\nours 2\nend\n')).toEqual({ same: true, unused: [] });
});

test.each([
  ['before', 'USAGE\nours\nerror\nours\nend\n'],
  ['between', 'usage\nours\nERROR\nours\nend\n'],
  ['after', 'usage\nours\nerror\nours\n'],
  ['in place of', 'usage\nother\nerror\nours\nend\n'],
])('other text %s the excused lines still differs', (_, simulated) => {
  expect(replay(simulated).same).toBe(false);
});

test('an excuse that is not needed is reported', () => {
  expect(replay(RECORDED)).toEqual({ same: true, unused: ['stderr 2-3', 'stderr 5'] });
  expect(replay('usage\nours\n', 'stdout 2, stderr 2-9').unused).toHaveLength(2);
});

test('an excuse must name its lines', () => {
  for (const range of ['', '$', 'stderr', 'stderr 0', 'stderr 3-2'])
    expect(() => replay(RECORDED, range)).toThrow('invalid lines');
});

test('every excuse names an existing recording', () => {
  for (const path of new Set(DIFFERENCES.flatMap(({ lines }) => Object.keys(lines))))
    expect(recordingsOf(dirname(path)).map((file) => basename(file))).toContain(basename(path));
});

const at = (places: string) => ({ reason: 'test', lines: { file: { 'step 1': places } } });

function verdict(
  comparer: typeof compare,
  difference: Difference,
  real: object,
  simulated: object,
) {
  const excuses = new Excuses([difference], 'file');
  if (comparer({ steps: [real] }, { steps: [simulated] }, () => {}, excuses).failed > 0)
    return 'fails';
  return excuses.unused().length > 0 ? 'stale' : 'excused';
}

describe('a command', () => {
  const step = (stdout: string, more = {}) => ({
    cmd: 'docker',
    stdout,
    stderr: '',
    exit: 0,
    ...more,
  });

  test.each([
    ['the excused text', step('Client: v2\nServer:\n'), 'excused'],
    ['other text in its place', step('Client: v3\nServer:\n'), 'fails'],
    ['other text on that line', step('client: v2\nServer:\n'), 'fails'],
    ['an extra line', step('Client: v2\nServer:\n Labels:\n'), 'fails'],
    ['a missing line', step('Client: v2\n'), 'fails'],
    ['another exit code', step('Client: v2\nServer:\n', { exit: 1 }), 'fails'],
    ['an error message', step('Client: v2\nServer:\n', { stderr: 'no\n' }), 'fails'],
    ['no difference', step('Client: v1\nServer:\n'), 'stale'],
  ])('with %s', (_, simulated, expected) => {
    const difference = { ...at('stdout 1'), replace: { v1: 'v2' } };
    expect(verdict(compare, difference, step('Client: v1\nServer:\n'), simulated)).toBe(expected);
  });

  test.each([
    ['a\n', 1, 'excused'],
    ['a\n', 12, 'fails'],
    ['b\n', 1, 'fails'],
    ['a\n', 0, 'stale'],
  ])('with an excused exit code prints %j and exits with %i', (stdout, exit, expected) => {
    const difference = { ...at('exit'), instead: 'exit: 1' };
    expect(verdict(compare, difference, step('a\n'), step(stdout, { exit }))).toBe(expected);
  });

  test.each([
    ['a\nb\nc\n', 'excused'],
    ['b\na\nc\n', 'excused'],
    ['a\na\nc\n', 'fails'],
    ['a\nc\nb\n', 'fails'],
  ])('with two lines in random order prints %j', (stdout, expected) => {
    const difference = { ...at('stdout 1-2'), anyOrder: true } as const;
    expect(verdict(compare, difference, step('a\nb\nc\n'), step(stdout))).toBe(expected);
  });

  test('may equal the recording only if its excuse says that it varies', () => {
    const difference = { ...at('stdout after 1'), instead: '(b\\n)?' };
    expect(verdict(compare, difference, step('a\n'), step('a\n'))).toBe('stale');
    expect(verdict(compare, { ...difference, varies: true }, step('a\n'), step('a\n'))).toBe(
      'excused',
    );
  });

  test('must still use its IDs consistently outside the excused lines', () => {
    const ids = (...digits: number[]) =>
      step(digits.map((digit) => `${`a${digit}`.repeat(6)}\n`).join(''));
    const difference = { ...at('stdout after 1'), instead: '⟨ID⟩\\n' };
    expect(verdict(compare, difference, ids(1, 1), ids(2, 3, 2))).toBe('excused');
    expect(verdict(compare, difference, ids(1, 1), ids(2, 2, 3))).toBe('fails');
  });
});

describe('an API response', () => {
  const step = (first: object, status = 200) => ({
    request: { method: 'GET', path: '/images/json' },
    unordered: ['$'],
    response: {
      status,
      body: [
        { Tag: 'a', ...first },
        { Tag: 'b', Size: 5 },
      ],
    },
  });

  test.each([
    ['the excused value', step({ Size: 2 }), 'excused'],
    ['another value', step({ Size: 20 }), 'fails'],
    ['no value', step({}), 'fails'],
    ['another changed field', step({ Size: 2, Tag: 'c' }), 'fails'],
    ['an extra field', step({ Size: 2, Labels: null }), 'fails'],
    ['another status', step({ Size: 2 }, 201), 'fails'],
    ['no difference', step({ Size: 1 }), 'stale'],
  ])('with %s', (_, simulated, expected) => {
    const difference = { ...at('$[*].Size'), replace: { 1: '2' } };
    expect(verdict(compareRecordings, difference, step({ Size: 1 }), simulated)).toBe(expected);
  });
});
