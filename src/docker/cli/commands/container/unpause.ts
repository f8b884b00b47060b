/** `docker unpause`. */
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { together } from './each.ts';

export const containerUnpause: Command = {
  kind: 'command',
  name: 'unpause',
  usage: 'CONTAINER [CONTAINER...]',
  summary: 'Unpause all processes within one or more containers',
  flags: [],
  args: atLeast(1),
  completes: ['container'],
  *run({ args }) {
    yield* together(args, (name) => ({ path: `/containers/${name}/unpause` }));
  },
};
