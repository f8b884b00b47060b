/** Invocation of another client command, as if its arguments had been typed. */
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
