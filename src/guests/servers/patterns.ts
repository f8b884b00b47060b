/** Regular expressions that people type into configurations and queries. */
import { LinearRegExp } from '../../lib/base/index.ts';

/** As deep may groups stand in groups; PCRE2 has the same limit. */
const GROUPS_MAX = 250;

export type PatternFault =
  | 'missing closing parenthesis'
  | 'unmatched closing parenthesis'
  | 'missing terminating ] for character class'
  | 'quantifier does not follow a repeatable item'
  | 'parentheses are too deeply nested'
  | 'unrecognized expression';

/** What stands in the way of the brackets of a pattern; the host would say it in words of its own. */
function bracketFault(source: string): PatternFault | undefined {
  let depth = 0;
  let isClass = false;
  for (let at = 0; at < source.length; at++) {
    const letter = source[at];
    if (letter === '\\') at++;
    else if (isClass) isClass = letter !== ']';
    else if (letter === '[') isClass = true;
    else if (letter === '(' && ++depth > GROUPS_MAX) return 'parentheses are too deeply nested';
    else if (letter === ')' && --depth < 0) return 'unmatched closing parenthesis';
  }
  if (isClass) return 'missing terminating ] for character class';
  return depth > 0 ? 'missing closing parenthesis' : undefined;
}

/** The expression, or why it is none. */
export function patternOrFault(source: string, flags: string): RegExp | PatternFault {
  const fault = bracketFault(source);
  if (fault) return fault;
  try {
    return new LinearRegExp(source, flags);
  } catch {
    const isOpen = /(^|[(|])[*+?]/.test(source);
    return isOpen ? 'quantifier does not follow a repeatable item' : 'unrecognized expression';
  }
}
