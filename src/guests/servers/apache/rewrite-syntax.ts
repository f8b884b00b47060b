/** `RewriteCond` and `RewriteRule` as `mod_rewrite.c` reads them; a text says what is wrong. */
import { wordTable } from '../../../lib/base/index.ts';
import { patternOrFault } from '../patterns.ts';
import type { RewriteCondition, RewriteRule } from './settings.ts';

const flagsOf = (text: string) =>
  text
    .slice(1, -1)
    .split(',')
    .map((flag) => flag.trim())
    .filter((flag) => flag !== '');

export function readCondition(args: readonly string[]): RewriteCondition | string {
  const [text = '', given = '', flags = '[]', ...rest] = args;
  if (args.length < 2 || rest.length > 0)
    return `RewriteCond: bad argument line '${args.join(' ')}'`;
  if (!/^\[.*\]$/s.test(flags)) return 'RewriteCond: bad flag delimiters';
  const words = flagsOf(flags);
  const bad = words.find((flag) => !/^(NC|nocase|OR|ornext|NV|novary)$/i.test(flag));
  if (bad !== undefined) return `RewriteCond: unknown flag '${bad}'`;
  if (text.toLowerCase() === 'expr') return 'not simulated: httpd: RewriteCond expr';
  const isNot = given.startsWith('!');
  const pattern = isNot ? given.slice(1) : given;
  const isTest = /^(-|[<>=])/.test(pattern);
  if (!isTest && typeof patternOrFault(pattern, '') === 'string')
    return `RewriteCond: cannot compile regular expression '${pattern}'`;
  if (isTest && /^-(?![dfsl]$|[HFUx]$|eq|ne|ge|gt|le|lt)/.test(pattern))
    return `not simulated: httpd: RewriteCond ${pattern}`;
  const has = (word: RegExp) => words.some((flag) => word.test(flag));
  return { text, pattern, isNot, anyCase: has(/^(NC|nocase)$/i), isOr: has(/^(OR|ornext)$/i) };
}

/** Long names of flags. */
const SHORT: Readonly<Record<string, string>> = wordTable({
  last: 'L',
  l: 'L',
  end: 'END',
  redirect: 'R',
  r: 'R',
  qsappend: 'QSA',
  qsa: 'QSA',
  qsdiscard: 'QSD',
  qsd: 'QSD',
  nocase: 'NC',
  nc: 'NC',
  forbidden: 'F',
  f: 'F',
  gone: 'G',
  g: 'G',
  proxy: 'P',
  p: 'P',
  passthrough: 'PT',
  pt: 'PT',
  chain: 'C',
  c: 'C',
  skip: 'S',
  s: 'S',
  env: 'E',
  e: 'E',
  noescape: 'NE',
  ne: 'NE',
  next: 'N',
  n: 'N',
  discardpath: 'DPI',
  dpi: 'DPI',
  nosubreq: 'NS',
  ns: 'NS',
  b: 'B',
  qslast: 'QSL',
  qsl: 'QSL',
  cookie: 'CO',
  co: 'CO',
  type: 'T',
  t: 'T',
  handler: 'H',
  h: 'H',
  unsafeprefixstat: 'UPS',
  unsafeallow3f: 'UA3F',
  bnp: 'BNP',
  bctls: 'BCTLS',
  bne: 'BNE',
});
const UNSIMULATED = /^(CO|T|H|N|BNE)$/;
const REDIRECTS: Readonly<Record<string, string>> = wordTable({
  permanent: '301',
  temp: '302',
  seeother: '303',
});

export function readRule(
  args: readonly string[],
  conditions: readonly RewriteCondition[],
): RewriteRule | string {
  const [given = '', to = '', words = '[]', ...rest] = args;
  if (args.length < 2 || rest.length > 0)
    return `RewriteRule: bad argument line '${args.join(' ')}'`;
  if (!/^\[.*\]$/s.test(words)) return 'RewriteRule: bad flag delimiters';
  const flags: Record<string, string> = {};
  for (const word of flagsOf(words)) {
    const [, key = '', value = ''] = /^([^=]*)=?(.*)$/s.exec(word)!;
    const name = SHORT[key.toLowerCase()];
    if (name === undefined) return `RewriteRule: unknown flag '${word}'`;
    if (UNSIMULATED.test(name)) return `not simulated: httpd: the RewriteRule flag ${name}`;
    // Several variables may be set.
    flags[name] = name === 'E' && flags['E'] ? `${flags['E']}\n${value}` : value;
  }
  if (flags['R'] !== undefined) {
    const code = REDIRECTS[flags['R'].toLowerCase()] ?? (flags['R'] || '302');
    if (!/^[2345]\d\d$/.test(code) || Number(code) > 511)
      return `RewriteRule: invalid HTTP response code '${flags['R']}' for flag 'R'`;
    flags['R'] = code;
  }
  const isNot = given.startsWith('!');
  const pattern = isNot ? given.slice(1) : given;
  if (typeof patternOrFault(pattern, '') === 'string')
    return `RewriteRule: cannot compile regular expression '${pattern}'`;
  return { conditions, pattern, isNot, to, flags };
}
