/** `docker context show`. */
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { line } from '../../invocation.ts';

export const contextShow: Command = {
  kind: 'command',
  name: 'show',
  usage: '',
  summary: 'Print the name of the current context',
  flags: [],
  args: noArgs,
  *run({ client }) {
    yield* line(client.context);
  },
};
