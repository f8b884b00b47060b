/** `docker buildx create`, `use`, `rm` and `stop`, which manage the stored builder records. */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  Instances,
  bootBuilder,
  builderName,
  type BuilderNode,
  type Instance,
} from '../../buildx/index.ts';
import { anyArgs, atMost } from '../../command.ts';
import { CliError, messageOf } from '../../errors.ts';
import { confirm, err, line, type Invocation } from '../../invocation.ts';
import { buildxCommand } from './flags.ts';

const DRIVERS = ['docker-container', 'kubernetes', 'remote'];
const SOCKET = 'unix:///var/run/docker.sock';

export const buildxCreate = buildxCommand(
  {
    name: 'create',
    usage: '[OPTIONS] [CONTEXT|ENDPOINT]',
    summary: 'Create a new builder instance',
    flags: [
      { name: 'append', type: 'bool', help: 'Append a node to builder instead of changing it' },
      { name: 'bootstrap', type: 'bool', help: 'Boot builder after creation' },
      { name: 'buildkitd-config', type: 'string', help: 'BuildKit daemon config file' },
      { name: 'buildkitd-flags', type: 'string', help: 'BuildKit daemon flags' },
      {
        name: 'driver',
        type: 'string',
        help: 'Driver to use (available: "docker-container", "kubernetes", "remote")',
      },
      { name: 'driver-opt', type: 'stringArray', help: 'Options for the driver' },
      { name: 'leave', type: 'bool', help: 'Remove a node from builder instead of changing it' },
      { name: 'name', type: 'string', help: 'Builder instance name' },
      { name: 'node', type: 'string', help: 'Create/modify node with given name' },
      { name: 'platform', type: 'stringArray', help: 'Fixed platforms for current node' },
      { name: 'use', type: 'bool', help: 'Set the current builder instance' },
    ],
    args: atMost(1),
    *run(c) {
      const { flags, env } = c;
      const instances = new Instances(env);
      const name = flags.text('name') || (yield* randomName());
      if (!/^[a-zA-Z][a-zA-Z0-9._-]*$/.test(name)) {
        const rule = 'a name needs to start with a letter and may not contain symbols, except ._-';
        throw new CliError(`invalid name ${name}, ${rule}`);
      }
      if (name === 'default') throw new CliError('default is a reserved name and cannot be used');
      const found = yield* instances.find(name);
      if (flags.bool('leave')) yield* leave(c, instances, name, found);
      else yield* instances.save(changed(c, name, found));
      if (flags.bool('bootstrap')) yield* bootBuilder((yield* instances.find(name))!);
      if (flags.bool('use')) yield* instances.use(name);
      if (!flags.bool('leave')) yield* line(name);
    },
  },
  'without builder',
);

function changed({ flags, name: endpoint }: Invocation, name: string, old?: Instance): Instance {
  const driver = flags.text('driver') || old?.Driver || DRIVERS[0]!;
  const append = flags.bool('append');
  const given = flags.text('node');
  if (!old && append && flags.changed('name'))
    throw new CliError(`failed to find instance ${goQuote(name)} for append`);
  if (old && given === '' && !append) {
    const advice = 'specify the node name to make changes for existing instances';
    throw new CliError(`existing instance for ${goQuote(name)} but no append mode, ${advice}`);
  }
  if (!DRIVERS.includes(driver)) throw new CliError(`failed to find driver ${goQuote(driver)}`);
  if (old && driver !== old.Driver) {
    const what = `has mismatched driver ${goQuote(old.Driver)}`;
    throw new CliError(`existing instance for ${goQuote(name)} but ${what}`);
  }
  if (driver === 'remote' && endpoint === '') throw new CliError('no remote endpoint provided');
  const options = flags.list('driver-opt').flatMap((text) => text.split(','));
  const platforms = flags.list('platform').flatMap((text) => text.split(','));
  const ownFlags = flags
    .text('buildkitd-flags')
    .split(' ')
    .filter((flag) => flag !== '');
  const container = ['--allow-insecure-entitlement=network.host'];
  const node: BuilderNode = {
    Name: given || `${name}${old?.Nodes.length ?? 0}`,
    Endpoint: endpoint || SOCKET,
    Platforms: platforms.map((text) => {
      const [os = '', architecture = ''] = text.split('/');
      return { architecture, os };
    }),
    DriverOpts: Object.fromEntries(options.map(optionOf)),
    Flags: driver === DRIVERS[0] ? [...ownFlags, ...container] : ownFlags,
    Files: null,
  };
  const others = (old?.Nodes ?? []).filter(({ Name }) => Name !== node.Name);
  if (others.some(({ Endpoint }) => Endpoint === node.Endpoint))
    throw new CliError(`invalid duplicate endpoint ${node.Endpoint}`);
  return { Name: name, Driver: driver, Nodes: [...others, node], Dynamic: false };
}

