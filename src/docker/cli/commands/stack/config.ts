/** `docker stack config` (docker/cli: cli/command/stack/config.go). */
import { inRelease } from '../../release.ts';
import { NO_COMPOSE_FILE } from '../../../../api/versions/index.ts';
import { noArgs, type Command } from '../../command.ts';
import { loadCompose, stackConfigText, versionOf } from '../../stack/index.ts';
import { CliError } from '../../errors.ts';
import { out } from '../../invocation.ts';
import { readEnvFiles, readFiles } from './files.ts';

export const stackConfig: Command = {
  kind: 'command',
  name: 'config',
  usage: '[OPTIONS]',
  summary: 'Outputs the final config file, after doing merges and interpolations',
  flags: [
    {
      name: 'compose-file',
      short: 'c',
      type: 'strings',
      help: 'Path to a Compose file, or "-" to read from stdin',
    },
    {
      name: 'skip-interpolation',
      type: 'bool',
      help: 'Skip interpolation and output only merged config',
    },
  ],
  args: noArgs,
  completes: ['none'],
  *run({ flags, env }) {
    const names = flags.words('compose-file');
    if (names.length === 0) throw new CliError(inRelease(NO_COMPOSE_FILE));
    const files = yield* readFiles(names, env);
    const compose = loadCompose(files, env, !flags.bool('skip-interpolation'));
    const envFiles = yield* readEnvFiles(compose, env);
    const version = versionOf(files[0]!.config);
    yield* out(stackConfigText(compose, { version, env, envFiles }));
  },
};
