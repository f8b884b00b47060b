/** Makes settings of a configuration, and refuses what httpd would refuse in its words. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { patternOrFault } from '../patterns.ts';
import { WITHOUT_EFFECT, checkDirective, type Around } from './directives.ts';
import { BARE, NO_REWRITING, isLocal, withDirectives } from './local.ts';
import { readCondition, readRule } from './rewrite-syntax.ts';
import { ignoredIn } from './ignored.ts';
import { readServerTls } from './secure.ts';
import { SERVER_DIRECTIVES, type Common, type Draft, type Here } from './server-directives.ts';
import type { RewriteCondition, Section, Server, Settings } from './settings.ts';
import { ConfigFault, faultAt, type Directive, type Reading } from './syntax.ts';
import { reportIgnored } from '../ignored-settings.ts';

export interface Read {
  readonly settings: Settings;
  readonly warnings: readonly string[];
}

export function* readSettings(reading: Reading): Sys<Read> {
  const mpms = reading.modules.filter((name) => name.startsWith('mpm_')).length;
  if (mpms !== 1) {
    const what = mpms === 0 ? 'No MPM loaded.' : 'More than one MPM loaded.';
    throw new ConfigFault(`AH00534: httpd: Configuration error: ${what}`);
  }
  const common: Common = {
    reading,
    ports: new Set(),
    hosts: [],
    formats: new Map(),
    balancers: {},
    overrideFiles: ['.htaccess'],
    tokens: 'Full',
    keepsAlive: true,
    warnings: [],
  };
  const prefix = reading.serverRoot;
  const main = emptyServer(`${prefix}/htdocs`, `${prefix}/logs/error_log`);
  const later = yield* readServer(main, reading.directives, 'server', common);
  // The main server's settings are what the others begin with, wherever they stand.
  for (const directive of later) common.hosts.push(yield* readHost(directive, main, common));
  const { ports, hosts, overrideFiles, tokens, keepsAlive, balancers } = common;
  for (const server of [main, ...hosts]) yield* checkLogs(server);
  yield* reportIgnored('httpd', ignoredIn(reading.directives));
  const last = (wanted: string) =>
    reading.directives.findLast(({ name }) => name.toLowerCase() === wanted)?.args[0];
  const isPrefork = reading.modules.includes('mpm_prefork');
  const settings: Settings = {
    user: last('user'),
    group: last('group'),
    pidFile: last('pidfile')?.replace(/^(?!\/)/, `${prefix}/`),
    prefix,
    modules: reading.modules,
    ports: [...ports],
    backlog: Number(last('listenbacklog')) || 511,
    capacity: {
      workers: Number(last('maxrequestworkers') ?? last('maxclients')) || (isPrefork ? 256 : 400),
      keepsWorker: !reading.modules.includes('mpm_event'),
      idleUs: Number(last('keepalivetimeout') ?? 5) * 1e6 || 5e6,
      requestsMax: (Number(last('maxkeepaliverequests') ?? 100) || Infinity) + 1,
    },
    main,
    hosts,
    overrideFiles,
    tokens,
    keepsAlive,
    balancers,
    tls: yield* readServerTls(reading, hosts, main),
  };
  return { settings, warnings: [...reading.warnings, ...common.warnings] };
}

function emptyServer(root: string, errorLog: string): Draft {
  return {
    addresses: [],
    name: undefined,
    port: undefined,
    otherNames: [],
    root,
    errorLog,
    admin: '[no address given]',
    logs: [],
    aliases: [],
    redirects: [],
    passes: [],
    reverses: [],
    envRules: [],
    rewriting: NO_REWRITING,
    sections: [],
    directives: [],
  };
}

function* readHost(directive: Directive, main: Server, common: Common): Sys<Server> {
  const own = emptyServer(main.root, main.errorLog);
  own.admin = main.admin;
  own.addresses = directive.args.map((one) => (/:(\d+|\*)$/.test(one) ? one : `${one}:*`));
  yield* readServer(own, directive.block!, '<VirtualHost', common);
  return {
    ...own,
    logs: own.logs.length > 0 ? own.logs : main.logs,
    aliases: [...own.aliases, ...main.aliases],
    redirects: [...own.redirects, ...main.redirects],
    passes: [...own.passes, ...main.passes],
    reverses: [...own.reverses, ...main.reverses],
    envRules: [...main.envRules, ...own.envRules],
    sections: [...main.sections, ...own.sections],
    directives: [...main.directives, ...own.directives],
  };
}

/** Answers the virtual hosts in it. */
function* readServer(
  server: Draft,
  directives: readonly Directive[],
  around: Around,
  common: Common,
): Sys<readonly Directive[]> {
  const hosts: Directive[] = [];
  const { serverRoot } = common.reading;
  const path = (text: string) => (text.startsWith('/') ? text : `${serverRoot}/${text}`);
  let conditions: readonly RewriteCondition[] = [];
  for (const directive of directives) {
    checkDirective(directive, common.reading.modules, around);
    const name = directive.name.toLowerCase();
    if (name === '<virtualhost') {
      if (around !== 'server')
        throw faultAt(`<VirtualHost not allowed in ${around}> context`, directive);
      hosts.push(directive);
    } else if (name === 'rewritecond') {
      const condition = readCondition(directive.args);
      if (typeof condition === 'string') throw faultAt(condition, directive);
      conditions = [...conditions, condition];
    } else if (name === 'rewriterule') {
      const rule = readRule(directive.args, conditions);
      if (typeof rule === 'string') throw faultAt(rule, directive);
      conditions = [];
      server.rewriting = { ...server.rewriting, rules: [...server.rewriting.rules, rule] };
    } else if (SECTION.test(name)) {
      const section = readSection(directive, common);
      if (section) server.sections = [...server.sections, section];
    } else {
      const fault = yield* apply(server, directive, { directive, around, common, path });
      if (fault !== undefined) throw faultAt(fault, directive);
    }
  }
  return hosts;
}

