/** `docker compose rm` (docker/compose: cmd/compose/remove.go). */
import { get } from '../../client.ts';
import { ask } from '../../compose/converge/ask.ts';
import {
  isOf,
  nameOf,
  projectContainers,
  type Container,
} from '../../compose/converge/containers.ts';
import { removeStopped } from '../../compose/converge/remove.ts';
import { resourcesOfProject } from '../../compose/converge/resources-of-project.ts';
import { stopServices } from '../../compose/converge/stop.ts';
import { ifPossible } from '../../errors.ts';
import { err, line } from '../../invocation.ts';
import { composeCommand } from './define.ts';

export const composeRm = composeCommand({
  name: 'rm',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Removes stopped service containers',
  long: `Removes stopped service containers

By default, anonymous volumes attached to containers will not be removed. You
can override this with -v. To list all volumes, use "docker volume ls".

Any data which is not in a volume will be lost.`,
  completes: ['compose-service'],
  flags: [
    {
      name: 'all',
      short: 'a',
      type: 'bool',
      help: 'Deprecated - no effect',
      hidden: true,
    },
    { name: 'force', short: 'f', type: 'bool', help: "Don't ask to confirm removal" },
    {
      name: 'stop',
      short: 's',
      type: 'bool',
      help: 'Stop the containers, if required, before removing',
    },
    {
      name: 'volumes',
      short: 'v',
      type: 'bool',
      help: 'Remove any anonymous volumes attached to containers',
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const { project, name } = yield* session.projectOrName(args);
    if (flags.bool('stop')) {
      const known = project ?? (yield* resourcesOfProject(name));
      yield* session.shown('stop', stopServices(session, known, { services: args }));
    }
    const found = yield* projectContainers(name, { all: true, services: args });
    const stopped: Container[] = [];
    for (const container of found) {
      if (project && !isOf(Object.keys(project.services))(container)) continue;
      const path = `/containers/${container.Id}/json`;
      const now = yield* ifPossible(get<{ State: { Running: boolean } }>(path));
      if (now && (!now.State.Running || (session.isDryRun && flags.bool('stop'))))
        stopped.push(container);
    }
    if (stopped.length === 0) {
      yield* err('No stopped containers\n');
      return;
    }
    const question = `Going to remove ${stopped.map(nameOf).join(', ')}`;
    const force = flags.bool('force');
    if (force) yield* line(question);
    else if (!(yield* ask(question))) return;
    const volumes = flags.bool('volumes');
    yield* session.shown('remove', removeStopped(session, stopped, { volumes, force }));
  },
});
