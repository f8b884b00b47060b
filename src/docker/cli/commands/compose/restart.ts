/** `docker compose restart` (docker/compose: cmd/compose/restart.go). */
import { withServicesEnabled } from '../../compose/index.ts';
import { restartServices } from '../../compose/converge/restart.ts';
import { resourcesOfProject } from '../../compose/converge/resources-of-project.ts';
import { composeCommand } from './define.ts';

export const composeRestart = composeCommand({
  name: 'restart',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Restart service containers',
  completes: ['compose-service'],
  flags: [
    { name: 'no-deps', type: 'bool', help: "Don't restart dependent services" },
    { name: 'timeout', short: 't', type: 'int', help: 'Specify a shutdown timeout in seconds' },
  ],
  *run(session) {
    const { flags, args } = session;
    const { project, name } = yield* session.projectOrName();
    const timeout = flags.changed('timeout') ? flags.number('timeout') : undefined;
    yield* session.shown(
      'restart',
      (function* () {
        const known = project
          ? withServicesEnabled(project, args)
          : yield* resourcesOfProject(name);
        yield* restartServices(session, known, args, timeout, flags.bool('no-deps'));
      })(),
    );
  },
});
