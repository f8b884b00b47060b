/** `docker compose pull` (docker/compose: cmd/compose/pull.go). */
import { onlyServices, mapServices } from '../../compose/converge/order.ts';
import { pullServices } from '../../compose/converge/pull.ts';
import { composeCommand } from './define.ts';

export const composePull = composeCommand({
  name: 'pull',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Pull service images',
  completes: ['compose-service'],
  flags: [
    { name: 'ignore-buildable', type: 'bool', help: 'Ignore images that can be built' },
    {
      name: 'ignore-pull-failures',
      type: 'bool',
      help: 'Pull what it can and ignores images with pull failures',
    },
    { name: 'include-deps', type: 'bool', help: 'Also pull services declared as dependencies' },
    { name: 'policy', type: 'string', help: 'Apply pull policy ("missing"|"always")' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Pull without printing progress information' },
  ],
  *run(session) {
    const { flags, args } = session;
    const whole = yield* session.project(args);
    const chosen = flags.bool('include-deps') ? whole : onlyServices(whole, args);
    const policy = flags.text('policy');
    const project =
      policy === ''
        ? chosen
        : mapServices(chosen, (one) => (one.image ? { ...one, pull_policy: policy } : one));
    const options = {
      quiet: flags.bool('quiet'),
      ignoreFailures: flags.bool('ignore-pull-failures'),
      ignoreBuildable: flags.bool('ignore-buildable'),
    };
    yield* session.shown('pull', pullServices(session, project, options));
  },
});
