/**
 * Settings of one request: those of the server and then of each section and `.htaccess` that it comes
 * through, one over the other (`ap_merge_per_dir_configs`).
 */
import { wordTable } from '../../../lib/base/index.ts';
import { readCondition, readRule } from './rewrite-syntax.ts';
import { faultAt, type Directive } from './syntax.ts';
import { readAliasRedirect, readHeader } from './read-words.ts';
import type { HeaderChange, Redirect, RewriteCondition, Rewriting } from './settings.ts';

export type Rule =
  | { readonly kind: 'all' | 'any' | 'none'; readonly rules: readonly Rule[] }
  | {
      readonly kind: 'one';
      readonly what: string;
      readonly args: readonly string[];
      readonly isNot: boolean;
    };

/** `Order`, `Allow` and `Deny` of 2.2. */
export interface OldAccess {
  readonly order: string;
  readonly allow: readonly string[];
  readonly deny: readonly string[];
}

export interface Local {
  options: readonly string[];
  overrides: readonly string[];
  rule: Rule | undefined;
  old: OldAccess | undefined;
  satisfiesAny: boolean;
  authType: string | undefined;
  realm: string | undefined;
  userFile: string | undefined;
  groupFile: string | undefined;
  index: readonly string[];
  /** `IndexOptions` in small letters. */
  indexOptions: readonly string[];
  addsSlash: boolean;
  fallback: string | undefined;
  errorPages: Readonly<Record<string, string>>;
  handler: string | undefined;
  handlers: Readonly<Record<string, string>>;
  types: Readonly<Record<string, string>>;
  type: string | undefined;
  charset: string | undefined;
  signature: string;
  headers: readonly HeaderChange[];
  requestHeaders: readonly HeaderChange[];
  redirects: readonly Redirect[];
  rewriting: Rewriting;
  /** The folder whose rules these are. */
  rewriteFolder: string;
  conditions: readonly RewriteCondition[];
  /** `ProxyPass` in a `<Location>`. */
  pass: string | undefined;
  reverse: string | undefined;
  /** The place that the two stand in. */
  passedFrom: string | undefined;
  keepsHost: boolean;
  coversErrors: boolean;
  bodyBytesMax: number;
  env: Readonly<Record<string, string>>;
  expires: Readonly<Record<string, string>>;
}

export const NO_REWRITING: Rewriting = { isOn: false, base: undefined, rules: [] };

export const BARE: Local = {
  options: ['FollowSymLinks'],
  overrides: [],
  rule: undefined,
  old: undefined,
  satisfiesAny: false,
  authType: undefined,
  realm: undefined,
  userFile: undefined,
  groupFile: undefined,
  index: ['index.html'],
  addsSlash: true,
  fallback: undefined,
  indexOptions: [],
  errorPages: {},
  handler: undefined,
  handlers: {},
  types: {},
  type: undefined,
  charset: undefined,
  signature: 'off',
  headers: [],
  requestHeaders: [],
  redirects: [],
  rewriting: NO_REWRITING,
  rewriteFolder: '',
  conditions: [],
  pass: undefined,
  reverse: undefined,
  passedFrom: undefined,
  keepsHost: false,
  coversErrors: false,
  bodyBytesMax: 1 << 30,
  env: {},
  expires: {},
};

/** What stands in a section with one word for the first time there takes the place of what was before. */
type First = (what: string) => boolean;
/** Answers what is wrong. */
type Apply = (local: Local, args: readonly string[], first: First, one: Directive) => string | void;

const OPTIONS = wordTable(
  Object.fromEntries(
    'All None Indexes Includes IncludesNOEXEC FollowSymLinks SymLinksIfOwnerMatch ExecCGI MultiViews'
      .split(' ')
      .map((name) => [name.toLowerCase(), name]),
  ),
);
const OVERRIDES = wordTable(
  Object.fromEntries(
    'All None Limit Options FileInfo AuthConfig Indexes'
      .split(' ')
      .map((name) => [name.toLowerCase(), name]),
  ),
);
const ALL_OPTIONS = ['Indexes', 'Includes', 'FollowSymLinks', 'ExecCGI'];

