/** `docker service ls`. */
import type { Service } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { printRows } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { naturalCompare } from '../../format/text.ts';
import { SERVICE_FORMATS, serviceColumns } from './format.ts';

export const serviceLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List services',
  aliases: ['list'],
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Pretty-print services using a Go template' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display IDs' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const filters = encodeFilters(flags.list<[string, string]>('filter'));
    // Counting tasks costs the manager work, so skip it when only IDs are printed.
    const status = flags.bool('quiet') ? undefined : true;
    const services = yield* get<Service[]>('/services', { query: { filters, status } });
    const rows = services.toSorted((a, b) => naturalCompare(a.Spec.Name ?? '', b.Spec.Name ?? ''));
    const format = yield* listFormat(c, SERVICE_FORMATS);
    yield* printRows(serviceColumns, rows, format);
  },
};
