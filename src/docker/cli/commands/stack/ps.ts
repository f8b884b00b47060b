/** `docker stack ps`. */
import type { Task } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { printTasks } from '../../tasks.ts';
import { checkStackName, stackFilter } from './find.ts';

export const stackPs: Command = {
  kind: 'command',
  name: 'ps',
  usage: '[OPTIONS] STACK',
  summary: 'List the tasks in the stack',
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
    { name: 'orchestrator', type: 'string', help: 'Orchestrator to use (swarm|kubernetes|all)' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display task IDs' },
  ],
  args: exactly(1),
  completes: ['stack', 'none'],
  *run(c) {
    const { flags, name } = c;
    yield* checkStackName(name);
    const filters = encodeFilters([...flags.list<[string, string]>('filter'), stackFilter(name)]);
    const tasks = yield* get<Task[]>('/tasks', { query: { filters } });
    if (tasks.length === 0) throw new CliError(`nothing found in stack: ${name}`);
    yield* printTasks(tasks, c);
  },
};
