/** `docker compose stop` (docker/compose: cmd/compose/stop.go). */
import { resourcesOfProject } from '../../compose/converge/resources-of-project.ts';
import { stopServices } from '../../compose/converge/stop.ts';
import { composeCommand } from './define.ts';

export const composeStop = composeCommand({
  name: 'stop',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Stop services',
  completes: ['compose-service'],
  flags: [
    { name: 'timeout', short: 't', type: 'int', help: 'Specify a shutdown timeout in seconds' },
  ],
  *run(session) {
    const { flags, args } = session;
    const { project, name } = yield* session.projectOrName(args);
    const timeout = flags.changed('timeout') ? flags.number('timeout') : undefined;
    yield* session.shown(
      'stop',
      (function* () {
        const known = project ?? (yield* resourcesOfProject(name));
        yield* stopServices(session, known, { services: args, timeout });
      })(),
    );
  },
});
