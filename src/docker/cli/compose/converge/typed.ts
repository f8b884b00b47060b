/** A helper that lets a Compose command run another `docker` command from a list of arguments. */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { parseFlags } from '../../flags.ts';
import { Invocation } from '../../invocation.ts';
import type { Session } from './session.ts';

export function* typed(
  { invocation: { env, client } }: Session,
  command: Command,
  words: readonly string[],
): Sys<number | void> {
  const { flags, args } = parseFlags(command.flags, words, command.flagsEndAtArgs ?? false);
  const c = new Invocation(`docker ${command.name}`, command, flags, args, env, client);
  return yield* command.run(c);
}
