/** `docker compose push` (docker/compose: cmd/compose/push.go). */
import { onlyServices } from '../../compose/converge/order.ts';
import { pushServices } from '../../compose/converge/push.ts';
import { composeCommand } from './define.ts';

export const composePush = composeCommand({
  name: 'push',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Push service images',
  completes: ['compose-service'],
  flags: [
    {
      name: 'ignore-push-failures',
      type: 'bool',
      help: 'Push what it can and ignores images with push failures',
    },
    {
      name: 'include-deps',
      type: 'bool',
      help: 'Also push images of services declared as dependencies',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Push without printing progress information' },
  ],
  *run(session) {
    const { flags, args } = session;
    const whole = yield* session.project(args);
    const project = flags.bool('include-deps') ? whole : onlyServices(whole, args);
    const quiet = flags.bool('quiet');
    const work = pushServices(session, project, quiet, flags.bool('ignore-push-failures'));
    yield* quiet ? work : session.shown('push', work);
  },
});
