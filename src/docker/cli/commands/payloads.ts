/**
 * Shared create, inspect and remove commands for secrets and configs, parameterized by their differences
 * (docker/cli `cli/command/secret` and `cli/command/config`, which are near duplicates).
 */
import { EMPTY_CONTENT, NOT_INSPECTED, UNREADABLE_CONTENT } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';
import { type Config, type Secret } from '../../../api/index.ts';
import { humanDuration } from '../../../lib/go-compat/index.ts';
import { sys, SysError, type Sys } from '../../../linux/kernel/index.ts';
import { encodeFilters, get, remove } from '../client.ts';
import { atLeast, noArgs, type Command } from '../command.ts';
import { CliError } from '../errors.ts';
import { errnoText } from '../files.ts';
import { printRows, type Columns } from '../format/formatter.ts';
import { listFormat } from '../format/list-format.ts';
import { naturalCompare, secondsOf } from '../format/text.ts';
import { inspectAll, wantsPretty } from '../inspect.ts';
import { nowSeconds, out } from '../invocation.ts';
import { forEach } from './container/each.ts';
import { labelText } from './network/format.ts';
import { swarmObject } from '../swarm-shapes.ts';

export type Payload = Config | Secret;

interface Row<P> {
  readonly item: P;
  readonly now: number;
}

export interface PayloadKind<P extends Payload> {
  readonly noun: 'config' | 'secret';
  /** The table columns shown between the name and the timestamps. */
  readonly columns: Columns<Row<P>>['columns'];
  /** Formats an item for `inspect --pretty`. */
  readonly pretty: (item: P) => string;
}

/** Reads the content for `create` from a file, or from stdin for "-". */
export function* readContent(noun: 'config' | 'secret', file: string): Sys<Uint8Array> {
  const unreadable = inRelease(UNREADABLE_CONTENT)[noun];
  const data = yield* sys.attempt(sys.readInput(file, { isHeld: true }));
  if (data instanceof SysError)
    throw new CliError(unreadable(file, `open ${file}: ${errnoText(data)}`));
  const problem = inRelease(EMPTY_CONTENT);
  if (data.length === 0 && problem !== undefined) throw new CliError(unreadable(file, problem));
  return data;
}

const ago = (now: number, time: string) => `${humanDuration(now - secondsOf(time))} ago`;

export function payloadLs<P extends Payload>({ noun, columns }: PayloadKind<P>): Command {
  const own = Object.keys(columns).map((name) => `{{.${name}}}\t`);
  const table = `table {{.ID}}\t{{.Name}}\t${own.join('')}{{.CreatedAt}}\t{{.UpdatedAt}}`;
  return {
    kind: 'command',
    name: 'ls',
    usage: '[OPTIONS]',
    summary: `List ${noun}s`,
    aliases: ['list'],
    flags: [
      {
        name: 'filter',
        short: 'f',
        type: 'filter',
        help: 'Filter output based on conditions provided',
      },
      { name: 'format', type: 'string', help: `Pretty-print ${noun}s using a Go template` },
      { name: 'quiet', short: 'q', type: 'bool', help: 'Only display IDs' },
    ],
    args: noArgs,
    *run(c) {
      const filters = encodeFilters(c.flags.list<[string, string]>('filter'));
      const list = yield* get<P[]>(`/${noun}s`, { query: { filters } });
      const now = yield* nowSeconds();
      const rows = list
        .toSorted((a, b) => naturalCompare(a.Spec.Name, b.Spec.Name))
        .map((item) => ({ item, now }));
      const format = yield* listFormat(c, { table, quiet: '{{.ID}}', setting: `${noun}Format` });
      yield* printRows(
        { type: `*${noun}.${noun}Context`, columns: { ...COMMON, ...columns } },
        rows,
        format,
      );
    },
  };
}

const COMMON: Columns<Row<Payload>>['columns'] = {
  ID: ['ID', ({ item }) => item.ID],
  Name: ['NAME', ({ item }) => item.Spec.Name],
  CreatedAt: ['CREATED', ({ item, now }) => ago(now, item.CreatedAt)],
  UpdatedAt: ['UPDATED', ({ item, now }) => ago(now, item.UpdatedAt)],
  Labels: ['LABELS', ({ item }) => labelText(item.Spec.Labels)],
  Label: [
    undefined,
    ({ item }) =>
      (key: string) =>
        item.Spec.Labels?.[key] ?? '',
  ],
};

export function payloadInspect<P extends Payload>({ noun, pretty }: PayloadKind<P>): Command {
  const typed = noun === 'config' ? 'Config' : 'Secret';
  return {
    kind: 'command',
    name: 'inspect',
    usage: `[OPTIONS] ${noun.toUpperCase()} [${noun.toUpperCase()}...]`,
    summary: `Display detailed information on one or more ${noun}s`,
    flags: [
      {
        name: 'format',
        short: 'f',
        type: 'string',
        help: 'Format the output using the given Go template',
      },
      { name: 'pretty', type: 'bool', help: 'Print the information in a human friendly format' },
    ],
    args: atLeast(1),
    completes: [noun],
    *run({ flags, args }) {
      const find = (name: string) => get<P>(`/${noun}s/${name}`, { missing: [noun, name] });
      if (wantsPretty(noun, flags)) {
        let text = '';
        for (const name of args) text += pretty(yield* find(name));
        return yield* out(text);
      }
      try {
        yield* inspectAll(args, flags.text('format'), function* (name) {
          const raw = yield* find(name);
          return { raw, typed: swarmObject(typed, raw), keepsRaw: true };
        });
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        throw new CliError(inRelease(NOT_INSPECTED)(error.message, error.exitCode));
      }
    },
  };
}

/** The label lines of `inspect --pretty`. */
export function labelLines({ Labels }: Payload['Spec']): readonly string[] {
  const keys = Object.keys(Labels ?? {}).sort();
  if (keys.length === 0) return [];
  return ['Labels:', ...keys.map((key) => ` - ${key}${Labels[key] ? `=${Labels[key]}` : ''}`)];
}

export function payloadRm({ noun }: Pick<PayloadKind<Payload>, 'noun'>): Command {
  const name = noun.toUpperCase();
  return {
    kind: 'command',
    name: 'rm',
    usage: `${name} [${name}...]`,
    summary: `Remove one or more ${noun}s`,
    aliases: ['remove'],
    flags: [],
    args: atLeast(1),
    completes: [noun],
    *run({ args }) {
      yield* forEach(args, (one) => remove(`/${noun}s/${one}`, { missing: [noun, one] }));
    },
  };
}
