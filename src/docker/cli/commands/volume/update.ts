/** `docker volume update`, which applies only to cluster volumes. */
import { exactly, type Command } from '../../command.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';

export const volumeUpdate: Command = {
  kind: 'command',
  name: 'update',
  usage: '[OPTIONS] [VOLUME]',
  summary: 'Update a volume (cluster volumes only)',
  flags: [
    {
      name: 'availability',
      type: 'string',
      help: 'Cluster Volume availability ("active", "pause", "drain") (default "active")',
      onManagers: true,
    },
  ],
  args: exactly(1),
  completes: ['volume', 'none'],
  *run({ name }) {
    // Cluster volumes are not simulated, so there is nothing to update.
    yield* get(`/volumes/${name}`);
    throw new CliError('can only update cluster volumes');
  },
};
