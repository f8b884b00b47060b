/** `docker compose wait` (docker/compose: cmd/compose/wait.go). */
import { atLeast } from '../../command.ts';
import { fetchJson } from '../../client.ts';
import { projectContainers } from '../../compose/converge/containers.ts';
import { takeDown } from '../../compose/converge/down.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { composeCommand } from './define.ts';

export const composeWait = composeCommand({
  name: 'wait',
  usage: 'SERVICE [SERVICE...] [OPTIONS]',
  summary: 'Block until containers of all (or specified) services stop.',
  args: atLeast(1),
  completes: ['compose-service'],
  flags: [
    { name: 'down-project', type: 'bool', help: 'Drops project when the first container stops' },
  ],
  *run(session) {
    const { flags, args } = session;
    const { name } = yield* session.projectOrName([], true);
    const containers = yield* projectContainers(name, { oneOff: 'include', services: args });
    if (containers.length === 0) throw new CliError(`no containers for project "${name}"`);
    let code = 0;
    yield* session.together(containers, function* ({ Id }) {
      const { StatusCode } = yield* fetchJson<{ StatusCode: number }>(
        'POST',
        `/containers/${Id}/wait`,
      );
      yield* line(`container "${Id}" exited with status code ${StatusCode}`);
      code = StatusCode;
    });
    if (flags.bool('down-project')) {
      const options = { removeOrphans: true, volumes: false, images: '', services: [] };
      yield* session.shown('down', takeDown(session, name, undefined, options));
    }
    return code;
  },
});
