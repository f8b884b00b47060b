/**
 * Random inputs: realistic ones that are cut, duplicated, mixed, nested and sprinkled with troublesome
 * tokens.
 */
import type { RandomStream } from '../../../src/lib/base/index.ts';
import { randomKeys } from '../keys.ts';
import { textsOf, type Kind } from './corpus.ts';
import { deepText } from './deep.ts';

/**
 * Troublesome tokens, such as words that are special in the languages that the simulated programs are written
 * in.
 */
const EVIL = [
  '__proto__',
  'constructor',
  'toString',
  'hasOwnProperty',
  'undefined',
  'NaN',
  'null',
  'None',
  '0',
  '-1',
  '1e309',
  '-0',
  '0x',
  '9007199254740993',
  '99999999999999999999999',
  '1_0',
  '.5.',
  '""',
  "''",
  '"',
  "'",
  '`',
  '\\',
  '\\u',
  '\\x',
  '%',
  '%s%n',
  '$',
  '${',
  '$(',
  '{{',
  '}}',
  '#{',
  '(',
  ')',
  '[',
  ']',
  '{',
  '}',
  '<',
  '>',
  '<<',
  ',',
  ';',
  ':',
  '=',
  '*',
  '**',
  '@',
  '&',
  '|',
  '!',
  '\0',
  '\n',
  '\r\n',
  '\t',
  '\u2028',
  '\ud800',
  '\ufeff',
  'é',
  '日本',
  '👩‍👩‍👧',
  ' '.repeat(300),
  '(?=',
  '(a+)+$',
  '[^]',
  '\\1',
  '{1,99999}',
  'x'.repeat(5_000),
  '/../../..',
  '/dev/zero',
];
const BRACKETS = [
  '(',
  '[',
  '{',
  '((',
  '-',
  '!',
  'not ',
  '[[',
  '{"a":',
  '$(',
  '`',
  '"',
  'a.',
  '- ',
  '  ',
];
/** Nesting depths, up to more than any legitimate input needs or the host's stack can hold. */
const DEEP = [10, 100, 1_000, 20_000];

const tokensOf = (text: string) => text.match(/\w+|\s+|[^\w\s]/gu) ?? [];

function bend(random: RandomStream, tokens: string[], kind: Kind): string[] {
  const at = random.below(tokens.length + 1);
  const length = random.below(random.chance(1, 4) ? tokens.length + 1 : 6);
  const part = tokens.slice(at, at + length);
  switch (random.below(8)) {
    case 0:
      return [...tokens.slice(0, at), ...tokens.slice(at + length)];
    case 1:
      return [...tokens.slice(0, at), ...part, ...tokens.slice(at)];
    case 2:
      return [...tokens.slice(0, at), random.pick(EVIL), ...tokens.slice(at + 1)];
    case 3:
      return [...tokens.slice(0, at), random.pick(EVIL), ...tokens.slice(at)];
    case 4: {
      const other = tokensOf(random.pick(textsOf(kind)));
      const from = random.below(other.length + 1);
      return [...tokens.slice(0, at), ...other.slice(from, from + length), ...tokens.slice(at)];
    }
    case 5: {
      const other = random.below(tokens.length + 1);
      return [...tokens.slice(0, at), tokens[other] ?? '', ...tokens.slice(at + 1)];
    }
    case 6: {
      if (!random.chance(1, 6)) return tokens;
      const deep = random.pick(BRACKETS).repeat(random.pick(DEEP));
      return [...tokens.slice(0, at), deep, ...tokens.slice(at)];
    }
    default:
      return tokens.slice(0, at);
  }
}

export function randomText(random: RandomStream, kind: Kind): string {
  if (random.chance(1, 8)) return deepText(random, kind);
  if (kind === 'keys' && random.chance(1, 2)) return randomKeys(random);
  let tokens: string[] = tokensOf(random.pick(textsOf(kind)));
  for (let i = random.below(6); i > 0; i--) tokens = bend(random, tokens, kind);
  return tokens.join('');
}
