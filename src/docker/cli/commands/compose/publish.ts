/** `docker compose publish` (docker/compose: cmd/compose/publish.go). */
import { exactly } from '../../command.ts';
import { notSimulated } from '../../errors.ts';
import { composeCommand } from './define.ts';

export const composePublish = composeCommand({
  name: 'publish',
  usage: '[OPTIONS] REPOSITORY[:TAG]',
  summary: 'Publish compose application',
  args: exactly(1),
  flags: [
    {
      name: 'app',
      type: 'bool',
      help: 'Published compose application (includes referenced images)',
    },
    {
      name: 'oci-version',
      type: 'string',
      help: 'OCI image/artifact specification version (automatically determined by default)',
    },
    { name: 'resolve-image-digests', type: 'bool', help: 'Pin image tags to digests' },
    {
      name: 'with-env',
      type: 'bool',
      help: 'Include environment variables in the published OCI artifact',
    },
    { name: 'yes', short: 'y', type: 'bool', help: 'Assume "yes" as answer to all prompts' },
  ],
  run() {
    throw notSimulated('publishing Compose applications');
  },
});
