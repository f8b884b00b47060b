/** `RewriteRule` at work (`mod_rewrite.c`): in a server on the whole path, in a folder on what lies below it. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { matched } from './read-words.ts';
import type { RewriteCondition, RewriteRule, Rewriting } from './settings.ts';
import { hostOf, portOf, type Visit } from './visit.ts';

export type Rewritten =
  | { readonly does: 'nothing' }
  | { readonly does: 'answer'; readonly status: number; readonly place?: string }
  | { readonly does: 'proxy'; readonly url: string }
  /** Another path; with `aliases` those are looked at, too. */
  | {
      readonly does: 'path';
      readonly uri: string;
      readonly args: string;
      readonly aliases: boolean;
      readonly ends: boolean;
    };

const NOTHING: Rewritten = { does: 'nothing' };

function variable(name: string, visit: Visit, path: string): string {
  const { request, server, running } = visit;
  const header = /^HTTP:(.+)$/.exec(name)?.[1];
  if (header !== undefined) return request.headers[header.toLowerCase()] ?? '';
  if (name.startsWith('ENV:')) return visit.env[name.slice(4)] ?? '';
  const iso = new Date(Math.floor(visit.startUs / 1000)).toISOString();
  const times: Readonly<Record<string, string>> = {
    TIME: iso.replace(/\D/g, '').slice(0, 14),
    TIME_YEAR: iso.slice(0, 4),
    TIME_MON: iso.slice(5, 7),
    TIME_DAY: iso.slice(8, 10),
    TIME_HOUR: iso.slice(11, 13),
    TIME_MIN: iso.slice(14, 16),
    TIME_SEC: iso.slice(17, 19),
  };
  switch (name) {
    case 'REQUEST_URI':
      return visit.uri;
    case 'REQUEST_FILENAME':
    case 'SCRIPT_FILENAME':
      return visit.file === '' ? path : visit.file;
    case 'QUERY_STRING':
      return visit.args;
    case 'REQUEST_METHOD':
      return request.method;
    case 'THE_REQUEST':
      return `${request.method} ${request.target} ${request.version}`;
    case 'SERVER_PROTOCOL':
      return request.version;
    case 'HTTPS':
      return visit.isSecure ? 'on' : 'off';
    case 'REQUEST_SCHEME':
      return visit.isSecure ? 'https' : 'http';
    case 'REMOTE_ADDR':
    case 'REMOTE_HOST':
      return request.peer.address;
    case 'REMOTE_PORT':
      return String(request.peer.port);
    case 'REMOTE_USER':
      return visit.user;
    case 'SERVER_NAME':
      return hostOf(visit);
    case 'SERVER_PORT':
      return String(portOf(visit));
    case 'SERVER_ADDR':
      return request.local.address;
    case 'SERVER_SOFTWARE':
      return `Apache/${running.version} (${running.system})`;
    case 'DOCUMENT_ROOT':
      return server.root;
    default:
      if (name.startsWith('HTTP_'))
        return request.headers[name.slice(5).toLowerCase().replaceAll('_', '-')] ?? '';
      return times[name] ?? '';
  }
}

interface Found {
  readonly rule: readonly (string | undefined)[];
  readonly condition: readonly (string | undefined)[];
}

const expanded = (text: string, { rule, condition }: Found, visit: Visit, path: string): string =>
  text.replace(
    /\\(.)|\$(\d)|%(\d)|%\{([^}]*)\}/g,
    (_all, plain?: string, of?: string, cond?: string, name?: string) => {
      if (plain !== undefined) return plain;
      if (of !== undefined) return rule[Number(of)] ?? '';
      return cond !== undefined ? (condition[Number(cond)] ?? '') : variable(name!, visit, path);
    },
  );

function* fileTest(test: string, path: string): Sys<boolean> {
  const stat = yield* sys.attempt(test === 'l' ? sys.lstat(path) : sys.stat(path));
  if (stat instanceof SysError) return false;
  if (test === 'd') return stat.type === 'dir';
  if (test === 's') return stat.type === 'file' && stat.size > 0;
  if (test === 'x') return (stat.mode & 0o111) !== 0;
  return test === 'l' || test === 'h' || test === 'L'
    ? stat.type === 'symlink'
    : stat.type === 'file';
}

function compared(text: string, pattern: string, anyCase: boolean): boolean {
  const [, sign = '', given = ''] = /^(<=?|>=?|=|-(?:eq|ne|ge|gt|le|lt))(.*)$/s.exec(pattern)!;
  const [a, b] = sign.startsWith('-')
    ? [Number.parseInt(text, 10) || 0, Number.parseInt(given, 10) || 0]
    : anyCase
      ? [text.toLowerCase(), given.toLowerCase()]
      : [text, given.replace(/^""$/, '')];
  const order = a < b ? -1 : a > b ? 1 : 0;
  if (sign === '=' || sign === '-eq') return order === 0;
  if (sign === '-ne') return order !== 0;
  if (sign === '<' || sign === '-lt') return order < 0;
  if (sign === '>' || sign === '-gt') return order > 0;
  return sign === '<=' || sign === '-le' ? order <= 0 : order >= 0;
}

