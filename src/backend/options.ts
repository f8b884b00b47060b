/** What real mode can be told: by flags, or by a JSON file with the same names (flags win). */
import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { z } from 'zod';

/** Name, what it stands for, its default, and one line of help. */
const FLAGS = [
  ['port', 'PORT', '4180', 'port of the page'],
  ['listen', 'ADDRESS', '127.0.0.1', 'where to listen; 0.0.0.0 opens it to a class'],
  ['host', 'ADDRESS', '', 'the same'],
  ['public', 'URL', '', 'address of the page for browsers, where a proxy (nginx) stands before it'],
  ['cert', 'FILE', '', 'TLS certificate (with --key)'],
  ['key', 'FILE', '', 'its private key'],
  ['sessions', 'N', '10', 'clusters at once; who comes later waits'],
  ['nodes-max', 'N', '7', 'machines in a cluster'],
  ['memory', 'SIZE', '1g', 'memory of a machine'],
  ['cpus', 'N', '0', 'processors of a machine; 0 is all'],
  ['pids', 'N', '2000', 'processes of a machine'],
  ['disk', 'SIZE', '4g', 'disk of a machine'],
  ['disk-rate', 'SIZE', '200m', 'what a machine reads or writes in a second'],
  ['idle', 'TIME', '30m', 'a cluster that nobody used for so long ends'],
  ['total', 'TIME', '4h', 'and any cluster after so long'],
  ['resume', 'TIME', '10m', 'clusters run on so long when the backend has ended without Ctrl-C'],
  ['keep', 'TIME', '24h', 'what ended by one of these limits can be had back for so long'],
  ['images', 'FOLDER', '', 'archives of "docker save" that every machine has'],
  ['state', 'FOLDER', '/var/lib/drydock', 'disks, and the audit log'],
  [
    'driver',
    'NAME',
    'local',
    'where machines stand: local, or docker or swarm (DOCKER_HOST, which pupils can take over)',
  ],
  ['together', '', '', 'with --driver swarm: all machines of a cluster on one of its nodes'],
  [
    'attach',
    'HOST...',
    '',
    'show a swarm that runs already: tcp://10.0.0.5:2376, unix:///run/docker.sock',
  ],
  ['attach-write', '', '', 'let the teacher change that swarm; without it, all only look'],
  ['config', 'FILE', '', 'these settings as JSON'],
  ['check', '', '', 'only tell what the host lacks for these settings'],
  ['systemd', '', '', 'only print a unit for systemd that starts this with these settings'],
  ['install', '', '', 'install what the host lacks, raise its limits, and start this as that unit'],
] as const;

export function usageOf(calledAs: string): string {
  const flags = FLAGS.map(([name, value, preset, help]) => {
    const flag = `  --${name} ${value}`.padEnd(22);
    return `${flag}${help}${preset === '' ? '' : ` (${preset})`}`;
  });
  return [`usage: ${calledAs} [FLAGS]`, '', ...flags].join('\n');
}

const UNITS: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };
const TIMES: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000 };

const whole = (low: number, high: number) => z.coerce.number().int().min(low).max(high);
const scaled = (units: Readonly<Record<string, number>>, example: string) =>
  z.string().transform((text, context) => {
    const match = /^(\d+(?:\.\d+)?)([a-z])$/.exec(text.toLowerCase());
    const unit = units[match?.[2] ?? ''];
    if (match && unit) return Number(match[1]) * unit;
    context.addIssue({ code: 'custom', message: `write it like ${example}` });
    return z.NEVER;
  });

const origin = z.string().transform((text, context) => {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const isWhole = url?.pathname === '/' && url.search === '' && /^https?:$/.test(url.protocol);
  if (text === '' || isWhole) return url?.origin ?? '';
  context.addIssue({ code: 'custom', message: 'write it like https://drydock.example' });
  return z.NEVER;
});

