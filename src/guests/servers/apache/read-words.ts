/** Directives of several words that both servers and sections have. */
import { LinearRegExp, wordTable } from '../../../lib/base/index.ts';
import { patternOrFault } from '../patterns.ts';
import type { HeaderChange, Redirect } from './settings.ts';

const STATUSES: Readonly<Record<string, number>> = wordTable({
  permanent: 301,
  temp: 302,
  seeother: 303,
  gone: 410,
});
const PRESET: Readonly<Record<string, number>> = { RedirectPermanent: 301, RedirectTemp: 302 };

/** `Redirect` and its kin; a text says what is wrong. */
export function readAliasRedirect(name: string, args: readonly string[]): Redirect | string {
  const isRegex = name === 'RedirectMatch';
  const first = args[0] ?? '';
  const word =
    PRESET[name] ?? STATUSES[first.toLowerCase()] ?? (/^\d+$/.test(first) && Number(first));
  const hasStatus = !(name in PRESET) && word !== false;
  if (!hasStatus && args.length === 3) return `${name}: invalid first argument (of three)`;
  const status = word === false ? 302 : word;
  const [from = '', to] = hasStatus ? args.slice(1) : args;
  const moves = status >= 300 && status <= 399;
  if (moves && to === undefined) return 'URL to redirect to is missing';
  if (!moves && to !== undefined) return 'Redirect URL not valid for this status';
  if (moves && !isRegex && !/^(\/|[a-z][a-z0-9+.-]*:)/i.test(to!)) return 'Redirect to non-URL';
  if (isRegex && typeof patternOrFault(from, '') === 'string')
    return 'Regular expression could not be compiled.';
  return { status, from, isRegex, to };
}

const ACTIONS = /^(add|set|setifempty|append|merge|unset|echo|note|edit\*?)$/i;

export function readHeader(args: readonly string[], isAnswer: boolean): HeaderChange | string {
  const words = [...args];
  const condition = isAnswer && /^(always|onsuccess)$/i.test(words[0] ?? '') ? words.shift()! : '';
  const early = words.at(-1)?.toLowerCase() === 'early' ? words.pop() : undefined;
  const last = /^(env|expr)=(.*)$/s.exec(words.length > 2 ? words.at(-1)! : '');
  if (last) words.pop();
  const [action = '', name = '', value, replacement, ...rest] = words;
  if (!ACTIONS.test(action))
    return "first argument must be 'add', 'set', 'setifempty', 'append', 'merge', 'unset', 'echo', 'note', 'edit', or 'edit*'.";
  const verb = action.toLowerCase();
  if (verb === 'echo' || verb === 'note' || last?.[1] === 'expr' || value?.startsWith('expr='))
    return `not simulated: httpd: Header ${verb === 'echo' || verb === 'note' ? verb : 'expr='}`;
  if (verb === 'unset' ? value !== undefined : value === undefined)
    return verb === 'unset'
      ? 'header unset takes two arguments'
      : 'Header requires three arguments';
  const isEdit = verb.startsWith('edit');
  if (isEdit !== (replacement !== undefined) || rest.length > 0)
    return isEdit
      ? 'Header edit requires a match and a substitution'
      : 'Too many arguments to directive';
  if (isEdit && typeof patternOrFault(value!, '') === 'string')
    return 'Header edit: bad regular expression';
  const always = condition.toLowerCase() === 'always' || early !== undefined;
  const plain = name.replace(/:$/, '');
  return { always, action: verb, name: plain, value: value ?? '', replacement, env: last?.[2] };
}

/** `$1` and `&` of what a pattern found. */
export const filledWith = (text: string, found: readonly (string | undefined)[]): string =>
  text.replace(/\\([$&\\])|\$(\d)|&/g, (all, plain?: string, digit?: string) =>
    plain !== undefined
      ? plain
      : digit !== undefined
        ? (found[Number(digit)] ?? '')
        : all === '&'
          ? '&'
          : '',
  );

export const matched = (pattern: string, text: string, flags = ''): RegExpExecArray | null =>
  new LinearRegExp(pattern, flags).exec(text);
