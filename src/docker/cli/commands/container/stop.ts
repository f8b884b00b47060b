/** `docker stop`. */
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { together, stopQuery } from './each.ts';

export const containerStop: Command = {
  kind: 'command',
  name: 'stop',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  summary: 'Stop one or more running containers',
  flags: [
    {
      name: 'time',
      short: 't',
      type: 'int',
      help: 'Seconds to wait for stop before killing it (default 10)',
      preset: '10',
    },
  ],
  args: atLeast(1),
  completes: ['container'],
  *run({ args, flags }) {
    const query = stopQuery(flags);
    yield* together(args, (name) => ({ path: `/containers/${name}/stop`, options: { query } }));
  },
};
