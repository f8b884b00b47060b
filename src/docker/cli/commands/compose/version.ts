/** `docker compose version` (docker/compose: cmd/compose/version.go). */
import { cobra, noArgs } from '../../command.ts';
import { line } from '../../invocation.ts';
import { composeCommand } from './define.ts';

export const composeVersion = composeCommand({
  name: 'version',
  usage: '[OPTIONS]',
  summary: 'Show the Docker Compose version information',
  args: cobra(noArgs),
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output. Values: [pretty | json]. (Default: pretty)',
    },
    { name: 'short', type: 'bool', help: "Shows only Compose's version number" },
  ],
  *run(session) {
    const { flags } = session;
    const version = `v${session.compose.version}`;
    if (flags.bool('short')) yield* line(session.compose.version);
    else if (flags.text('format') === 'json') yield* line(`{"version":"${version}"}`);
    else yield* line(`Docker Compose version ${version}`);
  },
});
