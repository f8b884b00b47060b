import { expect, test } from 'vitest';
import { globMatches } from './glob.ts';

test.each([
  ['h?llo', 'hello hallo', 'hllo heello'],
  ['h*llo', 'hllo heeeello', 'hell'],
  ['h[ae]llo', 'hello hallo', 'hillo'],
  ['h[^e]llo', 'hallo hbllo', 'hello'],
  ['h[b-a]llo', 'hallo hbllo', 'hcllo'],
  ['a\\*b', 'a*b', 'a1b'],
  ['*a*b', 'ab xaxbxb', 'ba'],
  ['a.b', 'a.b', 'acb'],
  ['[', '', '[ a'],
  ['[ab', 'a b', '[ab'],
  ['[\\]]', ']', '\\'],
  ['\\', '\\', 'a'],
  ['', '', 'a'],
])('%s', (pattern, yes, no) => {
  for (const text of yes.split(' ').filter(Boolean))
    expect(globMatches(pattern, text), text).toBe(true);
  for (const text of no.split(' ')) expect(globMatches(pattern, text), text).toBe(false);
});
