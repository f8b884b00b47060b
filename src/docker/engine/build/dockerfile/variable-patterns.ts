/** The patterns of `${x#a}`, `${x%a}` and `${x/a/b}` (buildkit `frontend/dockerfile/shell/lex.go`). */
import { LinearRegExp } from '../../../../lib/base/index.ts';
import { BuildFailure } from './failure.ts';

/** Returns a regular expression for each part of a pattern. Only `*` and `?` are special. */
function partsOf(pattern: string, isGreedy: boolean): string[] {
  return (pattern.match(/\\?./gsu) ?? []).map((part) => {
    if (part === '*') return isGreedy ? '.*' : '.*?';
    if (part === '?') return '.';
    if (/^\\[^*?\\}/]/.test(part))
      throw new BuildFailure(
        `invalid pattern (${pattern}) in substitution: invalid escape '${part}'`,
      );
    return part.replace(/^\\(?=.)/, '').replace(/[\\^$.*+?()[\]{}|]/, '\\$&');
  });
}

const reversed = (text: string) => [...text].reverse().join('');

export function trimMatch(
  value: string,
  pattern: string,
  atEnd: boolean,
  isGreedy: boolean,
): string {
  const parts = partsOf(pattern, isGreedy);
  const trim = (text: string, own: string[]) =>
    text.replace(new LinearRegExp(`^${own.join('')}`, 'u'), '');
  return atEnd ? reversed(trim(reversed(value), parts.reverse())) : trim(value, parts);
}

export function replaceMatches(
  value: string,
  pattern: string,
  replacement: string,
  all: boolean,
): string {
  let end = -1;
  const search = new LinearRegExp(partsOf(pattern, true).join(''), all ? 'gu' : 'u');
  return value.replace(search, (match, at: number) => {
    // Go skips an empty match directly after another match.
    const isSkipped = match === '' && at === end;
    end = at + match.length;
    return isSkipped ? '' : replacement;
  });
}
