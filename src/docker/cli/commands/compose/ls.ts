/** `docker compose ls` (docker/compose: cmd/compose/list.go). */
import { filterPattern } from '../../../../api/index.ts';
import { cobra, noArgs } from '../../command.ts';
import { compareText } from '../../../../lib/go-compat/index.ts';
import { listContainers, type Container } from '../../compose/converge/containers.ts';
import { LABEL } from '../../compose/converge/labels.ts';
import { CliError } from '../../errors.ts';
import { out, warn } from '../../invocation.ts';
import { composeCommand } from './define.ts';
import { printList } from './print-list.ts';

export const composeLs = composeCommand({
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List running compose projects',
  args: cobra(noArgs),
  flags: [
    { name: 'all', short: 'a', type: 'bool', help: 'Show all stopped Compose projects' },
    { name: 'filter', type: 'filter', help: 'Filter output based on conditions provided' },
    {
      name: 'format',
      type: 'string',
      help: 'Format the output. Values: [table | json]',
      preset: 'table',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display project names' },
  ],
  *run(session) {
    const { flags } = session;
    const filters = flags.list<readonly [string, string]>('filter');
    for (const [key] of filters) if (key !== 'name') throw new CliError(`invalid filter '${key}'`);
    const wanted = new Map([['name', filters.map(([, value]) => value)]]);
    const containers = yield* listContainers(
      [
        ['label', LABEL.project],
        ['label', LABEL.configHash],
      ],
      flags.bool('all'),
    );
    const projects = new Map<string, Container[]>();
    for (const container of containers) {
      const project = container.Labels[LABEL.project] ?? '';
      projects.set(project, [...(projects.get(project) ?? []), container]);
    }
    const rows: { Name: string; Status: string; ConfigFiles: string }[] = [];
    for (const [Name, own] of [...projects].sort(([a], [b]) => compareText(a, b))) {
      if (!filterPattern(wanted, 'name', Name)) continue;
      const without = own.find(({ Labels }) => Labels[LABEL.configFiles] === undefined);
      if (without)
        yield* warn(
          `no label "${LABEL.configFiles}" set on container "${without.Id}" of compose project`,
        );
      const files = own.flatMap(({ Labels }) => (Labels[LABEL.configFiles] ?? '').split(','));
      const ConfigFiles = without ? 'N/A' : [...new Set(files)].join(',');
      rows.push({ Name, Status: statusOf(own), ConfigFiles });
    }
    if (flags.bool('quiet')) {
      yield* out(rows.map(({ Name }) => `${Name}\n`).join(''));
      return;
    }
    const cells = rows.map((row) => [row.Name, row.Status, row.ConfigFiles]);
    yield* printList(flags.text('format'), rows, [['NAME', 'STATUS', 'CONFIG FILES'], ...cells]);
  },
});

/** Counts the containers in each state, such as `exited(1), running(2)`. */
function statusOf(containers: readonly Container[]): string {
  const counts = new Map<string, number>();
  for (const { State } of containers) counts.set(State, (counts.get(State) ?? 0) + 1);
  const parts = [...counts].sort(([a], [b]) => compareText(a, b));
  return parts.map(([state, count]) => `${state}(${count})`).join(', ');
}
