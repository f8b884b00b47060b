/** Real mode options, from flags or from a JSON file with the same names. Flags take precedence. */
import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { DEFAULT_DOMAIN, isReferenceError, parseReference } from '../api/index.ts';
import { decodeTextFile } from '../host/platform/text-file.ts';
import { readSnapshots } from './snapshots/read.ts';
import { isHostName, parseRange } from './online/address-rule.ts';

/** Each flag's name, value placeholder, default and one line of help. */
export const FLAGS = [
  ['port', 'PORT', '4180', 'Port to listen on'],
  ['listen', 'ADDRESS', '127.0.0.1', 'Address to listen on; use 0.0.0.0 for a class'],
  ['host', 'ADDRESS', '', 'Alias for --listen'],
  ['public', 'URL', '', 'Public URL of the page behind a reverse proxy'],
  ['cert', 'FILE', '', 'TLS certificate (requires --key)'],
  ['key', 'FILE', '', 'TLS private key (requires --cert)'],
  [
    'sessions',
    'N',
    '10',
    "Maximum number of running clusters, including the teacher's; other users wait in a queue",
  ],
  ['nodes-max', 'N', '7', 'Maximum number of nodes per cluster'],
  ['memory', 'SIZE', '1g', 'Memory limit per node'],
  ['cpus', 'N', '0', 'CPU limit per node; 0 means no limit'],
  ['pids', 'N', '2000', 'Process limit per node'],
  ['disk', 'SIZE', '4g', 'Disk size per node'],
  ['disk-rate', 'SIZE', '200m', 'Disk read and write limit per node, per second'],
  ['idle', 'TIME', '30m', 'Power off a cluster after it is idle for this long'],
  ['total', 'TIME', '4h', 'Power off a cluster after it has run for this long'],
  ['resume', 'TIME', '10m', 'How long clusters keep running after the server stops'],
  [
    'keep',
    'TIME',
    '28d',
    'How long to keep a powered-off cluster. If disk space is short, the oldest are deleted earlier, but not within 8 days unless you set this option',
  ],
  ['on-interrupt', 'HOW', 'ask', 'What Ctrl-C does with clusters: ask, keep or delete'],
  ['images', 'FOLDER', '', 'Folder of "docker save" archives with images for all clusters'],
  [
    'repo',
    'NAME=FOLDER',
    '',
    "Let nodes clone this checkout's last commit as OWNER/NAME (repeatable)",
  ],
  ['include', 'PATH', '', 'With --repo, add an ignored or secret file or folder (repeatable)'],
  [
    'online',
    'LEVEL',
    '',
    'Experimental: let nodes pull from Docker Hub (images), or also reach public hosts (web)',
  ],
  ['hub', 'URL', '', 'With --online, a mirror to use instead of Docker Hub'],
  [
    'pull',
    'IMAGE',
    '',
    'With --online, download this image into the cache at startup (repeatable)',
  ],
  ['cache', 'SIZE', '20g', 'With --online, the size of the image cache'],
  ['pulls', 'N', '20', 'With --online, new images per cluster in six hours'],
  ['transfer', 'SIZE', '10g', 'With --online, new layers and web traffic per cluster in six hours'],
  [
    'allow',
    'NAME',
    '',
    'With --online web, reach only these hosts, such as example.com or *.example.com (repeatable)',
  ],
  ['deny', 'CIDR', '', 'With --online, never connect to these addresses (repeatable)'],
  ['state', 'FOLDER', '/var/lib/drydock', 'Folder for node disks and the audit log'],
  [
    'driver',
    'NAME',
    'local',
    'Where nodes run: local, docker or swarm. The last two use DOCKER_HOST, which students can take over',
  ],
  ['together', '', '', 'With --driver swarm, run all nodes of a cluster on the same host'],
  [
    'attach',
    'HOST...',
    '',
    'Attach to an existing swarm, such as tcp://10.0.0.5:2376 or unix:///run/docker.sock',
  ],
  [
    'attach-write',
    '',
    '',
    'Let the teacher change the attached swarm, which is read-only by default',
  ],
  ['config', 'FILE', '', 'Read options from a JSON file'],
  ['check', '', '', 'Check that the host meets the requirements, then exit'],
  [
    'delete-clusters',
    '',
    '',
    'Delete all clusters in --state, then exit. Join links and class lists are kept',
  ],
  ['systemd', '', '', 'Print a systemd unit with these options, then exit'],
  [
    'install',
    '',
    '',
    'Install missing packages, raise kernel limits, and start Drydock as a systemd service',
  ],
] as const;

const HELP_COLUMN = 24;
/** Splits help text at spaces into lines that fit an 80-column terminal. */
const HELP_LINE = /\S.{0,55}(?= |$)/g;

export function usageOf(calledAs: string): string {
  const flags = FLAGS.map(([name, value, preset, help]) => {
    const lines = `${help}${preset === '' ? '' : ` (default ${preset})`}`.match(HELP_LINE)!;
    const flag = `  --${name} ${value}`.padEnd(HELP_COLUMN);
    return flag + lines.join(`\n${' '.repeat(HELP_COLUMN)}`);
  });
  const summary = 'Serve the page with real Docker engines (requires root on Linux)';
  return [`Usage:  ${calledAs} [OPTIONS]`, '', summary, '', 'Options:', ...flags].join('\n');
}