function applyOptions(local: Local, args: readonly string[], first: First): string | void {
  const signs = args.filter((word) => /^[-+]/.test(word)).length;
  if (signs > 0 && signs < args.length)
    return 'Either all Options must start with + or -, or no Option may.';
  if (signs === 0 && first('options')) local.options = [];
  for (const word of args) {
    const name = OPTIONS[word.replace(/^[-+]/, '').toLowerCase()];
    if (name === undefined) return `Illegal option ${word.replace(/^[-+]/, '')}`;
    const meant = name === 'All' ? ALL_OPTIONS : name === 'None' ? [] : [name];
    if (name === 'None') local.options = [];
    local.options = word.startsWith('-')
      ? local.options.filter((one) => !meant.includes(one))
      : [...new Set([...local.options, ...meant])];
  }
}

function applyOverrides(local: Local, args: readonly string[]): string | void {
  const names: string[] = [];
  for (const word of args) {
    const name = OVERRIDES[word.replace(/=.*/, '').toLowerCase()];
    if (name === undefined) return `Illegal override option ${word}`;
    if (name !== 'None') names.push(name);
  }
  local.overrides = names;
}

const INDEX_OPTIONS =
  /^[-+]?(none|fancyindexing|htmltable|foldersfirst|ignorecase|ignoreclient|versionsort|xhtml|iconsarelinks|scanhtmltitles|showforbidden|usefiletype|trackmodified|addaltclass|suppress(icon|lastmodified|size|description|htmlpreamble|columnsorting|rules)|(charset|namewidth|descriptionwidth|iconheight|iconwidth|type)(=.*)?)$/;

const PROVIDERS = /^(all|ip|host|forward-dns|local|env|method|expr|user|valid-user|group)$/i;

export function readRequire(args: readonly string[]): Rule | string {
  const isNot = args[0]?.toLowerCase() === 'not';
  const [what = '', ...rest] = isNot ? args.slice(1) : args;
  if (!PROVIDERS.test(what)) return `Unknown Authz provider: ${what}`;
  const name = what.toLowerCase();
  if (name === 'all' && !/^(granted|denied)$/i.test(rest[0] ?? ''))
    return "Argument for 'Require all' must be 'granted' or 'denied'";
  if (name === 'ip' && rest.length === 0) return "'require ip' requires an argument";
  const bad = name === 'ip' ? rest.find((one) => !isAddress(one)) : undefined;
  if (bad !== undefined) return `ip address '${bad}' appears to be invalid`;
  if (name === 'expr' || name === 'forward-dns' || name === 'host')
    return `not simulated: httpd: Require ${name}`;
  return { kind: 'one', what: name, args: rest, isNot };
}
const isAddress = (text: string) =>
  /^\d+(\.\d+){0,3}\.?(\/\d+(\.\d+){0,3})?$/.test(text) || text.includes(':');

function addRule(local: Local, rule: Rule, first: First): void {
  const before = first('rule') || local.rule?.kind !== 'any' ? [] : local.rule.rules;
  local.rule = { kind: 'any', rules: [...before, rule] };
}

function blockRule({ name, block = [] }: Directive): Rule | string {
  const kind = /all$/i.test(name) ? 'all' : /any$/i.test(name) ? 'any' : 'none';
  const rules: Rule[] = [];
  for (const one of block) {
    const isBlock = /^<Require(All|Any|None)$/i.test(one.name);
    if (!isBlock && one.name.toLowerCase() !== 'require')
      throw faultAt(`${one.name} not allowed in ${name}> context`, one);
    const rule = isBlock ? blockRule(one) : readRequire(one.args);
    if (typeof rule === 'string') throw faultAt(rule, one);
    if (rule.kind === 'one' && rule.isNot && kind !== 'all')
      throw faultAt(`negative Require directive has no effect in ${name}> directive`, one);
    rules.push(rule);
  }
  return { kind, rules };
}

const applyBlock: Apply = (local, _args, first, one) => {
  const rule = blockRule(one);
  if (typeof rule === 'string') return rule;
  addRule(local, rule, first);
};

const isOn = (text: string | undefined) => text?.toLowerCase() === 'on';
/** A directive that is On or Off. */
const flag =
  (set: (local: Local, on: boolean) => void): Apply =>
  (local, args, _first, { name }) => {
    if (args.length !== 1 || !/^(on|off)$/i.test(args[0]!)) return `${name} must be On or Off`;
    set(local, isOn(args[0]));
  };
