/** `docker compose top` (docker/compose: cmd/compose/top.go). */
import { tabulate } from '../../../../lib/go-compat/index.ts';
import { get } from '../../client.ts';
import { byName, projectContainers, serviceOf } from '../../compose/converge/containers.ts';
import { LABEL } from '../../compose/converge/labels.ts';
import { out } from '../../invocation.ts';
import { composeCommand } from './define.ts';

export const composeTop = composeCommand({
  name: 'top',
  usage: '[SERVICES...]',
  summary: 'Display the running processes',
  completes: ['compose-service'],
  *run(session) {
    const name = yield* session.projectName();
    const services = session.args;
    const containers = yield* projectContainers(name, { oneOff: 'include', services });
    const titles: string[] = ['SERVICE', '#'];
    const rows: Record<string, string>[] = [];
    for (const container of containers.toSorted(byName)) {
      const top = yield* get<{ Titles: string[]; Processes: string[][] }>(
        `/containers/${container.Id}/top`,
      );
      for (const title of top.Titles) if (!titles.includes(title)) titles.push(title);
      for (const process of top.Processes)
        rows.push({
          SERVICE: serviceOf(container),
          '#': container.Labels[LABEL.number] ?? '',
          ...Object.fromEntries(top.Titles.map((title, i) => [title, process[i] ?? ''])),
        });
    }
    if (rows.length === 0) return;
    // The command column comes last.
    const columns = [...titles.filter((title) => title !== 'CMD'), 'CMD'];
    const lines = [columns, ...rows.map((row) => columns.map((title) => row[title] ?? '-'))];
    yield* out(tabulate(lines.map((cells) => `${cells.join('\t')}\n`).join(''), 4, 2));
  },
});
