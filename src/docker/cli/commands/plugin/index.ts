/** `docker plugin` (docker/cli: cli/command/plugin). */
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { get, post, remove } from '../../client.ts';
import type { Command, Group } from '../../command.ts';
import { atLeast, between, exactly, noArgs } from '../../command.ts';
import { CliError, failAll, messageOf, notSimulated } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { inspectAll } from '../../inspect.ts';
import { line, type Invocation } from '../../invocation.ts';
import { LooseStruct } from '../../typed.ts';
import { installPlugin } from './install.ts';
import { listPlugins } from './ls.ts';

/** Sends one request about a plugin. Daemon errors are printed verbatim. */
function asking(action: string) {
  return function* ({ flags, name }: Invocation): Sys<void> {
    const force = action === 'disable' && flags.bool('force') ? 1 : undefined;
    const timeout = action === 'enable' ? flags.number('timeout') : undefined;
    yield* post(`/plugins/${name}/${action}`, { query: { force, timeout } });
    yield* line(name);
  };
}

const pluginCreate: Command = {
  kind: 'command',
  name: 'create',
  usage: '[OPTIONS] PLUGIN PLUGIN-DATA-DIR',
  summary:
    'Create a plugin from a rootfs and configuration. Plugin data directory must ' +
    'contain config.json and rootfs directory.',
  flags: [{ name: 'compress', type: 'bool', help: 'Compress the context using gzip' }],
  args: exactly(2),
  *run({ args }) {
    const [, folder = ''] = args;
    const failed = yield* sys.attempt(sys.readText(`${folder}/config.json`));
    if (failed instanceof SysError)
      throw new CliError(`open ${folder}/config.json: ${errnoText(failed)}`);
    throw notSimulated('creating engine plugins');
  },
};

const pluginDisable: Command = {
  kind: 'command',
  name: 'disable',
  usage: '[OPTIONS] PLUGIN',
  summary: 'Disable a plugin',
  flags: [
    { name: 'force', short: 'f', type: 'bool', help: 'Force the disable of an active plugin' },
  ],
  args: exactly(1),
  run: asking('disable'),
};

const pluginEnable: Command = {
  kind: 'command',
  name: 'enable',
  usage: '[OPTIONS] PLUGIN',
  summary: 'Enable a plugin',
  flags: [
    {
      name: 'timeout',
      type: 'int',
      help: 'HTTP client timeout (in seconds) (default 30)',
      preset: '30',
    },
  ],
  args: exactly(1),
  run: asking('enable'),
};

const pluginInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] PLUGIN [PLUGIN...]',
  summary: 'Display detailed information on one or more plugins',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
  ],
  args: atLeast(1),
  *run({ flags, args }) {
    yield* inspectAll(args, flags.text('format'), function* (name) {
      const path = `/plugins/${name}/json`;
      const raw = yield* get<Record<string, unknown>>(path, { missing: ['plugin', name] });
      return { raw, typed: new LooseStruct('*types.Plugin', raw), keepsRaw: true };
    });
  },
};

const pluginInstall: Command = {
  kind: 'command',
  name: 'install',
  usage: '[OPTIONS] PLUGIN [KEY=VALUE...]',
  summary: 'Install a plugin',
  flags: [
    { name: 'alias', type: 'string', help: 'Local name for plugin' },
    { name: 'disable', type: 'bool', help: 'Do not enable the plugin on install' },
    {
      name: 'disable-content-trust',
      type: 'bool',
      help: 'Skip image verification (default true)',
      preset: 'true',
    },
    {
      name: 'grant-all-permissions',
      type: 'bool',
      help: 'Grant all permissions necessary to run the plugin',
    },
  ],
  args: atLeast(1),
  run: installPlugin,
};

const pluginLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List plugins',
  aliases: ['list'],
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: "Provide filter values (e.g. 'enabled=true')",
    },
    { name: 'format', type: 'string', help: 'Pretty-print plugins using a Go template' },
    { name: 'no-trunc', type: 'bool', help: "Don't truncate output" },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display plugin IDs' },
  ],
  args: noArgs,
  run: listPlugins,
};

const pluginPush: Command = {
  kind: 'command',
  name: 'push',
  usage: '[OPTIONS] PLUGIN[:TAG]',
  summary: 'Push a plugin to a registry',
  flags: [
    {
      name: 'disable-content-trust',
      type: 'bool',
      help: 'Skip image signing (default true)',
      preset: 'true',
    },
  ],
  args: exactly(1),
  *run({ name }) {
    yield* get(`/plugins/${name}/json`);
    throw notSimulated('pushing plugins');
  },
};

const pluginRm: Command = {
  kind: 'command',
  name: 'rm',
  usage: '[OPTIONS] PLUGIN [PLUGIN...]',
  summary: 'Remove one or more plugins',
  aliases: ['remove'],
  flags: [
    { name: 'force', short: 'f', type: 'bool', help: 'Force the removal of an active plugin' },
  ],
  args: atLeast(1),
  *run({ flags, args }) {
    const failures: string[] = [];
    for (const name of args) {
      try {
        const query = { force: flags.bool('force') ? 1 : undefined };
        yield* remove(`/plugins/${name}`, { query, missing: ['plugin', name] });
        yield* line(name);
      } catch (error) {
        failures.push(messageOf(error));
      }
    }
    failAll(failures);
  },
};

const pluginSet: Command = {
  kind: 'command',
  name: 'set',
  usage: 'PLUGIN KEY=VALUE [KEY=VALUE...]',
  summary: 'Change settings for a plugin',
  flags: [],
  args: atLeast(2),
  *run({ name, args }) {
    yield* post(`/plugins/${name}/set`, { body: args.slice(1) });
  },
};

const pluginUpgrade: Command = {
  kind: 'command',
  name: 'upgrade',
  usage: '[OPTIONS] PLUGIN [REMOTE]',
  summary: 'Upgrade an existing plugin',
  flags: [
    {
      name: 'disable-content-trust',
      type: 'bool',
      help: 'Skip image verification (default true)',
      preset: 'true',
    },
    {
      name: 'grant-all-permissions',
      type: 'bool',
      help: 'Grant all permissions necessary to run the plugin',
    },
    {
      name: 'skip-remote-check',
      type: 'bool',
      help: 'Do not check if specified remote plugin matches existing plugin image',
    },
  ],
  args: between(1, 2),
  *run({ name }) {
    yield* get(`/plugins/${name}/json`, { missing: ['plugin', name] });
    throw notSimulated('upgrading plugins');
  },
};

export const pluginGroup: Group = {
  kind: 'group',
  name: 'plugin',
  summary: 'Manage plugins',
  commands: [
    pluginCreate,
    pluginDisable,
    pluginEnable,
    pluginInspect,
    pluginInstall,
    pluginLs,
    pluginPush,
    pluginRm,
    pluginSet,
    pluginUpgrade,
  ],
};
