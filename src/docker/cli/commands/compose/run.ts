/** `docker compose run` (docker/compose: cmd/compose/run.go, pkg/compose/run.go). */
import { NOTICES } from '../../../../api/index.ts';
import { toHex } from '../../../../lib/base/index.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { splitCommand } from '../../values/words.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { cobra, atLeast } from '../../command.ts';
import type { Project, ServiceConfig, ServiceVolumeConfig } from '../../compose/index.ts';
import { portsOf, volumeOf } from '../../compose/index.ts';
import { BUILD } from '../../compose/converge/build.ts';
import { CONVERGE, converge } from '../../compose/converge/create.ts';
import { projectContainers, serviceOf, type Container } from '../../compose/converge/containers.ts';
import { injectFiles } from '../../compose/converge/files.ts';
import { ensureImages } from '../../compose/converge/images.ts';
import { LABEL } from '../../compose/converge/labels.ts';
import { onlyServices, serviceNamed } from '../../compose/converge/order.ts';
import { withReferences } from '../../compose/converge/references.ts';
import { labelsFor } from '../../compose/converge/service-labels.ts';
import type { Session } from '../../compose/converge/session.ts';
import { startServices } from '../../compose/converge/start.ts';
import { typed } from '../../compose/converge/typed.ts';
import { waitForAll } from '../../compose/converge/wait.ts';
import { envLines } from '../../env-file.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { err } from '../../invocation.ts';
import { containerStart } from '../container/start.ts';
import { withCreateFlags } from './create-options.ts';
import { composeCommand } from './define.ts';
import { createNamed } from '../../compose/converge/replicas.ts';

