/** `docker search`. */
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { ellipsis } from '../../format/text.ts';
import { AUTOMATED_FILTER_WARNING, SEARCH_LIST } from '../../../../api/versions/index.ts';
import { err } from '../../invocation.ts';
import { registryAuth } from '../../registry-auth.ts';
import { inRelease } from '../../release.ts';

const DESCRIPTION_WIDTH = 45;

interface SearchRow {
  readonly item: {
    readonly name: string;
    readonly description: string;
    readonly star_count: number;
    readonly is_official: boolean;
    readonly is_automated: boolean;
  };
  readonly trunc: boolean;
}

const columns: Columns<SearchRow> = {
  type: '*registry.searchContext',
  columns: {
    Name: ['NAME', ({ item }) => item.name],
    Description: [
      'DESCRIPTION',
      ({ item, trunc }) => {
        const text = item.description.replaceAll('\n', ' ').replaceAll('\r', ' ');
        return trunc ? ellipsis(text, DESCRIPTION_WIDTH) : text;
      },
    ],
    StarCount: ['STARS', ({ item }) => String(item.star_count)],
    IsOfficial: ['OFFICIAL', ({ item }) => (item.is_official ? '[OK]' : '')],
    IsAutomated: ['AUTOMATED', ({ item }) => (item.is_automated ? '[OK]' : '')],
  },
  missing: { '20.10': [], '28': ['IsAutomated'] },
  inJson: {
    IsOfficial: ({ item }) => String(item.is_official),
    IsAutomated: ({ item }) => String(item.is_automated),
  },
};

export const search: Command = {
  kind: 'command',
  name: 'search',
  usage: '[OPTIONS] TERM',
  summary: 'Search the Docker Hub for images',
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Pretty-print search using a Go template' },
    { name: 'limit', type: 'int', help: 'Max number of search results (default 25)', preset: '25' },
    { name: 'no-trunc', type: 'bool', help: "Don't truncate output" },
  ],
  args: exactly(1),
  completes: ['none'],
  *run(c) {
    const { flags, name, env } = c;
    if (flags.list<[string, string]>('filter').some(([key]) => key === 'is-automated'))
      yield* err(inRelease(AUTOMATED_FILTER_WARNING));
    const { table, isSorted, limit } = inRelease(SEARCH_LIST);
    const headers = yield* registryAuth(env);
    const found = yield* get<SearchRow['item'][]>('/images/search', {
      query: {
        term: name,
        limit: limit(flags.number('limit')),
        filters: encodeFilters(flags.list<[string, string]>('filter')),
      },
      headers,
    });
    const trunc = !flags.bool('no-trunc');
    const order = isSorted ? found.toSorted((a, b) => b.star_count - a.star_count) : found;
    const rows = order.map((item) => ({ item, trunc }));
    yield* printRows(columns, rows, yield* listFormat(c, { table }));
  },
};
