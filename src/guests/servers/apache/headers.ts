/** `Header` and `RequestHeader` (`mod_headers.c`). */
import { filledWith, matched } from './read-words.ts';
import type { HeaderChange } from './settings.ts';
import type { Visit } from './visit.ts';

const nameOf = (line: string) => line.slice(0, line.indexOf(':')).toLowerCase();

/** `%{NAME}e` and the like in a value. */
function valueOf(text: string, { env, startUs, endUs }: Visit): string {
  return text.replace(/%(?:\{([^}]*)\})?([%a-zA-Z])/g, (all, name: string | undefined, letter) => {
    if (letter === '%') return '%';
    if (letter === 'e') return env[name ?? ''] ?? '(null)';
    if (letter === 't') return `t=${startUs}`;
    return letter === 'D' ? `D=${endUs - startUs}` : all;
  });
}

export function isMet(
  condition: string | undefined,
  env: Readonly<Record<string, string>>,
): boolean {
  if (condition === undefined) return true;
  return condition.startsWith('!') ? !(condition.slice(1) in env) : condition in env;
}

/** Header lines after the changes. */
export function changed(
  lines: readonly string[],
  changes: readonly HeaderChange[],
  visit: Visit,
): readonly string[] {
  let list = lines;
  for (const { action, name, value, replacement, env } of changes) {
    if (!isMet(env, visit.env)) continue;
    const key = name.toLowerCase();
    const line = `${name}: ${valueOf(value, visit)}`;
    const others = list.filter((one) => nameOf(one) !== key);
    const before = list.find((one) => nameOf(one) === key);
    if (action === 'unset') list = others;
    else if (action === 'set')
      list =
        before === undefined
          ? [...list, line]
          : list.flatMap((one) => (one === before ? [line] : nameOf(one) === key ? [] : [one]));
    else if (action === 'add') list = [...list, line];
    else if (action === 'setifempty') list = before === undefined ? [...list, line] : list;
    else if (action === 'append' || action === 'merge') {
      const text = valueOf(value, visit);
      const has = action === 'merge' && before?.split(/: |, /).includes(text);
      if (before === undefined) list = [...list, line];
      else if (!has) list = list.map((one) => (one === before ? `${one}, ${text}` : one));
    } else
      list = list.map((one) => {
        if (nameOf(one) !== key) return one;
        const old = one.slice(one.indexOf(':') + 1).trim();
        const found = matched(value, old);
        if (!found) return one;
        const end = found.index + found[0].length;
        const now = old.slice(0, found.index) + filledWith(replacement!, found) + old.slice(end);
        return `${one.slice(0, one.indexOf(':'))}: ${now}`;
      });
  }
  return list;
}
