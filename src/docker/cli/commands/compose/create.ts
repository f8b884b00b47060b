/** `docker compose create` (docker/compose: cmd/compose/create.go). */
import { converge } from '../../compose/converge/create.ts';
import { CREATE_FLAGS, createOptions, withCreateFlags } from './create-options.ts';
import { composeCommand } from './define.ts';

export const composeCreate = composeCommand({
  name: 'create',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Creates containers for a service',
  completes: ['compose-service'],
  flags: [
    ...CREATE_FLAGS,
    {
      name: 'pull',
      type: 'string',
      help: 'Pull image before running ("always"|"missing"|"never"|"build")',
      preset: 'policy',
    },
  ],
  *run(session) {
    const { args } = session;
    const project = yield* withCreateFlags(session, yield* session.project(args));
    const options = createOptions(session, args);
    yield* session.shown('create', converge(session, project, options));
  },
});
