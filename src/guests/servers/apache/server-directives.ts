/** Directives of servers, each with what it changes (`server/core.c`, `mod_alias.c`, `mod_proxy.c` and others). */
import { wordTable } from '../../../lib/base/index.ts';
import { patternOrFault } from '../patterns.ts';
import type { Around } from './directives.ts';
import { checkFormat } from './log-format.ts';
import { readAliasRedirect } from './read-words.ts';
import type { Server } from './settings.ts';
import type { Directive, Reading } from './syntax.ts';

export type Draft = { -readonly [K in keyof Server]: Server[K] };

/** What is the same for all servers. */
export interface Common {
  readonly reading: Reading;
  readonly ports: Set<number>;
  readonly hosts: Server[];
  readonly formats: Map<string, string>;
  readonly balancers: Record<string, readonly string[]>;
  overrideFiles: readonly string[];
  tokens: string;
  keepsAlive: boolean;
  warnings: string[];
}

const FORMAT = '%h %l %u %t "%r" %>s %b';

const NO_PATH = (name: string) => `${name} needs a path when not defined in a location`;

const isPort = (text: string) => /^\d+$/.test(text) && Number(text) > 0 && Number(text) < 65536;

function listen(args: readonly string[], { ports }: Common): string | undefined {
  if (args.length < 1 || args.length > 2) return 'Listen requires 1 or 2 arguments.';
  const port = /(?:^|:)([^:\]]*)$/.exec(args[0]!)?.[1] ?? '';
  if (!/^\d+$/.test(port)) return 'Port must be specified';
  if (!isPort(port)) return 'Invalid address or port';
  ports.add(Number(port));
  return undefined;
}

function customLog(
  server: Draft,
  [file = '', format = FORMAT, condition]: readonly string[],
  { path, directive, common: { formats } }: Here,
): string | undefined {
  if (file.startsWith('|')) return 'not simulated: httpd: piping logs to a program';
  const env = condition === undefined ? undefined : /^env=(.+)$/.exec(condition)?.[1];
  if (condition?.startsWith('expr=')) return 'not simulated: httpd: CustomLog expr=';
  if (condition !== undefined && env === undefined) return 'error in condition clause';
  const named = formats.get(format) ?? PRESETS[format as 'common'] ?? format;
  server.logs = [
    ...server.logs,
    { file: path(file), format: named, env, at: `${directive.file}:${directive.line}` },
  ];
  return checkFormat(named);
}
/** `CLF` is built in. */
const PRESETS = { CLF: FORMAT, common: undefined } as const;

