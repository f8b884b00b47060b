/** `docker volume ls`. */
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { listFormat, type ListFormats } from '../../format/list-format.ts';
import { naturalCompare } from '../../format/text.ts';
import { humanSize } from '../../../../lib/go-compat/index.ts';
import { labelText } from '../network/format.ts';

export interface VolumeRow {
  readonly Name: string;
  readonly Driver: string;
  readonly Mountpoint: string;
  readonly Scope: string;
  readonly Labels: Readonly<Record<string, string>> | null;
  readonly UsageData?: { readonly Size: number; readonly RefCount: number } | null;
}

export const volumeColumns: Columns<VolumeRow> = {
  type: '*formatter.volumeContext',
  missing: { '20.10': ['Group', 'Availability', 'Status'], '28': [] },
  columns: {
    Name: ['VOLUME NAME', (volume) => volume.Name],
    Driver: ['DRIVER', (volume) => volume.Driver],
    Scope: ['SCOPE', (volume) => volume.Scope],
    Mountpoint: ['MOUNTPOINT', (volume) => volume.Mountpoint],
    Labels: ['LABELS', (volume) => labelText(volume.Labels)],
    Label: [undefined, (volume) => (key: string) => volume.Labels?.[key] ?? ''],
    Links: ['LINKS', ({ UsageData }) => (UsageData ? String(UsageData.RefCount) : 'N/A')],
    // Only cluster volumes have a group, an availability and a status.
    Group: ['GROUP', () => 'N/A'],
    Availability: ['AVAILABILITY', () => 'N/A'],
    Status: ['STATUS', () => 'N/A'],
    Size: ['SIZE', ({ UsageData }) => (UsageData ? humanSize(UsageData.Size) : 'N/A')],
  },
};

export const VOLUME_FORMATS: ListFormats = {
  table: 'table {{.Driver}}\t{{.Name}}',
  quiet: '{{.Name}}',
  raw: 'name: {{.Name}}\ndriver: {{.Driver}}\n',
  rawQuiet: 'name: {{.Name}}',
  setting: 'volumesFormat',
};

const CLUSTER_TABLE = 'table {{.Name}}\t{{.Group}}\t{{.Driver}}\t{{.Availability}}\t{{.Status}}';

export const volumeLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List volumes',
  aliases: ['list'],
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: "Provide filter values (e.g. 'dangling=true')",
    },
    { name: 'format', type: 'string', help: 'Pretty-print volumes using a Go template' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display volume names' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const answer = yield* get<{ Volumes: VolumeRow[] | null }>('/volumes', {
      query: { filters: encodeFilters(flags.list<[string, string]>('filter')) },
    });
    // No simulated volume is a cluster volume.
    const all = flags.bool('cluster') ? [] : (answer.Volumes ?? []);
    const rows = all.toSorted((a, b) => naturalCompare(a.Name, b.Name));
    const format =
      flags.bool('cluster') && !flags.bool('quiet')
        ? CLUSTER_TABLE
        : yield* listFormat(c, VOLUME_FORMATS);
    yield* printRows(volumeColumns, rows, format);
  },
};
