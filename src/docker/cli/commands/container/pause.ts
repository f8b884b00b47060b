/** `docker pause`. */
import type { Command } from '../../command';
import { atLeast } from '../../command';
import { together } from './each';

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
