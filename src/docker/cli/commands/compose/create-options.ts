/** Container creation options shared by `up`, `create` and `run` (docker/compose: cmd/compose/create.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Flag } from '../../command.ts';
import { withPlatforms, type Project } from '../../compose/index.ts';
import { BUILD } from '../../compose/converge/build.ts';
import type { ConvergeOptions } from '../../compose/converge/create.ts';
import { mapServices, scaled, serviceNamed } from '../../compose/converge/order.ts';
import type { Session } from '../../compose/converge/session.ts';
import { CliError } from '../../errors.ts';

const POLICIES = ['always', 'never', 'build', 'missing', 'if_not_present'];

/** Flags that `up` and `create` share. */
export const CREATE_FLAGS: readonly Flag[] = [
  { name: 'build', type: 'bool', help: 'Build images before starting containers' },
  {
    name: 'force-recreate',
    type: 'bool',
    help: "Recreate containers even if their configuration and image haven't changed",
  },
  { name: 'no-build', type: 'bool', help: "Don't build an image, even if it's policy" },
  {
    name: 'no-recreate',
    type: 'bool',
    help: "If containers already exist, don't recreate them. Incompatible with --force-recreate.",
  },
  { name: 'quiet-pull', type: 'bool', help: 'Pull without printing progress information' },
  {
    name: 'remove-orphans',
    type: 'bool',
    help: 'Remove containers for services not defined in the Compose file',
  },
  {
    name: 'scale',
    type: 'scale',
    help: 'Scale SERVICE to NUM instances. Overrides the scale setting in the Compose file if present.',
  },
  {
    name: 'yes',
    short: 'y',
    type: 'bool',
    help: 'Assume "yes" as answer to all prompts and run non-interactively',
  },
];

function refuseBoth(session: Session, one: string, other: string): void {
  const { flags } = session;
  if (flags.bool(one) && flags.bool(other))
    throw new CliError(`--${one} and --${other} are incompatible`);
}

/** Rejects incompatible flags before the Compose file is read. */
export function checkCreateFlags(session: Session): void {
  refuseBoth(session, 'build', 'no-build');
  if (session.flags.bool('no-recreate') && session.flags.bool('renew-anon-volumes'))
    throw new CliError('--no-recreate and --renew-anon-volumes are incompatible');
  refuseBoth(session, 'force-recreate', 'no-recreate');
  refuseBoth(session, 'always-recreate-deps', 'no-recreate');
}

/** Applies `--pull`, `--build` and `--scale` to the project. */
export function* withCreateFlags(session: Session, project: Project): Sys<Project> {
  const { flags } = session;
  let changed = project;
  if (flags.changed('pull')) {
    const policy = flags.text('pull');
    if (!POLICIES.includes(policy)) throw new CliError(`invalid --pull option "${policy}"`);
    changed = mapServices(changed, (service) => ({ ...service, pull_policy: policy }));
  }
  if (flags.bool('build'))
    changed = mapServices(changed, (service) =>
      service.build ? { ...service, pull_policy: 'build' } : service,
    );
  changed = withPlatforms(changed, true);
  for (const text of flags.list('scale')) {
    const [name = '', count = '', ...more] = text.split('=');
    if (!text.includes('=') || more.length > 0 || (session.compose.checksArguments && count === ''))
      throw new CliError(`invalid --scale option "${text}". Should be SERVICE=NUM`);
    if (!/^[+-]?\d+$/.test(count))
      throw new CliError(`strconv.Atoi: parsing "${count}": invalid syntax`);
    const service = scaled(serviceNamed(changed, name), Number(count));
    changed = { ...changed, services: { ...changed.services, [name]: service } };
  }
  return changed;
}

export function createOptions(session: Session, services: readonly string[]): ConvergeOptions {
  const { flags } = session;
  const never = flags.bool('no-recreate');
  const force = flags.bool('force-recreate') || flags.bool('renew-anon-volumes');
  const forceDependencies = flags.bool('always-recreate-deps');
  return {
    build: flags.bool('no-build')
      ? undefined
      : { ...BUILD, services, deps: !flags.bool('no-deps'), quiet: flags.bool('quiet-build') },
    services,
    removeOrphans: session.removesOrphans(),
    ignoreOrphans: session.isSet('COMPOSE_IGNORE_ORPHANS'),
    recreate: never ? 'never' : force ? 'force' : 'diverged',
    recreateDependencies: never ? 'never' : forceDependencies ? 'force' : 'diverged',
    inherit: !flags.bool('renew-anon-volumes'),
    timeout: flags.changed('timeout') ? flags.number('timeout') : undefined,
    quietPull: flags.bool('quiet-pull'),
    assumeYes: flags.bool('yes'),
  };
}
