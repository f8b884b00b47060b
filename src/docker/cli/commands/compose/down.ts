/** `docker compose down` (docker/compose: cmd/compose/down.go). */
import { takeDown } from '../../compose/converge/down.ts';
import { CliError } from '../../errors.ts';
import { composeCommand } from './define.ts';

export const composeDown = composeCommand({
  name: 'down',
  usage: '[OPTIONS] [SERVICES]',
  summary: 'Stop and remove containers, networks',
  completes: ['compose-service'],
  flags: [
    {
      name: 'remove-orphans',
      type: 'bool',
      help: 'Remove containers for services not defined in the Compose file',
    },
    {
      name: 'rmi',
      type: 'string',
      help: 'Remove images used by services. "local" remove only images that don\'t have a custom tag ("local"|"all")',
    },
    { name: 'timeout', short: 't', type: 'int', help: 'Specify a shutdown timeout in seconds' },
    {
      name: 'volumes',
      short: 'v',
      type: 'bool',
      help: 'Remove named volumes declared in the "volumes" section of the Compose file and anonymous volumes attached to containers',
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const images = flags.text('rmi');
    if (images !== '' && images !== 'all' && images !== 'local')
      throw new CliError(`invalid value for --rmi: "${images}"`);
    const { project, name } = yield* session.projectOrName(args);
    const options = {
      removeOrphans: session.removesOrphans(session.invocation.env),
      volumes: flags.bool('volumes'),
      images,
      services: args,
      timeout: flags.changed('timeout') ? flags.number('timeout') : undefined,
    };
    yield* session.shown('down', takeDown(session, name, project, options));
  },
});
