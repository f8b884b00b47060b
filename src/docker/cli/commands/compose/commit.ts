/** `docker compose commit` (docker/compose: cmd/compose/commit.go). */
import { between, cobra } from '../../command.ts';
import { post } from '../../client.ts';
import { nameOf, oneContainer } from '../../compose/converge/containers.ts';
import { nameQuery } from '../container/commit.ts';
import { composeCommand } from './define.ts';

export const composeCommit = composeCommand({
  name: 'commit',
  usage: '[OPTIONS] SERVICE [REPOSITORY[:TAG]]',
  summary: "Create a new image from a service container's changes",
  args: cobra(between(1, 2)),
  completes: ['compose-service'],
  flags: [
    {
      name: 'author',
      short: 'a',
      type: 'string',
      help: 'Author (e.g., "John Hannibal Smith <hannibal@a-team.com>")',
    },
    {
      name: 'change',
      short: 'c',
      type: 'list',
      help: 'Apply Dockerfile instruction to the created image',
    },
    {
      name: 'index',
      type: 'int',
      help: 'index of the container if service has multiple replicas.',
    },
    { name: 'message', short: 'm', type: 'string', help: 'Commit message' },
    {
      name: 'pause',
      short: 'p',
      type: 'bool',
      help: 'Pause container during commit',
      preset: 'true',
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const [service = '', reference = ''] = args;
    const project = yield* session.projectName();
    const wanted = { oneOff: 'include', index: flags.number('index') } as const;
    yield* session.shown(
      'commit',
      (function* () {
        const container = yield* oneContainer(project, service, wanted);
        const id = nameOf(container);
        const subject = session.compose.reportsResources ? { id } : { id, text: `Commit ${id}` };
        yield* session.event({ ...subject, status: 'working', statusText: 'Committing' });
        const { Id } = yield* post<{ Id: string }>('/commit', {
          query: {
            ...nameQuery(reference),
            container: container.Id,
            comment: flags.text('message'),
            author: flags.text('author'),
            changes: flags.list('change'),
            pause: flags.bool('pause') ? undefined : '0',
          },
        });
        const statusText = session.isDryRun ? 'Committed' : `Committed as ${Id}`;
        yield* session.event({ ...subject, status: 'done', statusText });
      })(),
    );
  },
});
