/** `docker context show`. */
import type { Command } from '../../command';
import { noArgs } from '../../command';
import { line } from '../../invocation';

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
