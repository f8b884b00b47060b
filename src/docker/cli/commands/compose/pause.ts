/** `docker compose pause` (docker/compose: cmd/compose/pause.go). */
import { post } from '../../client.ts';
import { isOf, lineOf, projectContainers } from '../../compose/converge/containers.ts';
import { done } from '../../progress/index.ts';
import { composeCommand } from './define.ts';

export const composePause = composeCommand({
  name: 'pause',
  usage: '[SERVICE...]',
  summary: 'Pause services',
  completes: ['compose-service'],
  *run(session) {
    const { args } = session;
    const { project, name } = yield* session.projectOrName(args);
    yield* session.shown(
      'pause',
      (function* () {
        const found = yield* projectContainers(name, { services: args });
        const own = project ? found.filter(isOf(Object.keys(project.services))) : found;
        yield* session.together(own, function* (container) {
          yield* post(`/containers/${container.Id}/pause`);
          yield* session.event(done(lineOf(container), 'Paused'));
        });
      })(),
    );
  },
});
