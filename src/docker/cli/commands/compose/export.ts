/** `docker compose export` (docker/compose: cmd/compose/export.go). */
import { atLeast, cobra } from '../../command.ts';
import { open } from '../../client.ts';
import { nameOf, oneContainer } from '../../compose/converge/containers.ts';
import { CliError } from '../../errors.ts';
import { toOutput } from '../../output-file.ts';
import { sys } from '../../../../linux/kernel/index.ts';
import { composeCommand } from './define.ts';

export const composeExport = composeCommand({
  name: 'export',
  usage: '[OPTIONS] SERVICE',
  summary: "Export a service container's filesystem as a tar archive",
  args: cobra(atLeast(1)),
  completes: ['compose-service'],
  flags: [
    {
      name: 'index',
      type: 'int',
      help: 'index of the container if service has multiple replicas.',
    },
    { name: 'output', short: 'o', type: 'string', help: 'Write to a file, instead of STDOUT' },
  ],
  *run(session) {
    const { flags, args } = session;
    const project = yield* session.projectName();
    const wanted = { oneOff: 'include', index: flags.number('index') } as const;
    const output = flags.text('output');
    yield* session.shown(
      'export',
      (function* () {
        const container = yield* oneContainer(project, args[0]!, wanted);
        if (output === '' && (yield* sys.isatty(1)))
          throw new CliError('output option is required when exporting to terminal');
        const id = nameOf(container);
        const { reportsResources } = session.compose;
        const subject = reportsResources ? { id } : { id, text: `export ${id} to ${output}` };
        yield* session.event({ ...subject, status: 'working', statusText: 'Exporting' });
        if (session.isDryRun) {
          yield* session.event({ ...subject, status: 'done', statusText: 'Exported' });
          return;
        }
        yield* toOutput(output, 'failed to export container', function* () {
          return (yield* open('GET', `/containers/${container.Id}/export`)).fd;
        });
      })(),
    );
  },
});
