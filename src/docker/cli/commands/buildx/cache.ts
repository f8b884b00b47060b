/** `docker buildx du` and `prune` (docker/buildx `commands/diskusage.go`, `prune.go`). */
import { formatTime, humanSize, tabulate } from '../../../../lib/go-compat/index.ts';
import { chooseBuilder, diskUsage, preparePrune, type CacheRecord } from '../../buildx/index.ts';
import { noArgs } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { ago } from '../../format/text.ts';
import { confirm, nowSeconds, out } from '../../invocation.ts';
import { buildxCommand } from './flags.ts';

interface Row {
  readonly record: CacheRecord;
  readonly now: number;
  readonly isTable: boolean;
}

/** Formats a time as Go's `time.Time.String` does. */
const spelled = (us: number) => formatTime(us).replace('T', ' ').replace('Z', ' +0000 UTC');

const lastUsed = ({ record, now }: Row) =>
  record.lastUsedAt === undefined ? '' : ago(now, record.lastUsedAt / 1e6);

const columns: Columns<Row> = {
  type: '*commands.diskusageContext',
  columns: {
    ID: ['ID', ({ record, isTable }) => record.id + (isTable && record.mutable ? '*' : '')],
    Parents: ['PARENTS', ({ record }) => record.parents],
    CreatedAt: ['CREATED AT', ({ record }) => spelled(record.createdAt)],
    Mutable: ['MUTABLE', ({ record }) => record.mutable],
    Reclaimable: ['RECLAIMABLE', ({ record }) => !record.inUse],
    Shared: ['SHARED', ({ record }) => record.shared],
    Size: [
      'SIZE',
      ({ record, isTable }) => humanSize(record.size) + (isTable && record.shared ? '*' : ''),
    ],
    Description: ['DESCRIPTION', ({ record }) => record.description],
    UsageCount: ['USAGE COUNT', ({ record }) => record.usageCount],
    LastUsedAt: ['LAST ACCESSED', lastUsed],
    Type: ['TYPE', ({ record }) => record.type],
  },
};

const TABLE = 'table {{.ID}}\t{{.Reclaimable}}\t{{.Size}}\t{{.LastUsedAt}}';
const PRETTY = `ID:           {{.ID}}
{{- if .Parents }}
Parents:
{{- range .Parents }}
 - {{.}}
{{- end }}
{{- end }}
Created at:   {{.CreatedAt}}
Mutable:      {{.Mutable}}
Reclaimable:  {{.Reclaimable}}
Shared:       {{.Shared}}
Size:         {{.Size}}
{{- if .Description}}
Description:  {{ .Description }}
{{- end }}
Usage count:  {{.UsageCount}}
{{- if .LastUsedAt}}
Last used:    {{ .LastUsedAt }}
{{- end }}
{{- if .Type}}
Type:         {{ .Type }}
{{- end }}
`;

/** Aligns columns like Go's `tabwriter.NewWriter(w, 1, 8, 1, '\\t', 0)`. */
const tabbed = (text: string) => tabulate(text, 1, 1, 8);

