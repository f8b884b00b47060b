/** Removal of stopped containers (pkg/compose/remove.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import { remove } from '../../client.ts';
import { done, working } from '../../progress/index.ts';
import { lineOf, type Container } from './containers.ts';
import type { Session } from './session.ts';

export function* removeStopped(
  session: Session,
  containers: readonly Container[],
  { volumes = false, force = false }: { readonly volumes?: boolean; readonly force?: boolean },
): Sys<void> {
  const query = { v: volumes ? 1 : undefined, force: force ? 1 : undefined };
  yield* session.together(containers, function* (container) {
    yield* session.event(working(lineOf(container), 'Removing'));
    yield* remove(`/containers/${container.Id}`, { query });
    yield* session.event(done(lineOf(container), 'Removed'));
  });
}