const UNITS: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };
export const DAY_MS = 86_400_000;
const TIMES: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: DAY_MS };
/** A week and a day, so that a cluster is there at next week's class. */
const PROTECT_MS = 8 * DAY_MS;

/** A JSON number or its digits as text. `z.coerce` would also take "", null and true. */
const numeric = (kind: 'number' | 'whole number', low: number, high: number) =>
  z.unknown().transform((value, context) => {
    const isDigits = typeof value === 'string' && /^(\d+|\d*\.\d+)$/.test(value.trim());
    const number = isDigits || typeof value === 'number' ? Number(value) : Number.NaN;
    const fits = number >= low && number <= high;
    if (fits && (kind === 'number' || Number.isInteger(number))) return number;
    const message = `expected a ${kind} from ${low} to ${high}, not ${JSON.stringify(value)}`;
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  });
const whole = (low: number, high: number) => numeric('whole number', low, high);
const scaled = (units: Readonly<Record<string, number>>, example: string) =>
  z.string(`expected a string such as ${example}`).transform((text, context) => {
    const match = /^(\d+(?:\.\d+)?)([a-z])$/.exec(text.toLowerCase());
    const unit = units[match?.[2] ?? ''];
    if (match && unit) return Number(match[1]) * unit;
    context.addIssue({ code: 'custom', message: `expected a value such as ${example}` });
    return z.NEVER;
  });

const origin = z.string().transform((text, context) => {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const isWhole = url?.pathname === '/' && url.search === '' && /^https?:$/.test(url.protocol);
  if (text === '' || isWhole) return url?.origin ?? '';
  context.addIssue({ code: 'custom', message: 'expected a URL such as https://drydock.example' });
  return z.NEVER;
});

