/** `docker compose restart` (docker/compose: pkg/compose/restart.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project } from '../index.ts';
import { post } from '../../client.ts';
import { done, working } from '../../progress/index.ts';
import { isOf, lineOf, projectContainers } from './containers.ts';
import { runHooks } from './hooks.ts';
import { checkServices, inOrder, mapServices, onlyServices, withDependents } from './order.ts';
import type { Session } from './session.ts';
import { waitForAll } from './wait.ts';

export function* restartServices(
  session: Session,
  whole: Project,
  services: readonly string[],
  timeout: number | undefined,
  noDeps: boolean,
): Sys<void> {
  const containers = yield* projectContainers(whole.name, { all: true });
  checkServices(whole, services);
  const chosen = noDeps ? onlyServices(whole, services) : whole;
  // Keep only the `depends_on` entries that have `restart: true`.
  const linked = mapServices(chosen, ({ depends_on = {}, ...service }) => ({
    ...service,
    depends_on: Object.fromEntries(Object.entries(depends_on).filter(([, { restart }]) => restart)),
  }));
  const project = services.length > 0 ? withDependents(linked, services) : linked;
  yield* inOrder(session, project, function* (name) {
    const service = project.services[name]!;
    const wanted = Object.entries(service.depends_on ?? {});
    yield* waitForAll(session, project, name, wanted, containers, 0);
    yield* session.together(containers.filter(isOf([name])), function* (container) {
      yield* runHooks(session, container, service, service.pre_stop);
      yield* session.event(working(lineOf(container), 'Restarting'));
      yield* post(`/containers/${container.Id}/restart`, { query: { t: timeout } });
      yield* session.event(done(lineOf(container), 'Started'));
      yield* runHooks(session, container, service, service.post_start);
    });
  });
}
