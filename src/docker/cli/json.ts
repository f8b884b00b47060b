/** JSON that came from outside the client: answers of whatever listens there, and files that people edit. */
import { decodeWholeJson, isJsonFailure } from '../../lib/go-compat';
import { CliError } from './errors';

/** A value, or the command's end with Go's words. */
export function readJson<T>(text: string): T {
  let value: unknown;
  try {
    // Much quicker than the reader that knows Go's words.
    value = JSON.parse(text);
  } catch {
    const parsed = decodeWholeJson(text);
    if (isJsonFailure(parsed)) throw new CliError(parsed.message);
    value = parsed.value;
  }
  return value as T;
}
