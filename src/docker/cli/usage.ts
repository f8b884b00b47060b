/** Usage errors for commands (docker/cli: cli/required.go). */
import { WRONG_NUMBER_OF_ARGUMENTS } from '../../api/versions/index.ts';
import { goQuote } from '../../lib/go-compat/index.ts';
import type { Command } from './command.ts';
import { CliError } from './errors.ts';
import { useLine } from './help.ts';
import { inRelease } from './release.ts';

/** Throws when the number of arguments is wrong. */
export function checkArguments(path: string, command: Command, args: readonly string[]): void {
  const { min, max } = command.args;
  if (args.length >= min && args.length <= max) return;
  if (command.args.isCobra) throw new CliError(cobraWords(path, command, args));
  throw new CliError(inRelease(WRONG_NUMBER_OF_ARGUMENTS)(called(path, command), min, max));
}

/** The command's name, usage line and summary, for use in usage errors. */
export function called(path: string, command: Command) {
  return { path, usage: useLine(path, command), summary: command.summary };
}

function cobraWords(
  path: string,
  { args: { min, max } }: Command,
  args: readonly string[],
): string {
  const { length } = args;
  if (max === 0) return `unknown command ${goQuote(args[0]!)} for ${goQuote(path)}`;
  if (max === Infinity) return `requires at least ${min} arg(s), only received ${length}`;
  if (min === max) return `accepts ${min} arg(s), received ${length}`;
  if (min === 0) return `accepts at most ${max} arg(s), received ${length}`;
  return `accepts between ${min} and ${max} arg(s), received ${length}`;
}