/** By the endings of files. */
const byEnding =
  (key: 'types' | 'handlers'): Apply =>
  (local, [value = '', ...endings]) => {
    const more = endings.map((one) => [one.replace(/^\./, '').toLowerCase(), value] as const);
    local[key] = { ...local[key], ...Object.fromEntries(more) };
  };
const text =
  (key: 'authType' | 'realm' | 'userFile' | 'groupFile' | 'type' | 'handler'): Apply =>
  (local, [value = '']) => {
    local[key] = value.toLowerCase() === 'none' ? undefined : value;
  };

function oldAccess(key: 'allow' | 'deny'): Apply {
  return (local, [from, ...who], first) => {
    if (from?.toLowerCase() !== 'from' || who.length === 0)
      return `${key} requires at least two arguments, 'from' followed by hostnames or IP-address wildcards`;
    const before = first('old') ? undefined : local.old;
    const old = before ?? { order: 'deny,allow', allow: [], deny: [] };
    local.old = { ...old, [key]: [...old[key], ...who] };
  };
}

function rewriting(local: Local, first: First, change: Partial<Rewriting>): void {
  const { isOn: wasOn } = local.rewriting;
  const before = first('rewriting') ? { ...NO_REWRITING, isOn: wasOn } : local.rewriting;
  local.rewriting = { ...before, ...change };
}

