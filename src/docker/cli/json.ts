/** Parsing of untrusted JSON: responses from whatever server is listening, and user-edited files. */
import { decodeWholeJson, isJsonFailure } from '../../lib/go-compat/index.ts';
import { CliError } from './errors.ts';

/** Parses a value, or fails the command with Go's error message. */
export function readJson<T>(text: string): T {
  let value: unknown;
  try {
    // Try the native JSON parser first. It is much faster than the one that reproduces Go's error messages.
    value = JSON.parse(text);
  } catch {
    const parsed = decodeWholeJson(text);
    if (isJsonFailure(parsed)) throw new CliError(parsed.message);
    value = parsed.value;
  }
  return value as T;
}