function proxyPass(server: Draft, args: readonly string[], isRegex: boolean): string | undefined {
  const [from = '', to, ...parameters] = args;
  if (to === undefined || !/^[/^.(]/.test(from)) return NO_PATH('ProxyPass|ProxyPassMatch');
  if (isRegex && typeof patternOrFault(from, '') === 'string')
    return 'Regular expression could not be compiled.';
  if (to !== '!' && !/^[a-z]+:/i.test(to)) return `ProxyPass URL must be absolute!: ${to}`;
  if (to !== '!' && !/^(https?|fcgi|balancer):\/\//i.test(to))
    return `not simulated: httpd: ProxyPass to ${to.replace(/:.*/s, '')}`;
  for (const one of parameters) {
    if (!one.includes('=') && one !== 'nocanon')
      return "Invalid ProxyPass|ProxyPassMatch parameter. Parameter must be in the form 'key=value'.";
    if (!WORKER.test(one)) return 'ProxyPass unknown Worker parameter';
  }
  server.passes = [...server.passes, { from, isRegex, to }];
  return undefined;
}
const WORKER =
  /^(nocanon$|(retry|timeout|connectiontimeout|keepalive|disablereuse|enablereuse|max|min|smax|ttl|ping|flushpackets|loadfactor|route|status|stickysession|lbmethod|acquire|iobuffersize|upgrade|addressttl|lbset|maxattempts|nofailover|secret)=)/i;

function setEnvIf(server: Draft, { name, args }: Directive): string | undefined {
  const [attribute = '', pattern, ...sets] = args;
  if (pattern === undefined) return `Missing regular expression for ${name}`;
  if (sets.length === 0) return `Missing envariable expression for ${name}`;
  if (typeof patternOrFault(pattern, '') === 'string')
    return `${name} regex could not be compiled.`;
  const anyCase = /nocase$/i.test(name);
  server.envRules = [...server.envRules, { attribute, pattern, anyCase, sets }];
  return undefined;
}

/** Where a directive of a server stands. */
export interface Here {
  readonly directive: Directive;
  readonly around: Around;
  readonly common: Common;
  readonly path: (text: string) => string;
}
/** Answers what is wrong. */
type Apply = (server: Draft, args: readonly string[], here: Here) => string | undefined;

const redirect =
  (name: string): Apply =>
  (server, args) => {
    const read = readAliasRedirect(name, args);
    if (typeof read === 'string') return read;
    server.redirects = [...server.redirects, read];
    return undefined;
  };

const alias =
  (isRegex: boolean, isScript: boolean): Apply =>
  (server, [from = '', to], { directive, path }) => {
    if (to === undefined) return `${directive.name} must have two arguments when used globally`;
    if (isRegex && typeof patternOrFault(from, '') === 'string')
      return 'Regular expression could not be compiled.';
    server.aliases = [...server.aliases, { from, isRegex, to: path(to), isScript }];
    return undefined;
  };

export const SERVER_DIRECTIVES: Readonly<Record<string, Apply>> = wordTable<
  Readonly<Record<string, Apply>>
>({
  listen: (_server, args, { around, common }) =>
    around === 'server' ? listen(args, common) : 'Listen cannot occur within <VirtualHost> section',
  servername: (server, [name = '']) => {
    const [, host, port] = /^(?:\w+:\/\/)?([^:/]*)(?::(.*))?$/.exec(name) ?? [];
    if (port !== undefined && !isPort(port))
      return `The port number "${name}" is outside the appropriate range (i.e., 1..65535).`;
    server.name = host;
    server.port = port === undefined ? undefined : Number(port);
    return undefined;
  },
  serveralias: (server, args, { around }) => {
    if (around === 'server') return 'ServerAlias only used in <VirtualHost>';
    server.otherNames = [...server.otherNames, ...args];
    return undefined;
  },
  serveradmin: (server, [admin = '']) => {
    server.admin = admin;
    return undefined;
  },
  errorlog: (server, [file = ''], { path }) => {
    if (file.startsWith('|')) return 'not simulated: httpd: piping logs to a program';
    server.errorLog = path(file);
    return undefined;
  },
  logformat: (_server, [format = '', name], { common }) => {
    if (name !== undefined) common.formats.set(name, format);
    return checkFormat(format);
  },
  transferlog: customLog,
  customlog: customLog,
  alias: alias(false, false),
  scriptalias: alias(false, true),
  aliasmatch: alias(true, false),
  redirect: redirect('Redirect'),
  redirectpermanent: redirect('RedirectPermanent'),
  redirecttemp: redirect('RedirectTemp'),
  redirectmatch: redirect('RedirectMatch'),
  proxypass: (server, args) => proxyPass(server, args, false),
  proxypassmatch: (server, args) => proxyPass(server, args, true),
  proxypassreverse: (server, [from = '', to]) => {
    if (to === undefined) return NO_PATH('ProxyPassReverse');
    server.reverses = [...server.reverses, [from, to]];
    return undefined;
  },
  rewriteengine: (server, [word = ''], { directive }) => {
    if (!/^(on|off)$/i.test(word)) return `${directive.name} must be On or Off`;
    server.rewriting = { ...server.rewriting, isOn: word.toLowerCase() === 'on' };
    return undefined;
  },
  rewritebase: () => 'RewriteBase: only valid in per-directory config files',
  setenvif: (server, _args, { directive }) => setEnvIf(server, directive),
  setenvifnocase: (server, _args, { directive }) => setEnvIf(server, directive),
  accessfilename: (_server, args, { common }) => {
    common.overrideFiles = args;
    return undefined;
  },
  servertokens: (_server, [word = ''], { common }) => {
    const tokens = /^(full|os|min(imal)?|minor|major|prod(uctonly)?)$/i.exec(word)?.[1];
    if (tokens === undefined)
      return "ServerTokens takes 1 argument: 'Prod(uctOnly)', 'Major', 'Minor', 'Min(imal)', 'OS', or 'Full'";
    common.tokens = tokens.toLowerCase();
    return undefined;
  },
  keepalive: (_server, [word = ''], { common }) => {
    if (!/^(on|off)$/i.test(word)) return 'KeepAlive must be On or Off';
    common.keepsAlive = word.toLowerCase() === 'on';
    return undefined;
  },
});