const APPLY: Readonly<Record<string, Apply>> = wordTable<Readonly<Record<string, Apply>>>({
  options: applyOptions,
  allowoverride: applyOverrides,
  require: (local, args, first) => {
    const rule = readRequire(args);
    if (typeof rule === 'string') return rule;
    if (rule.kind === 'one' && rule.isNot)
      return 'negative Require directive has no effect in <RequireAny> directive';
    addRule(local, rule, first);
  },
  '<requireall': applyBlock,
  '<requireany': applyBlock,
  '<requirenone': applyBlock,
  order: (local, args, first) => {
    const order = args.join('').toLowerCase();
    if (!/^(allow,deny|deny,allow|mutual-failure)$/.test(order)) return 'unknown order';
    const before = first('old') ? undefined : local.old;
    local.old = { allow: [], deny: [], ...before, order };
  },
  allow: oldAccess('allow'),
  deny: oldAccess('deny'),
  satisfy: (local, [word = '']) => {
    if (!/^(any|all)$/i.test(word)) return "Satisfy either 'any' or 'all'.";
    local.satisfiesAny = word.toLowerCase() === 'any';
  },
  authtype: text('authType'),
  authname: text('realm'),
  authuserfile: text('userFile'),
  authgroupfile: text('groupFile'),
  directoryindex: (local, args, first) => {
    const before = first('index') ? [] : local.index;
    local.index = /^disabled$/i.test(args[0] ?? '') ? [] : [...before, ...args];
  },
  indexoptions: (local, args, first) => {
    const words = args.map((word) =>
      word.toLowerCase().replace(/^charset=.*/, () => word.replace(/^\w+/, 'charset')),
    );
    const isWhole = words.every((word) => !/^[-+]/.test(word));
    const before = isWhole && first('indexOptions') ? [] : local.indexOptions;
    const bad = words.find((word) => !INDEX_OPTIONS.test(word));
    if (bad !== undefined) return 'Invalid directory indexing option';
    const gone = words.filter((word) => word.startsWith('-')).map((word) => word.slice(1));
    const more = words.filter((word) => !word.startsWith('-')).map((word) => word.replace('+', ''));
    local.indexOptions = [...before.filter((one) => !gone.includes(one)), ...more];
  },
  directoryslash: flag((local, on) => (local.addsSlash = on)),
  fallbackresource: (local, [place = '']) => {
    local.fallback = /^disabled$/i.test(place) ? undefined : place;
  },
  errordocument: (local, [code = '', page = '']) => {
    if (!/^[345]\d\d$/.test(code) || Number(code) > 511)
      return `Unsupported HTTP response code ${code}`;
    local.errorPages = { ...local.errorPages, [code]: page };
  },
  sethandler: text('handler'),
  forcetype: text('type'),
  addtype: byEnding('types'),
  addhandler: byEnding('handlers'),
  adddefaultcharset: (local, [name = '']) => {
    local.charset = /^off$/i.test(name) ? undefined : isOn(name) ? 'iso-8859-1' : name;
  },
  serversignature: (local, [word = '']) => {
    if (!/^(on|off|email)$/i.test(word)) return 'ServerSignature: use one of: off | on | email';
    local.signature = word.toLowerCase();
  },
  header: (local, args) => {
    const change = readHeader(args, true);
    if (typeof change === 'string') return change;
    local.headers = [...local.headers, change];
  },
  requestheader: (local, args) => {
    const change = readHeader(args, false);
    if (typeof change === 'string') return change;
    local.requestHeaders = [...local.requestHeaders, change];
  },
  redirect: redirects('Redirect'),
  redirectpermanent: redirects('RedirectPermanent'),
  redirecttemp: redirects('RedirectTemp'),
  redirectmatch: redirects('RedirectMatch'),
  rewriteengine: (local, args, first, { name }) => {
    if (args.length !== 1 || !/^(on|off)$/i.test(args[0]!)) return `${name} must be On or Off`;
    rewriting(local, first, { isOn: isOn(args[0]) });
  },
  rewritebase: (local, [base = ''], first) => {
    if (!base.startsWith('/')) return 'RewriteBase: argument is not a valid URL';
    rewriting(local, first, { base });
  },
  rewritecond: (local, args) => {
    const condition = readCondition(args);
    if (typeof condition === 'string') return condition;
    local.conditions = [...local.conditions, condition];
  },
  rewriterule: (local, args, first) => {
    const rule = readRule(args, local.conditions);
    if (typeof rule === 'string') return rule;
    local.conditions = [];
    rewriting(local, first, {});
    local.rewriting = { ...local.rewriting, rules: [...local.rewriting.rules, rule] };
  },
  proxypass: (local, [url = '', ...rest], first) => {
    first('pass');
    if (/^(\/|\^)/.test(url) || /^https?:/.test(rest[0] ?? ''))
      return 'ProxyPass|ProxyPassMatch can not have a path when defined in a location.';
    local.pass = url;
  },
  proxypassreverse: (local, [url = ''], first) => {
    first('pass');
    local.reverse = url;
  },
  proxypreservehost: flag((local, on) => (local.keepsHost = on)),
  proxyerroroverride: (local, [word]) => {
    local.coversErrors = isOn(word);
  },
  limitrequestbody: (local, [bytes = '']) => {
    if (!/^\d+$/.test(bytes)) return 'LimitRequestBody requires a non-negative integer.';
    local.bodyBytesMax = Number(bytes);
  },
  authbasicprovider: (_local, args) => {
    const bad = args.find((one) => !/^(file|dbm|anon|dbd|socache|ldap)$/i.test(one));
    if (bad !== undefined) return `Unknown Authn provider: ${bad}`;
    const other = args.find((one) => one.toLowerCase() !== 'file');
    return other && `not simulated: httpd: AuthBasicProvider ${other}`;
  },
  loglevel: (_local, args) => {
    const isKnown = (one: string) =>
      /^([\w.]+:)?(emerg|alert|crit|error|warn|notice|info|debug|trace[1-8])$/i.test(one);
    return args.every(isKnown)
      ? undefined
      : 'Log level keyword must be one of emerg/alert/crit/error/warn/notice/info/debug/trace1/.../trace8';
  },
  setenv: (local, [name = '', value = '']) => {
    local.env = { ...local.env, [name]: value };
  },
});

function redirects(name: string): Apply {
  return (local, args) => {
    const redirect = readAliasRedirect(name, args);
    if (typeof redirect === 'string') return redirect;
    local.redirects = [...local.redirects, redirect];
  };
}

export const isLocal = (name: string): boolean => Object.hasOwn(APPLY, name.toLowerCase());

/** The settings under those of a section; throws where one of its directives is wrong. */
export function withDirectives(
  before: Local,
  directives: readonly Directive[],
  folder?: string,
): Local {
  const local = { ...before, conditions: [] };
  const seen = new Set<string>();
  const first = (what: string) => {
    const isFirst = !seen.has(what);
    seen.add(what);
    return isFirst;
  };
  for (const directive of directives) {
    const fault = APPLY[directive.name.toLowerCase()]?.(local, directive.args, first, directive);
    if (typeof fault === 'string') throw faultAt(fault, directive);
  }
  if (folder !== undefined && seen.has('rewriting')) local.rewriteFolder = folder;
  if (folder !== undefined && seen.has('pass')) local.passedFrom = folder;
  return local;
}