/** What the conditions found, or undefined where they do not hold. */
function* meets(
  conditions: readonly RewriteCondition[],
  rule: Found['rule'],
  visit: Visit,
  path: string,
): Sys<Found['condition'] | undefined> {
  let found: Found['condition'] = [];
  for (let at = 0; at < conditions.length; at++) {
    const { text, pattern, isNot, anyCase, isOr } = conditions[at]!;
    const value = expanded(text, { rule, condition: found }, visit, path);
    let holds: boolean;
    if (/^-.$/.test(pattern)) holds = yield* fileTest(pattern[1]!, value);
    else if (/^(-|[<>=])/.test(pattern)) holds = compared(value, pattern, anyCase);
    else {
      const match = matched(pattern, value, anyCase ? 'i' : '');
      holds = match !== null;
      if (match && !isNot) found = match;
    }
    if (holds !== isNot) {
      // One of several is enough.
      while (conditions[at]?.isOr) at++;
    } else if (!isOr) return undefined;
  }
  return found;
}

/** Answers differ by these headers. */
const headersIn = (conditions: readonly RewriteCondition[]): readonly string[] =>
  conditions.flatMap(({ text }) =>
    [...text.matchAll(/%\{HTTP_(USER_AGENT|REFERER|COOKIE|FORWARDED|ACCEPT)\}/g)].map(([, name]) =>
      name!
        .split('_')
        .map((word) => word[0] + word.slice(1).toLowerCase())
        .join('-'),
    ),
  );

/** Sets what `E=NAME:VALUE` says. */
function setEnv(visit: Visit, words: string, found: Found, path: string): void {
  for (const word of words.split('\n')) {
    const [, name = '', value = ''] = /^([^:]*):?(.*)$/s.exec(expanded(word, found, visit, path))!;
    const { [name.replace(/^!/, '')]: _gone, ...others } = visit.env;
    visit.env = name.startsWith('!') ? others : { ...others, [name]: value };
  }
}

/** `folder` is the place of a folder's rules: its path on the disk and in addresses, both with a slash. */
export function* rewrite(
  visit: Visit,
  { rules, base }: Rewriting,
  folder?: { readonly file: string; readonly uri: string },
): Sys<Rewritten> {
  let path = folder ? visit.file.slice(folder.file.length) : visit.uri;
  let { args } = visit;
  let isChanged = false;
  let aliases = false;
  let ends = false;
  for (let at = 0; at < rules.length; at++) {
    const { conditions, pattern, isNot, to, flags } = rules[at]!;
    const match = matched(pattern, path, flags['NC'] === undefined ? '' : 'i');
    const rule = match && !isNot ? [...match] : [];
    const condition =
      (match !== null) === isNot ? undefined : yield* meets(conditions, rule, visit, path);
    if (condition === undefined) {
      at = afterChain(rules, at);
      continue;
    }
    const found = { rule, condition };
    visit.vary = [...new Set([...visit.vary, ...headersIn(conditions)])];
    if (flags['E'] !== undefined) setEnv(visit, flags['E'], found, path);
    if (flags['F'] !== undefined) return { does: 'answer', status: 403 };
    if (flags['G'] !== undefined) return { does: 'answer', status: 410 };
    const status = flags['R'] === undefined ? undefined : Number(flags['R']);
    if (status !== undefined && (status < 300 || status > 399)) return { does: 'answer', status };
    if (to !== '-') {
      const [next, query] = withQuery(expanded(to, found, visit, path), args, flags);
      args = query;
      path =
        folder && !/^(\/|[a-z]+:\/\/)/i.test(next)
          ? `${base ?? folder.uri}`.replace(/\/?$/, '/') + next
          : next;
      isChanged = true;
      const isWhole = /^[a-z]+:\/\//i.test(path);
      if (flags['P'] !== undefined)
        return { does: 'proxy', url: `${path}${query === '' ? '' : `?${query}`}` };
      if (status !== undefined || isWhole) {
        const place = `${flags['NE'] === undefined ? encodeURI(path) : path}${query === '' ? '' : `?${query}`}`;
        return {
          does: 'answer',
          status: status ?? 302,
          place: isWhole || place.startsWith('/') ? place : `/${place}`,
        };
      }
    }
    aliases ||= flags['PT'] !== undefined;
    ends ||= flags['END'] !== undefined;
    if (flags['L'] !== undefined || ends || flags['PT'] !== undefined) break;
    if (flags['S'] !== undefined) at += Number(flags['S']);
    // The rules behind see the path as it is in the folder.
    if (folder && isChanged && path.startsWith(folder.uri)) path = path.slice(folder.uri.length);
  }
  if (!isChanged) return NOTHING;
  const uri = path.startsWith('/') ? path : `${folder?.uri ?? '/'}${path}`;
  return { does: 'path', uri, args, aliases, ends };
}

/** Rules that are chained to one that does not fit are left out with it. */
function afterChain(rules: readonly RewriteRule[], from: number): number {
  let at = from;
  while (rules[at]?.flags['C'] !== undefined) at++;
  return at;
}

function withQuery(
  text: string,
  args: string,
  flags: RewriteRule['flags'],
): readonly [string, string] {
  const mark = text.indexOf('?');
  if (mark < 0) return [text, flags['QSD'] === undefined ? args : ''];
  const own = text.slice(mark + 1);
  const adds = flags['QSA'] !== undefined && args !== '';
  return [text.slice(0, mark), adds ? (own === '' ? args : `${own}&${args}`) : own];
}
