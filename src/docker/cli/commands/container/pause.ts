/** `docker pause`. */
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { together } from './each.ts';

export const containerPause: Command = {
  kind: 'command',
  name: 'pause',
  usage: 'CONTAINER [CONTAINER...]',
  summary: 'Pause all processes within one or more containers',
  flags: [],
  args: atLeast(1),
  completes: ['container'],
  *run({ args }) {
    yield* together(args, (name) => ({ path: `/containers/${name}/pause` }));
  },
};
