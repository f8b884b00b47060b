/** `docker context use` (docker/cli: cli/command/context/use.go). */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Command } from '../../command.ts';
import { anyArgs } from '../../command.ts';
import { readConfig, writeConfig } from '../../config-file.ts';
import { CliError } from '../../errors.ts';
import { err, line } from '../../invocation.ts';
import { checkContextName, ContextStore } from '../../remote/context-store.ts';

export const contextUse: Command = {
  kind: 'command',
  name: 'use',
  usage: 'CONTEXT',
  summary: 'Set the current docker context',
  flags: [],
  // The real client leaves this command's argument count to cobra, whose error message differs from docker's.
  // `run` does the check below, with cobra's wording.
  args: anyArgs,
  *run({ name, args, env }) {
    if (args.length !== 1) throw new CliError(`accepts 1 arg(s), received ${args.length}`);
    if (name !== 'default') {
      checkContextName(name);
      yield* new ContextStore(env).get(name);
    }
    const { currentContext: _before, ...config } = yield* readConfig(env);
    yield* writeConfig(env, name === 'default' ? config : { ...config, currentContext: name });
    yield* line(name);
    const shown = goQuote(name);
    yield* err(`Current context is now ${shown}\n`);
    if (env['DOCKER_HOST'])
      yield* err(
        'Warning: DOCKER_HOST environment variable overrides the active context. ' +
          `To use ${shown}, either set the global --context flag, or unset DOCKER_HOST ` +
          'environment variable.\n',
      );
  },
};
