/** `docker stack ls`. */
import { STACK_TABLE } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { Service } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { naturalCompare } from '../../format/text.ts';
import { NAMESPACE } from './find.ts';

interface StackRow {
  readonly name: string;
  readonly services: number;
}

const columns: Columns<StackRow> = {
  type: '*formatter.stackContext',
  columns: {
    Name: ['NAME', (stack) => stack.name],
    Services: ['SERVICES', (stack) => String(stack.services)],
    Orchestrator: ['ORCHESTRATOR', () => 'Swarm'],
    Namespace: ['NAMESPACE', () => ''],
  },
  missing: { '20.10': [], '28': ['Orchestrator', 'Namespace'] },
};

export const stackLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List stacks',
  aliases: ['list'],
  flags: [
    { name: 'format', type: 'string', help: 'Pretty-print stacks using a Go template' },
    { name: 'orchestrator', type: 'string', help: 'Orchestrator to use (swarm|kubernetes|all)' },
  ],
  args: noArgs,
  *run(c) {
    const services = yield* get<Service[]>('/services', {
      query: { filters: encodeFilters([['label', NAMESPACE]]) },
    });
    const counts = new Map<string, number>();
    for (const service of services) {
      const name = service.Spec.Labels?.[NAMESPACE];
      if (name === undefined)
        throw new CliError(`cannot get label ${NAMESPACE} for service ${service.ID}`);
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
    const rows = [...counts]
      .map(([name, count]) => ({ name, services: count }))
      .toSorted((a, b) => naturalCompare(a.name, b.name));
    const format = yield* listFormat(c, { table: inRelease(STACK_TABLE) });
    yield* printRows(columns, rows, format);
  },
};
