/** Patterns with catastrophic backtracking, and patterns on which our matcher and the native one must agree. */
import { expect, test } from 'vitest';
import { EndlessMatch, LinearRegExp } from './index.ts';

const LONG = 'a'.repeat(5000);

test('no pattern takes forever', () => {
  for (const source of ['(a+)+$', '(a|a)*b', '(a*)*b', '^(a?){50}b', '(.*)(.*)(.*)(.*)(.*)x'])
    expect(new LinearRegExp(source).test(`${LONG}c`), source).toBe(false);
  expect(() => new LinearRegExp('(a*)*\\1b').test(LONG)).toThrow(EndlessMatch);
});

test('a text too long for the native matcher gives the same result', () => {
  const tail = ' ab=12, bcd=3; x\nfoo(bar) ABBA é\r\nk=v w\r\nl=\u2028m';
  const patterns: [string, string][] = [
    ['(\\w+)=(\\d+)', 'g'],
    ['(?<name>b[^=]*)=(?:3|4)', ''],
    ['\\b(?:foo|bar)\\b', 'g'],
    ['^foo.*$', 'm'],
    ['^(\\w+)=([^#\\r\\n]*)?.*$', 'gm'],
    ['(?<=\\()\\w+?(?=\\))', ''],
    ['(a)(b)\\2\\1', 'i'],
    ['[^\\x00-\\x7f]', 'u'],
    ['c{2,3}|d?=', 'g'],
  ];
  for (const [source, flags] of patterns) {
    const marked = (regex: RegExp, text: string) =>
      text.replace(regex, (...found: unknown[]) => `<${found.slice(0, 3).join('|')}>`);
    const own = marked(new LinearRegExp(source, flags), `${LONG}${tail}`);
    expect(own, source).toBe(marked(new RegExp(source, flags), `${LONG}${tail}`));
  }
});

test('finds the longest match, as POSIX requires', () => {
  const longest = (source: string, text: string) => [
    ...new LinearRegExp(source, '', true).exec(text)!,
  ];
  expect(longest('a|ab|abc', 'xabcd')).toEqual(['abc']);
  expect(longest('(a*)(ab)?', 'aab')).toEqual(['aab', 'a', 'ab']);
});

test('group nesting is limited by our own maximum, not by the stack', () => {
  const nested = (depth: number) => `${'('.repeat(depth)}a${'|b)*c?'.repeat(depth)}`;
  expect(new LinearRegExp(nested(500)).test('aaa')).toBe(true);
  for (const source of [nested(501), nested(20_000), '('.repeat(20_000), '(?:[(]|'.repeat(20_000)])
    expect(() => new LinearRegExp(source)).toThrow(
      /^Invalid regular .*: Regular expression too large$/,
    );
  expect(
    new LinearRegExp(`${'\\('.repeat(600)}|${'[(]'.repeat(600)}|${'(b)'.repeat(600)}`).groupCount,
  ).toBe(600);
});
