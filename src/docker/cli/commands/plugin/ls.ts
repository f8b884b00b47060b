/** `docker plugin ls` (docker/cli: cli/command/plugin/formatter.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import { encodeFilters, get } from '../../client.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { listFormat, type ListFormats } from '../../format/list-format.ts';
import { ellipsis, naturalCompare, shortId } from '../../format/text.ts';
import type { Invocation } from '../../invocation.ts';

interface PluginSummary {
  readonly Id: string;
  readonly Name: string;
  readonly Enabled: boolean;
  readonly PluginReference: string;
  readonly Config: { readonly Description: string };
}
interface PluginRow {
  readonly plugin: PluginSummary;
  readonly trunc: boolean;
}

const DESCRIPTION_MAX = 45;

const COLUMNS: Columns<PluginRow> = {
  type: '*plugin.pluginContext',
  columns: {
    ID: ['ID', ({ plugin, trunc }) => (trunc ? shortId(plugin.Id) : plugin.Id)],
    Name: ['NAME', ({ plugin }) => plugin.Name],
    Description: [
      'DESCRIPTION',
      ({ plugin, trunc }) => {
        const text = plugin.Config.Description.replaceAll('\n', ' ');
        return trunc ? ellipsis(text, DESCRIPTION_MAX) : text;
      },
    ],
    Enabled: ['ENABLED', ({ plugin }) => plugin.Enabled],
    PluginReference: ['PLUGIN REFERENCE', ({ plugin }) => plugin.PluginReference],
  },
};

const FORMATS: ListFormats = {
  table: 'table {{.ID}}\t{{.Name}}\t{{.Description}}\t{{.Enabled}}',
  quiet: '{{.ID}}',
  raw: 'plugin_id: {{.ID}}\nname: {{.Name}}\ndescription: {{.Description}}\nenabled: {{.Enabled}}\n',
  rawQuiet: 'plugin_id: {{.ID}}',
  setting: 'pluginsFormat',
};

export function* listPlugins(c: Invocation): Sys<void> {
  const { flags } = c;
  const plugins = yield* get<readonly PluginSummary[]>('/plugins', {
    query: { filters: encodeFilters(flags.list<[string, string]>('filter')) },
  });
  const trunc = !flags.bool('no-trunc');
  const sorted = plugins.toSorted((a, b) => naturalCompare(a.Name, b.Name));
  const format = yield* listFormat(c, FORMATS);
  yield* printRows(
    COLUMNS,
    sorted.map((plugin) => ({ plugin, trunc })),
    format,
  );
}
