/** `docker swarm join-token`. */
import type { SwarmInfo, SwarmStatus } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { get, post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { line, out } from '../../invocation.ts';
import { printJoinCommand } from './join-command.ts';
import { updateQuery } from './spec.ts';

export const swarmJoinToken: Command = {
  kind: 'command',
  name: 'join-token',
  usage: '[OPTIONS] (worker|manager)',
  summary: 'Manage join tokens',
  flags: [
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display token' },
    { name: 'rotate', type: 'bool', help: 'Rotate join token' },
  ],
  args: exactly(1),
  completes: ['join-token', 'none'],
  *run({ flags, name: role }) {
    const worker = role === 'worker';
    const manager = role === 'manager';
    if (!worker && !manager) throw new CliError(`unknown role ${role}`);
    const quiet = flags.bool('quiet');
    if (flags.bool('rotate')) {
      const swarm = yield* get<SwarmInfo>('/swarm');
      yield* post('/swarm/update', {
        query: updateQuery(swarm.Version.Index, {
          rotateWorkerToken: worker,
          rotateManagerToken: manager,
        }),
        body: swarm.Spec,
      });
      if (!quiet) yield* out(`Successfully rotated ${role} join token.\n\n`);
    }
    // Request `/swarm` before `/info`, so that a node that isn't a manager gets the daemon's error message.
    const swarm = yield* get<SwarmInfo>('/swarm');
    if (quiet) {
      yield* line(worker ? swarm.JoinTokens.Worker : swarm.JoinTokens.Manager);
      return;
    }
    const info = yield* get<{ Swarm: SwarmStatus }>('/info');
    yield* printJoinCommand(info.Swarm.NodeID, worker, manager);
  },
};
