/** `docker compose up` (docker/compose: cmd/compose/up.go). */
import { sys } from '../../../../linux/kernel/index.ts';
import { runAttached } from '../../compose/converge/attached.ts';
import { converge } from '../../compose/converge/create.ts';
import { onlyServices, serviceNamed } from '../../compose/converge/order.ts';
import type { Session } from '../../compose/converge/session.ts';
import { startServices } from '../../compose/converge/start.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';
import {
  CREATE_FLAGS,
  checkCreateFlags,
  createOptions,
  withCreateFlags,
} from './create-options.ts';
import { composeCommand } from './define.ts';

export const composeUp = composeCommand({
  name: 'up',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Create and start containers',
  completes: ['compose-service'],
  flags: [
    {
      name: 'abort-on-container-exit',
      type: 'bool',
      help: 'Stops all containers if any container was stopped. Incompatible with -d',
    },
    {
      name: 'abort-on-container-failure',
      type: 'bool',
      help: 'Stops all containers if any container exited with failure. Incompatible with -d',
    },
    {
      name: 'always-recreate-deps',
      type: 'bool',
      help: 'Recreate dependent containers. Incompatible with --no-recreate.',
    },
    {
      name: 'attach',
      type: 'stringArray',
      help: 'Restrict attaching to the specified services. Incompatible with --attach-dependencies.',
    },
    {
      name: 'attach-dependencies',
      type: 'bool',
      help: 'Automatically attach to log output of dependent services',
    },
    {
      name: 'detach',
      short: 'd',
      type: 'bool',
      help: 'Detached mode: Run containers in the background',
    },
    {
      name: 'exit-code-from',
      type: 'string',
      help: 'Return the exit code of the selected service container. Implies --abort-on-container-exit',
    },
    {
      name: 'menu',
      type: 'bool',
      help: 'Enable interactive shortcuts when running attached. Incompatible with --detach. Can also be enable/disable by setting COMPOSE_MENU environment var.',
    },
    {
      name: 'no-attach',
      type: 'stringArray',
      help: 'Do not attach (stream logs) to the specified services',
    },
    { name: 'no-color', type: 'bool', help: 'Produce monochrome output' },
    { name: 'no-deps', type: 'bool', help: "Don't start linked services" },
    { name: 'no-log-prefix', type: 'bool', help: "Don't print prefix in logs" },
    { name: 'no-start', type: 'bool', help: "Don't start the services after creating them" },
    {
      name: 'pull',
      type: 'string',
      help: 'Pull image before running ("always"|"missing"|"never")',
      preset: 'policy',
    },
    { name: 'quiet-build', type: 'bool', help: 'Suppress the build output' },
    {
      name: 'renew-anon-volumes',
      short: 'V',
      type: 'bool',
      help: 'Recreate anonymous volumes instead of retrieving data from the previous containers',
    },
    {
      name: 'timeout',
      short: 't',
      type: 'int',
      help: 'Use this timeout in seconds for container shutdown when attached or when containers are already running',
    },
    { name: 'timestamps', type: 'bool', help: 'Show timestamps' },
    {
      name: 'wait',
      type: 'bool',
      help: 'Wait for services to be running|healthy. Implies detached mode.',
    },
    {
      name: 'wait-timeout',
      type: 'int',
      help: 'Maximum duration in seconds to wait for the project to be running|healthy',
    },
    {
      name: 'watch',
      short: 'w',
      type: 'bool',
      help: 'Watch source code and rebuild/refresh containers when files are updated.',
    },
    ...CREATE_FLAGS,
  ],
  *run(session) {
    const { flags, args } = session;
    const isDetached = checkFlags(session);
    const whole = yield* session.project(args);
    if (session.isSet('COMPOSE_IGNORE_ORPHANS') && flags.bool('remove-orphans'))
      throw new CliError('cannot combine COMPOSE_IGNORE_ORPHANS and --remove-orphans');
    if (flags.list('attach').length > 0 && flags.bool('attach-dependencies'))
      throw new CliError('cannot combine --attach and --attach-dependencies');
    if (Object.keys(whole.services).length === 0 && !session.root.bool('all-resources'))
      throw new CliError('no service selected');
    const changed = yield* withCreateFlags(session, whole);
    const project = flags.bool('no-deps') ? onlyServices(changed, args) : changed;
    const exitCodeFrom = flags.text('exit-code-from');
    if (exitCodeFrom !== '') serviceNamed(project, exitCodeFrom);
    const options = createOptions(session, args);
    if (flags.bool('no-start')) {
      yield* session.shown('create', converge(session, project, options));
      return;
    }
    const wait = flags.bool('wait');
    const waitTimeout = flags.number('wait-timeout');
    yield* session.shown(
      'up',
      (function* () {
        yield* converge(session, project, options);
        if (isDetached) yield* startServices(session, project, { wait, waitTimeout });
      })(),
    );
    if (isDetached) return;
    if (session.isDryRun) {
      const why = 'interactive run is not supported in dry-run mode';
      return yield* line(`end of 'compose up' output, ${why}`);
    }
    const hasTerminal = yield* sys.isatty(1);
    const wantsMenu = flags.changed('menu')
      ? flags.bool('menu')
      : session.env['COMPOSE_MENU'] === undefined || session.isSet('COMPOSE_MENU');
    const isPlain = session.progress.mode === 'plain';
    const hasMenu = hasTerminal && wantsMenu && !isPlain && (yield* sys.isatty(0));
    const attach = {
      services: args,
      exitCodeFrom,
      hasMenu,
      attachTo: attachTo(session, Object.values(project.services)),
      cascade: cascadeOf(session),
      hasColors: session.hasColors && !flags.bool('no-color'),
      hasPrefix: !flags.bool('no-log-prefix'),
      hasTimes: flags.bool('timestamps'),
      watch: flags.bool('watch'),
    };
    session.next = () => runAttached(session, project, attach);
  },
});

