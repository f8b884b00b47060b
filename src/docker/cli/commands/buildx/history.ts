/** `docker buildx history` (docker/buildx `commands/history`), except for what only Docker Desktop shows. */
import { tabulate } from '../../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  BuildxDisplay,
  chooseBuilder,
  forgetBuild,
  isDisplayMode,
  pastBuild,
  pastBuilds,
  replay,
  type PastBuild,
} from '../../buildx/index.ts';
import { anyArgs, atMost, cobra, noArgs, type Group } from '../../command.ts';
import type { Environment } from '../../config-file.ts';
import { CliError, notSimulated } from '../../errors.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { ago } from '../../format/text.ts';
import { nowSeconds, out } from '../../invocation.ts';
import { GROUP_FLAGS, buildxCommand } from './flags.ts';
import { unsimulated } from './unsimulated.ts';

interface Row {
  readonly build: PastBuild;
  readonly now: number;
  readonly builder: string;
}

const columns: Columns<Row> = {
  type: '*history.lsContext',
  columns: {
    Ref: ['BUILD ID', ({ build }) => build.ref],
    Name: ['NAME', ({ build }) => nameOf(build)],
    Status: ['STATUS', ({ build }) => statusOf(build)],
    CreatedAt: ['CREATED AT', ({ build, now }) => ago(now, build.createdAt / 1e6)],
    Duration: ['DURATION', ({ build, now }) => lasted(build, now)],
    Link: ['', () => ''],
  },
};

const TABLE = 'table {{.Ref}}\t{{.Name}}\t{{.Status}}\t{{.CreatedAt}}\t{{.Duration}}\t{{.Link}}';

function statusOf({ completedAt, error }: PastBuild): string {
  if (completedAt === undefined) return 'Running';
  return error === '' ? 'Completed' : 'Error';
}

/** A build's display name: the base name of its context, plus the target. */
function nameOf({ attributes, folder }: PastBuild): string {
  const context = attributes.get('context') ?? folder;
  const target = attributes.get('target') ?? '';
  const name = context.slice(context.lastIndexOf('/') + 1);
  if (target === '') return name;
  return name === '' ? target : `${name} (${target})`;
}

function lasted({ createdAt, completedAt }: PastBuild, now: number): string {
  const seconds = (completedAt === undefined ? now : completedAt / 1e6) - createdAt / 1e6;
  const text =
    seconds < 60
      ? `${seconds.toFixed(1)}s`
      : `${Math.floor(seconds / 60)}m ${String(Math.floor(seconds % 60)).padStart(2)}s`;
  return completedAt === undefined ? `${text}+` : text;
}

const ls = buildxCommand({
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List build records',
  flags: [
    {
      name: 'filter',
      type: 'stringArray',
      help: 'Provide filter values (e.g., "status=error")',
    },
    {
      name: 'format',
      type: 'string',
      help: 'Format the output (default "table")',
      preset: 'table',
    },
    { name: 'local', type: 'bool', help: 'List records for current repository only' },
    { name: 'no-trunc', type: 'bool', help: "Don't truncate output" },
  ],
  args: noArgs,
  *run(c) {
    const builder = yield* chooseBuilder(c);
    if (c.flags.bool('local'))
      throw new CliError('could not find git repository for local filter: git not found');
    const tests = c.flags.list('filter').map(testOf);
    const now = yield* nowSeconds();
    const rows = (yield* pastBuilds(c.env, builder))
      .filter((build) => tests.every((test) => test(build)))
      .map((build) => ({ build, now, builder }));
    const format = c.flags.text('format');
    if (format === 'json') yield* out(rows.map(jsonLine).join(''));
    else yield* printRows(columns, rows, format === 'table' ? TABLE : format);
  },
});

function testOf(text: string): (build: PastBuild) => boolean {
  const [, name = '', operator = '', value = ''] = /^(\w+)(!?=)(.*)$/.exec(text) ?? [];
  if (!['status', 'ref'].includes(name)) throw notSimulated(`the build history filter ${text}`);
  return (build) =>
    (name === 'ref' ? build.ref === value : statusOf(build).toLowerCase() === value) ===
    (operator === '=');
}

function jsonLine({ build, builder }: Row): string {
  const time = (us: number) => new Date(us / 1000).toISOString();
  const { steps, completedAt } = build;
  return `${JSON.stringify({
    cached_steps: steps.cached,
    ...(completedAt === undefined ? {} : { completed_at: time(completedAt) }),
    completed_steps: steps.completed,
    created_at: time(build.createdAt),
    name: nameOf(build),
    ref: `${builder}/${builder}/${build.ref}`,
    status: statusOf(build),
    total_steps: steps.total,
  })}\n`;
}