export const buildxDu = buildxCommand({
  name: 'du',
  usage: '',
  summary: 'Disk usage',
  flags: [
    { name: 'filter', type: 'filter', help: 'Provide filter values' },
    { name: 'format', type: 'string', help: 'Format the output' },
    { name: 'verbose', type: 'bool', help: 'Shorthand for "--format=pretty"' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const given = flags.text('format');
    const verbose = flags.bool('verbose');
    if (given !== '' && verbose)
      throw new CliError('--format and --verbose cannot be used together');
    yield* chooseBuilder(c);
    const filters = flags.list<readonly [string, string]>('filter');
    const records = yield* diskUsage(filters);
    const now = yield* nowSeconds();
    let format = given === 'json' ? '{{json .}}' : given;
    if (format === '' || format === 'table') format = TABLE;
    if (verbose || format === 'pretty') format = PRETTY;
    const isTable = format.startsWith('table');
    const rows = records.map((record) => ({ record, now, isTable }));
    yield* printRows(columns, rows, format);
    if ((format === TABLE || format === PRETTY) && filters.length === 0)
      yield* out(tabbed(summaryOf(records)));
  },
});

function summaryOf(records: readonly CacheRecord[]): string {
  const sum = (list: readonly CacheRecord[]) => list.reduce((all, { size }) => all + size, 0);
  const total = sum(records);
  const shared = sum(records.filter((record) => record.shared));
  const free = sum(records.filter(({ inUse }) => !inUse));
  const parts =
    shared > 0 ? `Shared:\t${humanSize(shared)}\nPrivate:\t${humanSize(total - shared)}\n` : '';
  return `${parts}Reclaimable:\t${humanSize(free)}\nTotal:\t${humanSize(total)}\n`;
}

const warning = (what: string) =>
  `WARNING! This will remove all ${what}. Are you sure you want to continue?`;

export const buildxPrune = buildxCommand({
  name: 'prune',
  usage: '',
  summary: 'Remove build cache',
  flags: [
    { name: 'all', short: 'a', type: 'bool', help: 'Include internal/frontend images' },
    { name: 'filter', type: 'filter', help: 'Provide filter values' },
    { name: 'force', short: 'f', type: 'bool', help: 'Do not prompt for confirmation' },
    { name: 'keep-storage', type: 'bytes', help: 'Amount of disk space to keep', hidden: true },
    {
      name: 'max-used-space',
      type: 'bytes',
      help: 'Maximum amount of disk space allowed to keep for cache',
    },
    {
      name: 'min-free-space',
      type: 'bytes',
      help: 'Target amount of free disk space after pruning',
    },
    {
      name: 'reserved-space',
      type: 'bytes',
      help: 'Amount of disk space always allowed to keep for cache',
    },
    { name: 'verbose', type: 'bool', help: 'Provide a more verbose output' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const all = flags.bool('all');
    const prune = preparePrune({
      filters: flags.list<readonly [string, string]>('filter'),
      all,
      reserved: flags.number('reserved-space') || flags.number('keep-storage'),
      maxUsed: flags.number('max-used-space'),
      minFree: flags.number('min-free-space'),
    });
    const what = warning(all ? 'build cache' : 'dangling build cache');
    if (!flags.bool('force') && !(yield* confirm(what))) return;
    yield* chooseBuilder(c);
    const records = yield* prune();
    const now = yield* nowSeconds();
    const verbose = flags.bool('verbose');
    for (const [i, record] of records.entries()) {
      const row = { record, now, isTable: true };
      if (verbose) {
        yield* out(tabbed(details(row)));
        continue;
      }
      // The header is aligned together with the first row, and each later row is aligned on its own. So the
      // first row's columns may not line up with those of later rows.
      const head = i === 0 ? 'ID\tRECLAIMABLE\tSIZE\tLAST ACCESSED\n' : '';
      yield* out(tabbed(head + tableRow(row)));
    }
    const total = records.reduce((sum, { size }) => sum + size, 0);
    yield* out(tabbed(`Total:\t${humanSize(total)}\n`));
  },
});

function tableRow(row: Row): string {
  const { id, mutable, inUse, shared, size } = row.record;
  const name = (id + (mutable ? '*' : '')).padEnd(40);
  const bytes = (humanSize(size) + (shared ? '*' : '')).padEnd(10);
  return `${name}\t${String(!inUse).padEnd(5)}\t${bytes}\t${lastUsed(row)}\n`;
}

function details(row: Row): string {
  const { record } = row;
  const entries: readonly (readonly [string, unknown])[] = [
    ['ID', record.id],
    ['Parent', record.parents.join(',')],
    ['Created at', spelled(record.createdAt)],
    ['Mutable', record.mutable],
    ['Reclaimable', !record.inUse],
    ['Shared', record.shared],
    ['Size', humanSize(record.size)],
    ['Description', record.description],
    ['Usage count', record.usageCount],
    ['Last used', lastUsed(row)],
    ['Type', record.type],
  ];
  const lines = entries
    .filter(([, value]) => value !== '')
    .map(([key, v]) => `${key}:\t${String(v)}\n`);
  return `${lines.join('')}\n`;
}