function cascadeOf({ flags }: Session): 'ignore' | 'stop' | 'fail' {
  if (flags.bool('abort-on-container-failure')) return 'fail';
  const isStop = flags.bool('abort-on-container-exit') || flags.text('exit-code-from') !== '';
  return isStop ? 'stop' : 'ignore';
}

/** Validates the flags. Returns whether `up` exits as soon as everything has started. */
function checkFlags(session: Session): boolean {
  const { flags } = session;
  if (session.compose.checksArguments && flags.number('wait-timeout') < 0)
    throw new CliError('--wait-timeout must be a non-negative integer');
  const cascade = cascadeOf(session);
  if (flags.bool('abort-on-container-exit') && cascade === 'fail')
    throw new CliError(
      '--abort-on-container-failure cannot be combined with --abort-on-container-exit',
    );
  const attaches = flags.bool('attach-dependencies') || flags.list('attach').length > 0;
  const wait = flags.bool('wait');
  if (wait && (attaches || cascade === 'stop'))
    throw new CliError(
      '--wait cannot be combined with --abort-on-container-exit, --attach or --attach-dependencies',
    );
  const isDetached = wait || flags.bool('detach');
  if (flags.bool('build') && flags.bool('no-build'))
    throw new CliError('--build and --no-build are incompatible');
  if (isDetached && (attaches || cascade !== 'ignore' || flags.bool('watch')))
    throw new CliError(
      `--${wait ? 'wait' : 'detach'} cannot be combined with --abort-on-container-exit, ` +
        '--abort-on-container-failure, --attach, --attach-dependencies or --watch',
    );
  checkCreateFlags(session);
  if (flags.bool('no-build') && flags.bool('watch'))
    throw new CliError('--no-build and --watch are incompatible');
  return isDetached;
}

/**
 * The services whose logs `up` shows: those given by `--attach`, or by default the requested services that
 * don't set `attach: false`.
 */
function attachTo(
  { flags, args }: Session,
  services: readonly { readonly name: string; readonly attach?: boolean }[],
): string[] {
  const wanted = flags.list('attach');
  const names = services.map(({ name }) => name);
  const unknown = wanted.filter((name) => !names.includes(name));
  if (unknown.length > 0)
    throw new CliError(`cannot attach to services not included in up: ${unknown.join(', ')}`);
  const isMeant = (name: string) =>
    args.length === 0 || args.includes(name) || flags.bool('attach-dependencies');
  const chosen =
    wanted.length > 0
      ? [...wanted]
      : services
          .filter(({ name, attach }) => attach !== false && isMeant(name))
          .map(({ name }) => name);
  const none = flags.list('no-attach');
  return chosen.filter((name) => !none.includes(name));
}
