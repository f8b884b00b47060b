/** `docker compose watch` (docker/compose: cmd/compose/watch.go). */
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project } from '../../compose/index.ts';
import { BUILD } from '../../compose/converge/build.ts';
import { CONVERGE, converge } from '../../compose/converge/create.ts';
import { LogPrinter } from '../../compose/converge/log-printer.ts';
import { mapServices } from '../../compose/converge/order.ts';
import { interrupted, type Session } from '../../compose/converge/session.ts';
import { startServices } from '../../compose/converge/start.ts';
import { Watcher } from '../../compose/converge/watch.ts';
import { doBatch } from '../../compose/converge/watch-actions.ts';
import { CliError } from '../../errors.ts';
import { composeCommand } from './define.ts';

export const composeWatch = composeCommand({
  name: 'watch',
  usage: '[SERVICE...]',
  summary: 'Watch build context for service and rebuild/refresh containers when files are updated',
  completes: ['compose-service'],
  flags: [
    { name: 'no-up', type: 'bool', help: 'Do not build & start services before watching' },
    { name: 'prune', type: 'bool', help: 'Prune dangling images on rebuild', preset: 'true' },
    { name: 'quiet', type: 'bool', help: 'hide build output' },
  ],
  *run(session) {
    const { flags, args } = session;
    const project = yield* session.project(args);
    const quiet = flags.bool('quiet');
    if (!flags.bool('no-up')) {
      const fresh = mapServices(project, (service) =>
        service.build && service.develop ? { ...service, pull_policy: 'build' } : service,
      );
      const build = { ...BUILD, quiet };
      const options = { ...CONVERGE, build, services: args, quietPull: quiet };
      yield* session.shown(
        'up',
        (function* () {
          yield* converge(session, fresh, { ...options, recreateDependencies: 'never' });
          yield* startServices(session, fresh);
        })(),
      );
    }
    const watcher = Watcher.of(project, flags.bool('prune'));
    if (!watcher)
      throw new CliError(
        "none of the selected services is configured for watch, consider setting a 'develop' section",
      );
    session.next = () => keepWatching(session, project, watcher);
  },
});

function* keepWatching(session: Session, project: Project, given: Watcher): Sys<number> {
  let state = { watcher: given, printer: new LogPrinter(false, false, false) };
  yield* state.watcher.start(project, state.printer);
  for (const signal of ['INT', 'TERM'] as const) yield* sys.sigaction(signal, 'catch');
  for (;;) {
    state = yield* sys.turn('compose-watch', state);
    const { watcher, printer } = state;
    if ((yield* sys.attempt(sys.sleep(watcher.waitUs!), 'EINTR')) instanceof SysError) {
      yield* printer.log('#watch', 'Watch disabled');
      return yield* interrupted();
    }
    const changes = yield* watcher.look();
    if (changes.length > 0) yield* doBatch(session, project, printer, changes, watcher.prune);
  }
}