const SECTION = /^<(directory|files|location|proxy)(match)?$/;
const KINDS = {
  directory: 'Directory',
  files: 'Files',
  location: 'Location',
  proxy: 'Proxy',
} as const;

/** Tried out at once, so that mistakes in it show at the start. */
function readSection(directive: Directive, common: Common): Section | undefined {
  const { name, args, block = [] } = directive;
  const [, word = '', match] = SECTION.exec(name.toLowerCase())!;
  const isRegex = match !== undefined || args[0] === '~';
  const pattern = (args[0] === '~' ? args[1] : args[0]) ?? '';
  if (isRegex && typeof patternOrFault(pattern, '') === 'string')
    throw faultAt('Regex could not be compiled', directive);
  const kind = KINDS[word as keyof typeof KINDS];
  if (kind === 'Proxy' && pattern.startsWith('balancer://')) {
    common.balancers[pattern.slice(11)] = membersOf(block);
    return undefined;
  }
  const inner: Section[] = [];
  const own: Directive[] = [];
  for (const one of block) {
    checkDirective(one, common.reading.modules, name);
    const plain = one.name.toLowerCase();
    if (kind === 'Directory' && /^(alias|proxypass(match)?)$/.test(plain))
      throw faultAt(
        plain === 'alias'
          ? 'Alias cannot occur within directory context'
          : `${one.name} cannot occur within <Directory> section`,
        one,
      );
    if (/^<files(match)?$/.test(plain)) inner.push(readSection(one, common)!);
    else if (/^<limit(except)?$/.test(plain)) own.push(one);
    else if (isLocal(plain)) own.push(one);
    else refuseUnknown(one);
  }
  withDirectives(BARE, own);
  return { kind, pattern: tidied(kind, pattern, isRegex), isRegex, directives: own, inner };
}

const tidied = (kind: Section['kind'], pattern: string, isRegex: boolean) =>
  kind === 'Directory' && !isRegex ? pattern.replace(/(.)\/+$/, '$1') : pattern;

const membersOf = (block: readonly Directive[]) =>
  block
    .filter(({ name }) => name.toLowerCase() === 'balancermember')
    .map(({ args }) => args[0] ?? '');

function refuseUnknown(directive: Directive): void {
  if (WITHOUT_EFFECT.has(directive.name.toLowerCase())) return;
  const name = directive.name.replace(/^<(.*)$/, '<$1>');
  throw new ConfigFault(`not simulated: httpd: the directive "${name}"`);
}

/** A directive of a server; answers what is wrong with it. */
function* apply(server: Draft, directive: Directive, here: Here): Sys<string | undefined> {
  const name = directive.name.toLowerCase();
  const known = SERVER_DIRECTIVES[name];
  if (known) return known(server, directive.args, here);
  if (name === 'documentroot') {
    const root = here.path(directive.args[0]!).replace(/(.)\/+$/, '$1');
    return yield* documentRoot(server, root, here.around, here.common);
  }
  if (isLocal(name)) withDirectives(BARE, [directive]);
  else if (!name.startsWith('ssl')) refuseUnknown(directive);
  server.directives = [...server.directives, directive];
  return undefined;
}

function* documentRoot(
  server: Draft,
  root: string,
  around: Around,
  common: Common,
): Sys<string | undefined> {
  const stat = yield* sys.attempt(sys.stat(root));
  server.root = root;
  if (!(stat instanceof SysError) && stat.type === 'dir') return undefined;
  if (around === 'server') return `DocumentRoot '${root}' is not a directory, or is not readable`;
  common.warnings.push(`AH00112: Warning: DocumentRoot [${root}] does not exist`);
  return undefined;
}

/** The folders of logs have to be there. */
function* checkLogs({ errorLog, logs }: Server): Sys<void> {
  const files = [{ file: errorLog, what: 'AH02291: Cannot access directory' }, ...logs];
  for (const log of files) {
    const folder = log.file.slice(0, log.file.lastIndexOf('/') + 1);
    if (folder === '/proc/self/fd/' || (yield* sys.exists(folder))) continue;
    const what =
      'what' in log
        ? `${log.what} '${folder}' for main error log`
        : `AH02297: Cannot access directory '${folder}' for log file '${log.file}' defined at ${log.at}`;
    throw new ConfigFault(
      `(2)No such file or directory: ${what}\nAH00014: Configuration check failed`,
    );
  }
}