const logs = buildxCommand({
  name: 'logs',
  usage: '[OPTIONS] [REF]',
  summary: 'Print the logs of a build record',
  flags: [
    {
      name: 'progress',
      type: 'string',
      help: 'Set type of progress output (plain, rawjson, tty) (default "plain")',
      preset: 'plain',
    },
  ],
  args: cobra(atMost(1)),
  *run(c) {
    const build = yield* pastBuild(c.env, yield* chooseBuilder(c), c.name);
    const mode = c.flags.text('progress');
    if (!isDisplayMode(mode)) throw new CliError(`invalid progress mode ${mode}`);
    const options = { mode, quiet: false, isDebug: false };
    yield* replay(build, yield* BuildxDisplay.open(options, ''));
  },
});

const rm = buildxCommand({
  name: 'rm',
  usage: '[OPTIONS] [REF...]',
  summary: 'Remove build records',
  flags: [{ name: 'all', type: 'bool', help: 'Remove all build records' }],
  args: anyArgs,
  *run(c) {
    const all = c.flags.bool('all');
    if (c.args.length === 0 && !all) throw new CliError('rm requires at least one argument');
    if (c.args.length > 0 && all)
      throw new CliError('rm requires either --all or at least one argument');
    const builder = yield* chooseBuilder(c);
    const refs = all ? (yield* pastBuilds(c.env, builder)).map(({ ref }) => ref) : c.args;
    for (const ref of refs) yield* forgetBuild(ref);
  },
});

function* inspect(env: Environment, ref: string, format: string): Sys<void> {
  const build = yield* pastBuild(env, 'default', ref);
  if (!['pretty', ''].includes(format)) throw notSimulated(`the build history format ${format}`);
  const { attributes, steps, error, createdAt } = build;
  const { unixUs } = yield* sys.clock();
  const rows = [
    ['Name', nameOf(build)],
    ['Target', attributes.get('target') ?? ''],
    ['Dockerfile', attributes.get('filename') ?? ''],
  ].filter(([, value]) => value !== '');
  const created = new Date(createdAt / 1000).toISOString().slice(0, 19).replace('T', ' ');
  rows.push(['Started', created], ['Duration', lasted(build, unixUs / 1e6)]);
  if (error !== '') rows.push(['Status', 'Error'], ['Error', error]);
  rows.push([
    'Build Steps',
    `${steps.total} (${Math.round((steps.cached / Math.max(1, steps.total)) * 100)}% cached)`,
  ]);
  yield* out(tabulate(rows.map(([key, value]) => `${key}:\t${value}\n`).join(''), 0, 1));
}

/** `history inspect` takes a build as its argument and also has a subcommand. */
const inspectGroup: Group = {
  kind: 'group',
  name: 'inspect',
  summary: 'Inspect a build record',
  flags: [
    ...GROUP_FLAGS,
    {
      name: 'format',
      type: 'string',
      help: 'Format the output (default "pretty")',
      preset: 'pretty',
    },
  ],
  commands: [
    unsimulated('attachment', '[OPTIONS] [REF [DIGEST]]', 'Inspect a build record attachment'),
  ],
  *run(args, flags, env) {
    if (args.length > 1) throw new CliError(`accepts at most 1 arg(s), received ${args.length}`);
    yield* inspect(env, args[0] ?? '', flags.text('format'));
  },
};

export const buildxHistory: Group = {
  kind: 'group',
  name: 'history',
  summary: 'Commands to work on build records',
  flags: GROUP_FLAGS,
  commands: [
    inspectGroup,
    unsimulated('export', '[OPTIONS] [REF...]', 'Export build records into Docker Desktop bundle', [
      { name: 'all', type: 'bool', help: 'Export all build records for the builder' },
      {
        name: 'finalize',
        type: 'bool',
        help: 'Ensure build records are finalized before exporting',
      },
      { name: 'output', short: 'o', type: 'string', help: 'Output file path' },
    ]),
    unsimulated('import', '[OPTIONS] -', 'Import build records into Docker Desktop', [
      { name: 'file', short: 'f', type: 'stringArray', help: 'Import from a file path' },
    ]),
    logs,
    ls,
    unsimulated('open', '[OPTIONS] [REF]', 'Open a build record in Docker Desktop'),
    rm,
    unsimulated('trace', '[OPTIONS] [REF]', 'Show the OpenTelemetry trace of a build record', [
      {
        name: 'addr',
        type: 'string',
        help: 'Address to bind the UI server (default "127.0.0.1:0")',
      },
      { name: 'compare', type: 'string', help: 'Compare with another build record' },
    ]),
  ],
};
