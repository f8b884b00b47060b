/** `docker compose kill` (docker/compose: cmd/compose/kill.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project } from '../../compose/index.ts';
import type { Session } from '../../compose/converge/session.ts';
import { post } from '../../client.ts';
import { isOf, lineOf, projectContainers } from '../../compose/converge/containers.ts';
import { resourcesOfProject } from '../../compose/converge/resources-of-project.ts';
import { CliError } from '../../errors.ts';
import { err } from '../../invocation.ts';
import { done, failed, working } from '../../progress/index.ts';
import { composeCommand } from './define.ts';

export const composeKill = composeCommand({
  name: 'kill',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Force stop service containers',
  completes: ['compose-service'],
  flags: [
    {
      name: 'remove-orphans',
      type: 'bool',
      help: 'Remove containers for services not defined in the Compose file',
    },
    {
      name: 'signal',
      short: 's',
      type: 'string',
      help: 'SIGNAL to send to the container',
      preset: 'SIGKILL',
    },
  ],
  *run(session) {
    const { args } = session;
    const { project, name } = yield* session.projectOrName(args);
    yield* session.shown('kill', killContainers(session, name, project, args, false));
  },
});

/** Kills the containers of the given services. With `all`, containers that are not running are included too. */
export function* killContainers(
  session: Session,
  name: string,
  project: Project | undefined,
  services: readonly string[],
  all: boolean,
): Sys<void> {
  const { flags } = session;
  let containers = yield* projectContainers(name, { oneOff: 'include', services, all });
  if (!session.removesOrphans(session.invocation.env)) {
    const known = project ?? (yield* resourcesOfProject(name));
    containers = containers.filter(isOf(Object.keys(known.services)));
  }
  if (containers.length === 0) {
    yield* err(session.compose.nothingToKill);
    return;
  }
  const signal = flags.text('signal') || 'SIGKILL';
  yield* session.together(containers, function* (container) {
    const line = lineOf(container);
    yield* session.event(working(line, 'Killing'));
    try {
      yield* post(`/containers/${container.Id}/kill`, { query: { signal } });
    } catch (error) {
      if (error instanceof CliError) yield* session.event(failed(line, 'Error while Killing'));
      throw error;
    }
    yield* session.event(done(line, 'Killed'));
  });
}
