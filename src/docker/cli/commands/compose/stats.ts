/** `docker compose stats` (docker/compose: cmd/compose/stats.go). */
import { atMost, cobra } from '../../command.ts';
import { projectFilter } from '../../compose/converge/containers.ts';
import { LABEL } from '../../compose/converge/labels.ts';
import { Invocation } from '../../invocation.ts';
import { showStats } from '../container/stats.ts';
import { composeCommand } from './define.ts';
import { STATS_FORMAT } from './format-help.ts';

export const composeStats = composeCommand({
  name: 'stats',
  usage: '[OPTIONS] [SERVICE]',
  summary: 'Display a live stream of container(s) resource usage statistics',
  args: cobra(atMost(1)),
  completes: ['compose-service'],
  flags: [
    {
      name: 'all',
      short: 'a',
      type: 'bool',
      help: 'Show all containers (default shows just running)',
    },
    { name: 'format', type: 'string', help: STATS_FORMAT },
    {
      name: 'no-stream',
      type: 'bool',
      help: 'Disable streaming stats and only pull the first result',
    },
    { name: 'no-trunc', type: 'bool', help: 'Do not truncate output' },
  ],
  *run(session) {
    const filters: (readonly [string, string])[] = [projectFilter(yield* session.projectName())];
    const [service] = session.args;
    if (service !== undefined) filters.push(['label', `${LABEL.service}=${service}`]);
    const { path, command, flags, env, client } = session.invocation;
    session.next = () => showStats(new Invocation(path, command, flags, [], env, client), filters);
  },
});