const OPTIONS = z.strictObject({
  port: whole(0, 65_535),
  listen: z.string().min(1),
  public: origin,
  cert: z.string(),
  key: z.string(),
  sessions: whole(1, 1000),
  'nodes-max': whole(1, 7),
  memory: scaled(UNITS, '512m or 2g'),
  cpus: z.coerce.number().min(0).max(1024),
  pids: whole(100, 1_000_000),
  disk: scaled(UNITS, '4g'),
  'disk-rate': scaled(UNITS, '200m'),
  idle: scaled(TIMES, '30m or 2h'),
  total: scaled(TIMES, '4h'),
  resume: scaled(TIMES, '10m'),
  keep: scaled(TIMES, '24h'),
  images: z.string(),
  state: z.string().startsWith('/'),
  driver: z.enum(['local', 'docker', 'swarm']),
  together: z.boolean(),
  attach: z.array(z.string().min(1)),
  'attach-write': z.boolean(),
  check: z.boolean(),
  systemd: z.boolean(),
  install: z.boolean(),
});

export type Options = z.infer<typeof OPTIONS>;

/** Several hosts may follow it. */
const MANY = { type: 'string', multiple: true } as const;
const SWITCH = { type: 'boolean' } as const;

/** Was asked for, and is no mistake. */
export class Help extends Error {}

/** A start that must fail fails before it takes over the clusters that wait for it. */
function checkFiles(options: Options): Options {
  const { cert, key } = options;
  if ((cert === '') !== (key === '')) throw new Error('--cert and --key belong together');
  for (const name of ['cert', 'key', 'images'] as const) {
    const path = options[name];
    if (path !== '' && !existsSync(path)) throw new Error(`--${name}: there is no ${path}`);
  }
  return options;
}

function readSettings(file: string): object {
  try {
    const text = readFileSync(file, 'utf8').replace(/^\uFEFF/, '');
    return { ...(JSON.parse(text) as object) };
  } catch (error) {
    throw new Error(`--config ${file}: ${(error as Error).message}`);
  }
}

/** Throws an Error whose message is for the person who typed it. */
export function readOptions(args: readonly string[]): Options {
  if (args.includes('--help')) throw new Help();
  const known = Object.fromEntries(FLAGS.map(([name]) => [name, { type: 'string' as const }]));
  const { values, positionals } = parseArgs({
    args: [...args],
    options: {
      ...known,
      ...{ attach: MANY, 'attach-write': SWITCH, together: SWITCH },
      ...{ check: SWITCH, systemd: SWITCH, install: SWITCH },
    },
    allowPositionals: true,
  });
  const { attach, ...single }: Record<string, unknown> = values;
  const named = (attach ?? []) as readonly string[];
  const [stray] = positionals;
  if (stray !== undefined && named.length === 0) throw new Error(`What is "${stray}"?`);
  const presets = Object.fromEntries(FLAGS.map(([name, , preset]) => [name, preset]));
  const file = single['config'] as string | undefined;
  const fromFile = file === undefined ? {} : readSettings(file);
  // The service would install itself at each start.
  if ('install' in fromFile) throw new Error(`--config ${file}: "install" is only a flag`);
  const hosts = named.length > 0 ? { attach: [...named, ...positionals] } : {};
  const unset = {
    ...{ attach: [], 'attach-write': false, together: false },
    ...{ check: false, systemd: false, install: false },
  };
  const {
    config: _,
    host,
    ...all
  }: Record<string, unknown> = {
    ...{ ...presets, ...unset, ...fromFile, ...single, ...hosts },
  };
  if (host !== '') all['listen'] = host;
  const { success, data, error } = OPTIONS.safeParse(all);
  if (success) return checkFiles(data);
  const [issue] = error.issues;
  const name = issue!.path.length > 0 ? `--${String(issue!.path[0])}: ` : '';
  throw new Error(`${name}${issue!.message}`);
}
