/** `docker network ls`. */
import type { NetworkResource } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { printRows } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { naturalCompare } from '../../format/text.ts';
import { NETWORK_FORMATS, networkColumns } from './format.ts';

export const networkLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List networks',
  aliases: ['list'],
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: "Provide filter values (e.g. 'driver=bridge')",
    },
    { name: 'format', type: 'string', help: 'Pretty-print networks using a Go template' },
    { name: 'no-trunc', type: 'bool', help: 'Do not truncate the output' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display network IDs' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const networks = yield* get<NetworkResource[]>('/networks', {
      query: { filters: encodeFilters(flags.list<[string, string]>('filter')) },
    });
    const trunc = !flags.bool('no-trunc');
    const rows = networks
      .toSorted((a, b) => naturalCompare(a.Name, b.Name))
      .map((network) => ({ network, trunc }));
    const format = yield* listFormat(c, NETWORK_FORMATS);
    yield* printRows(networkColumns, rows, format);
  },
};
