/** `docker volume create`. */
import { SENDS_EMPTY_MAPS } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { Command } from '../../command.ts';
import { atMost } from '../../command.ts';
import { post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';

export const volumeCreate: Command = {
  kind: 'command',
  name: 'create',
  usage: '[OPTIONS] [VOLUME]',
  summary: 'Create a volume',
  flags: [
    { name: 'name', type: 'string', help: 'Specify volume name', hidden: true },
    {
      name: 'driver',
      short: 'd',
      type: 'string',
      help: 'Specify volume driver name (default "local")',
      preset: 'local',
    },
    { name: 'label', type: 'list', check: 'label', help: 'Set metadata for a volume' },
    { name: 'opt', short: 'o', type: 'map', help: 'Set driver specific options (default map[])' },
  ],
  args: atMost(1),
  completes: ['none'],
  *run({ command, flags, args }) {
    const isCluster = command.flags.some(
      ({ name, onManagers }) => onManagers && flags.changed(name),
    );
    let name = flags.text('name');
    if (args.length === 1) {
      if (name !== '')
        throw new CliError(
          'conflicting options: either specify --name or provide positional arg, not both',
        );
      name = args[0]!;
    }
    const mapOrNull = (flag: string) =>
      flags.changed(flag) || inRelease(SENDS_EMPTY_MAPS) ? flags.map(flag) : null;
    const volume = yield* post<{ Name: string }>('/volumes/create', {
      body: {
        ...(isCluster && { ClusterVolumeSpec: {} }),
        Driver: flags.text('driver'),
        DriverOpts: mapOrNull('opt'),
        Labels: mapOrNull('label'),
        Name: name,
      },
    });
    yield* line(volume.Name);
  },
};