export const composeRun = composeCommand({
  name: 'run',
  usage: '[OPTIONS] SERVICE [COMMAND] [ARGS...]',
  summary: 'Run a one-off command on a service',
  args: cobra(atLeast(1)),
  flagsEndAtArgs: true,
  completes: ['compose-service'],
  flags: [
    { name: 'build', type: 'bool', help: 'Build image before starting container' },
    { name: 'cap-add', type: 'list', help: 'Add Linux capabilities' },
    { name: 'cap-drop', type: 'list', help: 'Drop Linux capabilities' },
    {
      name: 'detach',
      short: 'd',
      type: 'bool',
      help: 'Run container in background and print container ID',
    },
    { name: 'entrypoint', type: 'string', help: 'Override the entrypoint of the image' },
    { name: 'env', short: 'e', type: 'stringArray', help: 'Set environment variables' },
    { name: 'env-from-file', type: 'stringArray', help: 'Set environment variables from file' },
    {
      name: 'interactive',
      short: 'i',
      type: 'bool',
      help: 'Keep STDIN open even if not attached',
      preset: 'true',
    },
    { name: 'label', short: 'l', type: 'stringArray', help: 'Add or override a label' },
    { name: 'name', type: 'string', help: 'Assign a name to the container' },
    {
      name: 'no-TTY',
      short: 'T',
      type: 'bool',
      help: 'Disable pseudo-TTY allocation (default: auto-detected) (default true)',
    },
    { name: 'no-deps', type: 'bool', help: "Don't start linked services" },
    {
      name: 'publish',
      short: 'p',
      type: 'stringArray',
      help: "Publish a container's port(s) to the host",
    },
    {
      name: 'pull',
      type: 'string',
      help: 'Pull image before running ("always"|"missing"|"never")',
      preset: 'policy',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: "Don't print anything to STDOUT" },
    { name: 'quiet-build', type: 'bool', help: 'Suppress progress output from the build process' },
    { name: 'quiet-pull', type: 'bool', help: 'Pull without printing progress information' },
    {
      name: 'remove-orphans',
      type: 'bool',
      help: 'Remove containers for services not defined in the Compose file',
    },
    { name: 'rm', type: 'bool', help: 'Automatically remove the container when it exits' },
    {
      name: 'service-ports',
      short: 'P',
      type: 'bool',
      help: "Run command with all service's ports enabled and mapped to the host",
    },
    {
      name: 'use-aliases',
      type: 'bool',
      help: "Use the service's network useAliases in the network(s) the container connects to",
    },
    { name: 'user', short: 'u', type: 'string', help: 'Run as specified username or uid' },
    { name: 'volume', short: 'v', type: 'stringArray', help: 'Bind mount a volume' },
    { name: 'workdir', short: 'w', type: 'string', help: 'Working directory inside the container' },
    {
      name: 'tty',
      short: 't',
      type: 'bool',
      help: 'Allocate a pseudo-TTY',
      preset: 'true',
      hidden: true,
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const [name = ''] = args;
    session.isHushed = flags.bool('quiet');
    if (flags.list('publish').length > 0 && flags.bool('service-ports'))
      throw new CliError('--service-ports and --publish are incompatible');
    const hasTty = yield* wantsTty(session);
    const whole = yield* session.project([name]);
    const chosen = flags.bool('no-deps') ? onlyServices(whole, [name]) : whole;
    const project = yield* withCreateFlags(session, chosen);
    const id = yield* prepare(session, project, name, hasTty);
    if (session.compose.hooksOneOffs && project.services[name]?.post_start)
      yield* sys.notice('post_start', NOTICES.runHooks);
    const detach = flags.bool('detach');
    session.next = function* () {
      if (detach) {
        yield* typed(session, containerStart, [id]);
        return 0;
      }
      const words = flags.bool('interactive') ? ['--interactive'] : [];
      const code = yield* typed(session, containerStart, ['--attach', ...words, id]);
      // When the container fails, Compose prints an error with an empty message, which appears as a blank
      // line.
      if (code && session.compose.printsEmptyErrors) yield* err('\n');
      return code;
    };
  },
});

function* wantsTty({ flags, compose }: Session): Sys<boolean> {
  const noTty = ['no-tty', 'no-TTY'].find((name) => flags.changed(name));
  if (flags.changed('tty')) {
    if (noTty) throw new CliError(`--tty and --${compose.noTtyFlag} can't be used together`);
    return flags.bool('tty');
  }
  if (noTty) return !flags.bool(noTty);
  if (!flags.changed('interactive') && !(yield* sys.isatty(0))) return false;
  return yield* sys.isatty(1);
}

/** Starts the service's dependencies and creates the container. Returns its ID. */
function* prepare(session: Session, whole: Project, name: string, hasTty: boolean): Sys<string> {
  const { flags } = session;
  const quietPull = flags.bool('quiet-pull');
  const build = { ...BUILD, quiet: flags.bool('quiet-build') };
  const others = onlyServices(
    whole,
    Object.keys(whole.services).filter((other) => other !== name),
  );
  const dependencies = Object.keys(whole.services).length > 1 ? others : { ...whole, services: {} };
  const options = {
    ...CONVERGE,
    build,
    quietPull,
    removeOrphans: flags.bool('remove-orphans'),
    ignoreOrphans: session.isSet('COMPOSE_IGNORE_ORPHANS'),
  };
  const known = {
    ...dependencies,
    disabledServices: { ...others.disabledServices, ...whole.services },
  };
  function* startDependencies(): Sys<void> {
    yield* session.shown('create', converge(session, known, options));
    if (Object.keys(known.services).length > 0)
      yield* session.shown('start', startServices(session, known));
  }
  yield* session.shown('run', startDependencies());
  const service = yield* changedService(session, whole, serviceNamed(whole, name), hasTty);
  const project = { ...whole, services: { ...whole.services, [name]: service } };
  const images = yield* ensureImages(session, project, { ...build, services: [name] }, quietPull);
  const containers = yield* projectContainers(project.name, { all: true, oneOff: 'include' });
  if (!flags.bool('no-deps')) {
    const wanted = Object.entries(service.depends_on ?? {});
    yield* waitForAll(session, project, name, wanted, containers, 0);
  }
  const slug = toHex(yield* sys.random(32));
  const own =
    flags.text('name') || [project.name, name, 'run', slug.slice(0, 12)].join(session.separator);
  const labels = {
    ...labelsFor(session, project, service, images),
    [LABEL.slug]: slug,
    [LABEL.oneOff]: 'True',
  };
  const observed = new Map<string, Container[]>();
  for (const container of containers)
    observed.set(serviceOf(container), [...(observed.get(serviceOf(container)) ?? []), container]);
  const created = yield* createNamed(
    session,
    project,
    { ...withReferences(service, observed), container_name: own },
    own,
    -1,
    {
      labels,
      autoRemove: flags.bool('rm'),
      attachStdin: flags.bool('interactive'),
      useAliases: flags.bool('use-aliases'),
    },
  );
  yield* injectFiles('secret', project, service, created.Id);
  yield* injectFiles('config', project, service, created.Id);
  return created.Id;
}

/** Returns the service's configuration with the flags of `compose run` applied. */
function* changedService(
  session: Session,
  project: Project,
  service: ServiceConfig,
  hasTty: boolean,
): Sys<ServiceConfig> {
  const { flags, args } = session;
  const folder = yield* sys.getcwd();
  const command = args.slice(1);
  const added = flags.list('cap-add');
  const dropped = flags.list('cap-drop');
  const ports = flags.bool('service-ports')
    ? service.ports
    : flags.list('publish').flatMap((text) => portsOf(text));
  const { restart: _restart, deploy, ...rest } = service;
  const { restart_policy: _policy, ...deployed } = deploy ?? {};
  const entrypoint = flags.changed('entrypoint')
    ? wordsOf(flags.text('entrypoint'))
    : service.entrypoint;
  return {
    ...rest,
    ...(deploy ? { deploy: deployed } : {}),
    scale: 1,
    tty: hasTty,
    stdin_open: flags.bool('interactive'),
    ...(ports ? { ports } : {}),
    volumes: [
      ...(service.volumes ?? []),
      ...flags.list('volume').map((text) => absolute(volumeOf(text), folder)),
    ],
    ...(command.length > 0 ? { command } : flags.changed('entrypoint') ? { command: [] } : {}),
    ...(entrypoint ? { entrypoint } : {}),
    ...(flags.text('user') === '' ? {} : { user: flags.text('user') }),
    ...(flags.text('workdir') === '' ? {} : { working_dir: flags.text('workdir') }),
    cap_add: [...(service.cap_add ?? []), ...added].filter((one) => !dropped.includes(one)),
    cap_drop: [...(service.cap_drop ?? []).filter((one) => !added.includes(one)), ...dropped],
    environment: { ...service.environment, ...(yield* environmentOf(session, project)) },
    labels: { ...service.labels, ...labelsOf(flags.list('label')) },
  };
}

/** Relative paths are resolved against the working directory, not the Compose file. */
function absolute(volume: ServiceVolumeConfig, folder: string): ServiceVolumeConfig {
  const { type, source = '' } = volume;
  if (type !== 'bind' || source.startsWith('/')) return volume;
  return { ...volume, source: joinPath(folder, source) };
}

function wordsOf(text: string): readonly string[] {
  const words = splitCommand(text);
  if (typeof words === 'string') throw new CliError(words);
  return words;
}

function labelsOf(items: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    items.map((text) => {
      const mark = text.indexOf('=');
      if (mark < 0) throw new CliError('label must be set as KEY=VALUE');
      return [text.slice(0, mark), text.slice(mark + 1)];
    }),
  );
}

/**
 * `-e` takes precedence over env files. A variable given without a value takes its value from the project's
 * environment.
 */
function* environmentOf({ flags }: Session, { environment }: Project): Sys<Record<string, string>> {
  const found: Record<string, string> = {};
  const add = (text: string) => {
    const mark = text.indexOf('=');
    const name = mark < 0 ? text : text.slice(0, mark);
    const value = mark < 0 ? environment[name] : text.slice(mark + 1);
    if (value !== undefined) found[name] ??= value;
  };
  for (const text of flags.list('env').toReversed()) add(text);
  for (const file of flags.list('env-from-file')) {
    const data = yield* sys.attempt(sys.readFile(file));
    if (data instanceof SysError) throw new CliError(`open ${file}: ${errnoText(data)}`);
    for (const text of envLines(data, environment)) add(text);
  }
  return found;
}
