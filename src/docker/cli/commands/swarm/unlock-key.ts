/** `docker swarm unlock-key`. */
import { AFTER_KEY_ROTATION } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { SwarmInfo } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { get, post } from '../../client.ts';
import { CliError, messageOf } from '../../errors.ts';
import { line, out } from '../../invocation.ts';
import { printUnlockCommand } from './join-command.ts';
import { updateQuery } from './spec.ts';

export const swarmUnlockKey: Command = {
  kind: 'command',
  name: 'unlock-key',
  usage: '[OPTIONS]',
  summary: 'Manage the unlock key',
  flags: [
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display token' },
    { name: 'rotate', type: 'bool', help: 'Rotate unlock key' },
  ],
  args: noArgs,
  *run({ flags }) {
    const quiet = flags.bool('quiet');
    if (flags.bool('rotate')) {
      const swarm = yield* get<SwarmInfo>('/swarm');
      if (!swarm.Spec.EncryptionConfig.AutoLockManagers)
        throw new CliError('cannot rotate because autolock is not turned on');
      yield* post('/swarm/update', {
        query: updateQuery(swarm.Version.Index, { rotateManagerUnlockKey: true }),
        body: swarm.Spec,
      });
      if (!quiet)
        yield* out(`Successfully rotated manager unlock key.${inRelease(AFTER_KEY_ROTATION)}`);
    }
    let key: string;
    try {
      key = (yield* get<{ UnlockKey: string }>('/swarm/unlockkey')).UnlockKey;
    } catch (error) {
      throw new CliError(`could not fetch unlock key: ${messageOf(error)}`);
    }
    if (key === '') throw new CliError('no unlock key is set');
    if (quiet) yield* line(key);
    else yield* printUnlockCommand(key);
  },
};