const mirror = z
  .string()
  .refine((text) => !text.includes('@'), "pulls are anonymous, so the URL can't have a login")
  .transform((text, context) => {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    if (text === '') return '';
    // As for dockerd, the path may end in the API's own prefix.
    if (url && /^https?:$/.test(url.protocol) && url.search + url.hash === '')
      return url.origin + url.pathname.replace(/(\/v2)?\/*$/, '');
    context.addIssue({ code: 'custom', message: 'expected a URL such as https://mirror.example' });
    return z.NEVER;
  });
const publicImage = z.string().superRefine((text, context) => {
  const image = parseReference(text);
  const refuse = (why: string) =>
    context.addIssue({ code: 'custom', message: `"${text}": ${why}` });
  if (isReferenceError(image)) refuse(image.referenceError);
  else if (image.domain !== DEFAULT_DOMAIN) refuse("the cache holds only Docker Hub's images");
  else if (image.path.startsWith('lab/')) refuse('lab/ images are built in');
});
const hostName = z
  .string()
  .toLowerCase()
  .refine(
    (text) => isHostName(text.replace(/^\*\./, 'a.')),
    'expected a name such as example.com or *.example.com',
  );
const range = z.string().refine(parseRange, 'expected an address range such as 192.0.2.0/24');

const OPTIONS = z.strictObject({
  port: whole(0, 65_535),
  listen: z.string().min(1, 'expected an address such as 0.0.0.0'),
  public: origin,
  cert: z.string(),
  key: z.string(),
  sessions: whole(1, 1000),
  'nodes-max': whole(1, 7),
  memory: scaled(UNITS, '512m or 2g'),
  cpus: numeric('number', 0, 1024),
  pids: whole(100, 1_000_000),
  disk: scaled(UNITS, '4g'),
  'disk-rate': scaled(UNITS, '200m'),
  idle: scaled(TIMES, '30m or 2h'),
  total: scaled(TIMES, '4h'),
  resume: scaled(TIMES, '10m'),
  keep: scaled(TIMES, '24h or 14d'),
  'on-interrupt': z.enum(['ask', 'keep', 'delete']),
  images: z.string(),
  repo: z.array(z.string()),
  include: z.array(z.string()),
  online: z.enum(['', 'images', 'web'], 'expected images or web'),
  hub: mirror,
  pull: z.array(publicImage),
  cache: scaled(UNITS, '20g'),
  pulls: whole(0, 100_000),
  transfer: scaled(UNITS, '10g'),
  allow: z.array(hostName),
  deny: z.array(range),
  state: z.string().startsWith('/', 'expected an absolute path'),
  driver: z.enum(['local', 'docker', 'swarm']),
  together: z.boolean(),
  attach: z.array(z.string().min(1)),
  'attach-write': z.boolean(),
  check: z.boolean(),
  'delete-clusters': z.boolean(),
  systemd: z.boolean(),
  install: z.boolean(),
});

export type Options = z.infer<typeof OPTIONS> & {
  /** How long a powered-off cluster is kept even if disk space is short; 0 with an explicit `--keep`. */
  readonly protect: number;
};

/** Parser settings for a flag that takes several values, such as the hosts of `--attach`. */
const MANY = { type: 'string', multiple: true } as const;
const SWITCH = { type: 'boolean' } as const;

export const asksForHelp = (args: readonly string[]): boolean =>
  args.includes('--help') || args.includes('-h');

/**
 * Checks the files named in the options early, so that a backend that can't start fails before it takes over
 * the previous backend's clusters.
 */
function checkFiles(options: Options): Options {
  const { cert, key } = options;
  if ((cert === '') !== (key === '')) throw new Error('--cert and --key must be used together');
  const { check, systemd, install, attach } = options;
  if (options['delete-clusters'] && (check || systemd || install || attach.length > 0))
    throw new Error(
      "--delete-clusters can't be used with --check, --systemd, --install or --attach",
    );
  if (attach.length > 0 && options.repo.length > 0)
    throw new Error("--repo can't be used with --attach");
  if (options.repo.length > 0 && !existsSync('/usr/bin/git'))
    throw new Error('--repo needs git, which the nodes share with this host');
  readSnapshots(options);
  for (const name of ['cert', 'key', 'images'] as const) {
    const path = options[name];
    if (path !== '' && !existsSync(path))
      throw new Error(`--${name}: no such file or folder: ${path}`);
  }
  return options;
}

type Settings = Record<string, unknown>;

/** Refuses a level that the driver can't support, and options that would have no effect without a level. */
function checkOnline({ online, driver, attach }: Options, given: Settings): void {
  const stray = ['hub', 'pull', 'cache', 'pulls', 'transfer', 'allow', 'deny'].find(
    (name) => name in given,
  );
  if (online === '' && stray) throw new Error(`--${stray} needs --online`);
  if (online !== '' && attach.length > 0) throw new Error("--online can't be used with --attach");
  if (online === 'web' && driver !== 'local')
    throw new Error(
      `--online web can't be used with --driver ${driver}, whose nodes have no DNS. Use --online images`,
    );
}

/**
 * Options that aren't allowed in a config file. There, `install` and `delete-clusters` would act at every
 * start of the service, and `config` would have no effect.
 */
const ONLY_FLAGS = ['install', 'delete-clusters', 'config'];

function readSettings(file: string): Settings {
  try {
    const settings: unknown = JSON.parse(decodeTextFile(readFileSync(file)));
    if (typeof settings !== 'object' || settings === null || Array.isArray(settings))
      throw new Error('expected a JSON object such as { "sessions": 31 }');
    const flag = ONLY_FLAGS.find((name) => name in settings);
    if (flag !== undefined) throw new Error(`"${flag}" can only be set on the command line`);
    return { ...settings };
  } catch (error) {
    throw new Error(`--config ${file}: ${(error as Error).message}`);
  }
}

/** `host` is an alias for `listen`. */
function withoutAlias({ host = '', ...rest }: Settings): Settings {
  return host === '' ? rest : { ...rest, listen: host };
}

/** Parses the options. If they are invalid, throws an Error with a message for the user. */
export function readOptions(args: readonly string[]): Options {
  const known = Object.fromEntries(FLAGS.map(([name]) => [name, { type: 'string' as const }]));
  const { values, positionals } = parseArgs({
    args: [...args],
    options: {
      ...known,
      attach: MANY,
      repo: MANY,
      include: MANY,
      pull: MANY,
      allow: MANY,
      deny: MANY,
      'attach-write': SWITCH,
      together: SWITCH,
      check: SWITCH,
      systemd: SWITCH,
      install: SWITCH,
      'delete-clusters': SWITCH,
    },
    allowPositionals: true,
  });
  const { attach, config, ...single }: Settings = values;
  const named = (attach ?? []) as readonly string[];
  const [stray] = positionals;
  if (stray !== undefined && named.length === 0) throw new Error(`unexpected argument "${stray}"`);
  const { config: _, ...presets } = Object.fromEntries(
    FLAGS.map(([name, , preset]) => [name, preset]),
  );
  const file = config as string | undefined;
  const fromFile = file === undefined ? {} : readSettings(file);
  const flags = { ...single, ...(named.length > 0 ? { attach: [...named, ...positionals] } : {}) };
  const unset = {
    attach: [],
    repo: [],
    include: [],
    pull: [],
    allow: [],
    deny: [],
    'attach-write': false,
    together: false,
    check: false,
    systemd: false,
    install: false,
    'delete-clusters': false,
  };
  const layers = [presets, unset, fromFile, flags].map(withoutAlias);
  const { success, data, error } = OPTIONS.safeParse(Object.assign({}, ...layers));
  if (success) {
    const given = { ...fromFile, ...flags };
    const options = { ...data, protect: 'keep' in given ? 0 : PROTECT_MS };
    checkOnline(options, given);
    return checkFiles(options);
  }
  const { path, message } = error.issues[0]!;
  // Unknown flags were rejected above, so a validation issue without a path must come from the config file.
  if (path.length === 0) throw new Error(`--config ${file}: ${message}`);
  const name = String(path[0]);
  const isFlag = name in withoutAlias(flags);
  throw new Error(`${isFlag ? `--${name}` : `--config ${file}: "${name}"`}: ${message}`);
}
