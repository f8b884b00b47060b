/** `docker service ps`. */
import type { Service, Task } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError, failAll } from '../../errors.ts';
import { printTasks } from '../../tasks.ts';
import { nodeReference } from '../node/reference.ts';

export const servicePs: Command = {
  kind: 'command',
  name: 'ps',
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  summary: 'List the tasks of one or more services',
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Pretty-print tasks using a Go template' },
    { name: 'no-resolve', type: 'bool', help: 'Do not map IDs to Names' },
    { name: 'no-trunc', type: 'bool', help: 'Do not truncate output' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display task IDs' },
  ],
  args: atLeast(1),
  completes: ['service'],
  *run(c) {
    const { flags, args } = c;
    const { ids, missing } = yield* findServices(args);
    const filters: [string, string][] = ids.map((id) => ['service', id]);
    for (const [key, value] of flags.list<[string, string]>('filter'))
      filters.push([key, key === 'node' ? yield* nodeReference(value) : value]);
    const tasks = yield* get<Task[]>('/tasks', { query: { filters: encodeFilters(filters) } });
    yield* printTasks(tasks, c, flags.bool('quiet'));
    failAll(missing);
  },
};

/** Looks up services by full ID, then by name, then by ID prefix. */
function* findServices(names: readonly string[]): Sys<{ ids: string[]; missing: string[] }> {
  const ask = function* (key: string) {
    const filters = encodeFilters(names.map((name): [string, string] => [key, name]));
    return yield* get<Service[]>('/services', { query: { filters } });
  };
  const byId = yield* ask('id');
  const byName = yield* ask('name');
  const ids: string[] = [];
  const missing: string[] = [];
  for (const name of names) {
    const exact =
      byId.find((service) => service.ID === name) ??
      byName.find((service) => service.Spec.Name === name);
    const found = exact ? [exact] : byId.filter((service) => service.ID.startsWith(name));
    if (found.length > 1)
      throw new CliError(`multiple services found with provided prefix: ${name}`);
    if (found[0]) ids.push(found[0].ID);
    else missing.push(`no such service: ${name}`);
  }
  if (ids.length === 0) throw new CliError(missing.join('\n'));
  return { ids, missing };
}
