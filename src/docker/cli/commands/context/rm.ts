/** `docker context rm` (docker/cli: cli/command/context/remove.go). */
import { inRelease } from '../../release.ts';
import {
  CONTEXT_IN_USE,
  CONTEXT_NOT_REMOVED,
  FORCE_REMOVES_NO_CONTEXT,
} from '../../../../api/versions/index.ts';
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { readConfig, writeConfig } from '../../config-file.ts';
import { CliError, failAll } from '../../errors.ts';
import { line, type Invocation } from '../../invocation.ts';
import { ContextStore } from '../../remote/context-store.ts';

export const contextRm: Command = {
  kind: 'command',
  name: 'rm',
  usage: 'CONTEXT [CONTEXT...]',
  summary: 'Remove one or more contexts',
  aliases: ['remove'],
  flags: [
    { name: 'force', short: 'f', type: 'bool', help: 'Force the removal of a context in use' },
  ],
  args: atLeast(1),
  *run(c) {
    const failures: string[] = [];
    for (const name of c.args) {
      try {
        yield* remove(c, name);
        yield* line(name);
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        failures.push(inRelease(CONTEXT_NOT_REMOVED)(name, error.message));
      }
    }
    failAll(failures);
  },
};

function* remove({ env, flags, client }: Invocation, name: string): Sys<void> {
  if (name === 'default') throw new CliError('context "default" cannot be removed');
  const store = new ContextStore(env);
  const force = flags.bool('force');
  const mayBeMissing = force && inRelease(FORCE_REMOVES_NO_CONTEXT);
  if (!mayBeMissing && !(yield* store.find(name)))
    throw new CliError(`context ${goQuote(name)} does not exist`);
  if (name === client.context) {
    if (!force) throw new CliError(inRelease(CONTEXT_IN_USE)(name));
    const { currentContext: _before, ...config } = yield* readConfig(env);
    yield* writeConfig(env, config);
  }
  yield* store.remove(name);
}
