/** `docker tag`. */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { referenceError } from './names.ts';

export const imageTag: Command = {
  kind: 'command',
  name: 'tag',
  usage: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
  summary: 'Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE',
  flags: [],
  flagsEndAtArgs: true,
  args: exactly(2),
  completes: ['image', 'image', 'none'],
  *run({ args }) {
    const [source, target] = args as [string, string];
    for (const name of [source, target]) {
      const problem =
        /^[0-9a-f]{64}$/.test(name) && name === source ? undefined : referenceError(name);
      if (problem !== undefined)
        throw new CliError(
          `Error parsing reference: ${goQuote(name)} is not a valid ` +
            `repository/tag: ${problem}`,
        );
    }
    if (target.includes('@'))
      throw new CliError('refusing to create a tag with a digest reference');
    const colon = target.search(/:[^/:]*$/);
    yield* post(`/images/${source}/tag`, {
      query: {
        repo: colon < 0 ? target : target.slice(0, colon),
        tag: colon < 0 ? 'latest' : target.slice(colon + 1),
      },
    });
  },
};
