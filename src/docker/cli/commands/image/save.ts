/** `docker image save` (docker/cli: cli/command/image/save.go). */
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { open } from '../../client.ts';
import { toOutput } from '../../output-file.ts';
import { platformQuery } from '../../values/platform.ts';

export const imageSave: Command = {
  kind: 'command',
  name: 'save',
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  summary: 'Save one or more images to a tar archive (streamed to STDOUT by default)',
  flags: [
    { name: 'output', short: 'o', type: 'string', help: 'Write to a file, instead of STDOUT' },
  ],
  args: atLeast(1),
  completes: ['image'],
  *run({ args, flags }) {
    const platform = platformQuery(flags, 'invalid platform: ');
    yield* toOutput(flags.text('output'), 'failed to save image', function* () {
      return (yield* open('GET', '/images/get', { query: { names: args, platform } })).fd;
    });
  },
};
