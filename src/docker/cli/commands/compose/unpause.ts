/** `docker compose unpause` (docker/compose: cmd/compose/unpause.go). */
import { post } from '../../client.ts';
import { isOf, lineOf, projectContainers } from '../../compose/converge/containers.ts';
import { done } from '../../progress/index.ts';
import { composeCommand } from './define.ts';

export const composeUnpause = composeCommand({
  name: 'unpause',
  usage: '[SERVICE...]',
  summary: 'Unpause services',
  completes: ['compose-service'],
  *run(session) {
    const { args } = session;
    const { project, name } = yield* session.projectOrName(args);
    yield* session.shown(
      'unpause',
      (function* () {
        const found = yield* projectContainers(name, { services: args });
        const own = project ? found.filter(isOf(Object.keys(project.services))) : found;
        yield* session.together(own, function* (container) {
          yield* post(`/containers/${container.Id}/unpause`);
          yield* session.event(done(lineOf(container), 'Unpaused'));
        });
      })(),
    );
  },
});
