/** Conversion of command-line times to API timestamps (moby api/types/time). */
import { parseInstant } from '../../lib/go-compat/index.ts';
import { CliError } from './errors.ts';
import type { FlagSet } from './flags.ts';

/** Converts a command-line time to an API timestamp. Throws a CliError if the time is invalid. */
export function parseTime(text: string, nowSeconds: number): string {
  const instant = parseInstant(text, nowSeconds);
  if ('message' in instant) throw new CliError(instant.message);
  // Unix seconds are passed through as typed.
  if (/^[+-]?\d+(\.\d+)?$/.test(text)) return text;
  return `${instant.seconds}.${String(instant.nanoseconds).padStart(9, '0')}`;
}

/** Parses `--since` or `--until` for logs, where the client's error names the flag. */
export function logTime(
  flags: FlagSet,
  name: 'since' | 'until',
  nowSeconds: number,
): string | undefined {
  const text = flags.text(name);
  if (text === '') return undefined;
  try {
    return parseTime(text, nowSeconds);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`invalid value for "${name}": ${error.message}`);
  }
}
