/** A helper that lets a Compose command run another `docker` command from a list of arguments. */
import type { Sys } from '../../../../linux/kernel';
import type { Command } from '../../command';
import { parseFlags } from '../../flags';
import { Invocation } from '../../invocation';
import type { Session } from './session';

export function* typed(
  { invocation: { env, client } }: Session,
  command: Command,
  words: readonly string[],
): Sys<number | void> {
  const { flags, args } = parseFlags(command.flags, words, command.flagsEndAtArgs ?? false);
  const c = new Invocation(`docker ${command.name}`, command, flags, args, env, client);
  return yield* command.run(c);
}
