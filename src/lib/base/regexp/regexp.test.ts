/** Patterns that a backtracking matcher would try for years, and those on which both have to agree. */
import { expect, test } from 'vitest';
import { EndlessMatch, LinearRegExp } from '.';

const LONG = 'a'.repeat(5000);

test('no pattern takes for ever', () => {
  for (const source of ['(a+)+$', '(a|a)*b', '(a*)*b', '^(a?){50}b', '(.*)(.*)(.*)(.*)(.*)x'])
    expect(new LinearRegExp(source).test(`${LONG}c`), source).toBe(false);
  expect(() => new LinearRegExp('(a*)*\\1b').test(LONG)).toThrow(EndlessMatch);
});

test('a text too long for the browser gives the same answer', () => {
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

test('the longest match, as POSIX wants it', () => {
  const longest = (source: string, text: string) => [
    ...new LinearRegExp(source, '', true).exec(text)!,
  ];
  expect(longest('a|ab|abc', 'xabcd')).toEqual(['abc']);
  expect(longest('(a*)(ab)?', 'aab')).toEqual(['aab', 'a', 'ab']);
});

test('groups are nested to a depth of our own, not to that of the stack', () => {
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
