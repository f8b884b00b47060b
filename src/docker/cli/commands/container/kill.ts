/** `docker kill`. */
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { together } from './each.ts';

export const containerKill: Command = {
  kind: 'command',
  name: 'kill',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  summary: 'Kill one or more running containers',
  flags: [
    {
      name: 'signal',
      short: 's',
      type: 'string',
      help: 'Signal to send to the container (default "KILL")',
      preset: 'KILL',
    },
  ],
  args: atLeast(1),
  completes: ['container'],
  *run({ args, flags }) {
    const query = { signal: flags.text('signal') };
    yield* together(args, (name) => ({ path: `/containers/${name}/kill`, options: { query } }));
  },
};
