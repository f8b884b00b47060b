/** `docker rename`. */
import { RENAME_FAILS_TWICE } from '../../../../api/versions/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { post } from '../../client.ts';
import { CliError, messageOf } from '../../errors.ts';
import { report } from './each.ts';
import { inRelease } from '../../release.ts';

export const containerRename: Command = {
  kind: 'command',
  name: 'rename',
  usage: 'CONTAINER NEW_NAME',
  summary: 'Rename a container',
  flags: [],
  args: exactly(2),
  completes: ['container', 'none'],
  *run({ args }) {
    const from = args[0]!.trim();
    const to = args[1]!.trim();
    const failsTwice = inRelease(RENAME_FAILS_TWICE);
    if (failsTwice && (from === '' || to === ''))
      throw new CliError('Error: Neither old nor new names may be empty');
    try {
      if (!failsTwice && from !== '' && /^\/?$/.test(to))
        throw new CliError('new name cannot be blank');
      yield* post(`/containers/${from}/rename`, { query: { name: to } });
    } catch (error) {
      if (!failsTwice) throw new CliError(`failed to rename container: ${messageOf(error)}`);
      yield* report(error);
      throw new CliError(`Error: failed to rename container named ${from}`);
    }
  },
};
