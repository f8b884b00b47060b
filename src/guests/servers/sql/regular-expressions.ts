/** Regular expressions and patterns of LIKE, in the words that databases refuse them with. */
import { wordTable } from '../../../lib/base/index.ts';
import { patternOrFault } from '../patterns.ts';
import { said } from './errors.ts';

/** SQL's own mix of LIKE and regular expressions. */
export function similarPattern(pattern: string): string {
  const source = pattern.replace(
    /\\([^])|[%_.^$]|\[[^\]]*\]/g,
    (all, letter: string | undefined) => {
      if (letter !== undefined) return `\\${letter}`;
      if (all === '%') return '.*';
      if (all === '_') return '.';
      return all.startsWith('[') ? all : `\\${all}`;
    },
  );
  return `^(?:${source})$`;
}

export const likePattern = (pattern: string, escape = '\\') => {
  let source = '';
  for (let i = 0; i < pattern.length; i++) {
    let letter = pattern[i]!;
    if (letter === escape && i + 1 < pattern.length) letter = pattern[++i]!;
    else if (letter === '%' || letter === '_') {
      source += letter === '%' ? '.*' : '.';
      continue;
    }
    source += letter.replace(/[.*+?^${}()|[\]\\/]/, '\\$&');
  }
  return `^${source}$`;
};

const CLASSES: Readonly<Record<string, string>> = wordTable({
  alpha: 'a-zA-Z',
  digit: '0-9',
  alnum: 'a-zA-Z0-9',
  space: '\\s',
  upper: 'A-Z',
  lower: 'a-z',
  punct: '!-\\/:-@\\[-`{-~',
});

/** A regular expression that people type; what it cannot be is said in the server's words. */
export function patternOf(source: string, flags: string): RegExp {
  const plain = source
    .replace(/\[:(\w+):\]/g, (all, name: string) =>
      Object.hasOwn(CLASSES, name) ? CLASSES[name]! : all,
    )
    .replace(/\\m|\\M|\\y/g, '\\b');
  const pattern = patternOrFault(plain, flags);
  if (typeof pattern !== 'string') return pattern;
  const why = /parenthesis/.test(pattern)
    ? 'parentheses () not balanced'
    : /\]/.test(pattern)
      ? 'brackets [] not balanced'
      : /quantifier/.test(pattern)
        ? 'quantifier operand invalid'
        : /deeply/.test(pattern)
          ? 'regular expression is too complex'
          : 'invalid escape \\ sequence';
  throw said('2201B', `invalid regular expression: ${why}`);
}
