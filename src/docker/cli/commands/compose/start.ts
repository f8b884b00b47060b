/** `docker compose start` (docker/compose: cmd/compose/start.go). */
import { startServices } from '../../compose/converge/start.ts';
import { onlyServices } from '../../compose/converge/order.ts';
import { projectFromContainers } from '../../compose/converge/resources-of-project.ts';
import { composeCommand } from './define.ts';

export const composeStart = composeCommand({
  name: 'start',
  usage: '[SERVICE...]',
  summary: 'Start services',
  completes: ['compose-service'],
  *run(session) {
    const { args, flags } = session;
    const { project, name } = yield* session.projectOrName(args);
    yield* session.shown(
      'start',
      (function* () {
        const known = project ?? onlyServices(yield* projectFromContainers(name), args);
        yield* startServices(session, known, {
          wait: flags.bool('wait'),
          waitTimeout: flags.number('wait-timeout'),
        });
      })(),
    );
  },
});
