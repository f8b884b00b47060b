/** `docker stack services`. */
import type { Service } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { printRows } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { naturalCompare } from '../../format/text.ts';
import { err } from '../../invocation.ts';
import { SERVICE_FORMATS, serviceColumns } from '../service/format.ts';
import { checkStackName, stackFilter } from './find.ts';

export const stackServicesCommand: Command = {
  kind: 'command',
  name: 'services',
  usage: '[OPTIONS] STACK',
  summary: 'List the services in the stack',
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Pretty-print services using a Go template' },
    { name: 'orchestrator', type: 'string', help: 'Orchestrator to use (swarm|kubernetes|all)' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display IDs' },
  ],
  args: exactly(1),
  completes: ['stack', 'none'],
  *run(c) {
    const { flags, name } = c;
    yield* checkStackName(name);
    const filters = encodeFilters([...flags.list<[string, string]>('filter'), stackFilter(name)]);
    const status = flags.bool('quiet') ? undefined : true;
    const services = yield* get<Service[]>('/services', { query: { filters, status } });
    if (services.length === 0) {
      yield* err(`Nothing found in stack: ${name}\n`);
      return;
    }
    const rows = services.toSorted((a, b) => naturalCompare(a.Spec.Name ?? '', b.Spec.Name ?? ''));
    const format = yield* listFormat(c, SERVICE_FORMATS);
    yield* printRows(serviceColumns, rows, format);
  },
};