function optionOf(text: string): readonly [string, string] {
  const mark = text.indexOf('=');
  if (mark < 0) throw new CliError(`invalid value ${goQuote(text)}, expecting k=v`);
  return [text.slice(0, mark), text.slice(mark + 1)];
}

function* leave(
  { flags }: Invocation,
  instances: Instances,
  name: string,
  found: Instance | undefined,
): Sys<void> {
  if (!flags.changed('name')) throw new CliError('leave requires instance name');
  const node = flags.text('node');
  if (node === '') throw new CliError('leave requires node name');
  if (!found) throw new CliError(`failed to find instance ${goQuote(name)} for leave`);
  const Nodes = found.Nodes.filter(({ Name }) => Name !== node);
  if (Nodes.length === found.Nodes.length)
    throw new CliError(`failed to find node ${goQuote(node)} for ${name}`);
  if (Nodes.length === 0)
    throw new CliError('can not leave last node, do you want to rm instance instead?');
  yield* instances.save({ ...found, Nodes });
}

const ADJECTIVES = ['brave', 'calm', 'clever', 'eager', 'gentle', 'happy', 'keen', 'quiet'];
const NAMES = ['bohr', 'curie', 'hopper', 'kepler', 'noether', 'turing', 'volta', 'wozniak'];

function* randomName(): Sys<string> {
  const [first = 0, second = 0] = yield* sys.random(2);
  return `${ADJECTIVES[first % 8]}_${NAMES[second % 8]}`;
}

export const buildxUse = buildxCommand({
  name: 'use',
  usage: '[OPTIONS] NAME',
  summary: 'Set the current builder instance',
  flags: [
    { name: 'default', type: 'bool', help: 'Set builder as default for current context' },
    { name: 'global', type: 'bool', help: 'Builder persists context changes' },
  ],
  args: atMost(1),
  *run(c) {
    const instances = new Instances(c.env);
    const name = yield* builderName(c, c.name);
    if (yield* instances.find(name)) return yield* instances.use(name);
    if (name === c.client.context) return yield* instances.use('');
    if (name === 'default')
      throw new CliError('run `docker context use default` to switch to default context');
    const file = `${c.env['HOME'] ?? '/root'}/.docker/buildx/instances/${name}`;
    const why = `open ${file}: no such file or directory`;
    throw new CliError(`failed to find instance ${goQuote(name)}: ${why}`);
  },
});

export const buildxRm = buildxCommand({
  name: 'rm',
  usage: '[OPTIONS] [NAME...]',
  summary: 'Remove one or more builder instances',
  flags: [
    { name: 'all-inactive', type: 'bool', help: 'Remove all inactive builders' },
    { name: 'force', short: 'f', type: 'bool', help: 'Do not prompt for confirmation' },
    { name: 'keep-daemon', type: 'bool', help: 'Keep the BuildKit daemon running' },
    { name: 'keep-state', type: 'bool', help: 'Keep BuildKit state' },
  ],
  args: anyArgs,
  *run(c) {
    const { args, flags, env } = c;
    const instances = new Instances(env);
    if (flags.bool('all-inactive')) {
      if (args.length > 0)
        throw new CliError('cannot specify builder name when --all-inactive is set');
      const warning =
        'WARNING! This will remove all builders that are not in running state. Are you sure you want to continue?';
      if (!flags.bool('force') && !(yield* confirm(warning))) return;
      for (const { Name } of yield* instances.list()) {
        yield* instances.remove(Name);
        yield* err(`${Name} removed\n`);
      }
      return;
    }
    let failed = false;
    for (const name of args.length > 0 ? args : [yield* builderName(c)]) {
      try {
        yield* remove(c, instances, name);
        yield* err(`${name} removed\n`);
      } catch (error) {
        failed = true;
        yield* err(`failed to remove ${name}: ${messageOf(error)}\n`);
      }
    }
    if (failed) throw new CliError('failed to remove one or more builders');
  },
});

function* remove({ client }: Invocation, instances: Instances, name: string): Sys<void> {
  if (name === client.context) {
    const how = `run \`docker context rm ${name}\` to remove this context`;
    throw new CliError(`context builder cannot be removed, ${how}`);
  }
  if (!(yield* instances.find(name))) throw new CliError(`no builder ${goQuote(name)} found`);
  yield* instances.remove(name);
}

export const buildxStop = buildxCommand({
  name: 'stop',
  usage: '[NAME]',
  summary: 'Stop builder instance',
  flags: [],
  args: atMost(1),
  *run(c) {
    const name = yield* builderName(c, c.name);
    // Only check that the builder exists. There is nothing to stop, because the built-in builder is part of the
    // engine and created builders never run in the simulator.
    if (name !== c.client.context && !(yield* new Instances(c.env).find(name)))
      throw new CliError(`no builder ${goQuote(name)} found`);
  },
});
