/** Times on the command line (moby api/types/time): what the API is asked with. */
import { parseInstant } from '../../lib/go-compat';
import { CliError } from './errors';
import type { FlagSet } from './flags';

/** Throws what the client says of a text that is no time. */
export function parseTime(text: string, nowSeconds: number): string {
  const instant = parseInstant(text, nowSeconds);
  if ('message' in instant) throw new CliError(instant.message);
  // Unix seconds go as they were typed.
  if (/^[+-]?\d+(\.\d+)?$/.test(text)) return text;
  return `${instant.seconds}.${String(instant.nanoseconds).padStart(9, '0')}`;
}

/** `--since` and `--until` of logs, whose client says which of them it means. */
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
