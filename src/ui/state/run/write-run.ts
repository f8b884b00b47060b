/** Serialization of a run that leaves the page or the server. It refuses what `readRun` would not open. */
import { english } from '../../../i18n/index.ts';
import { isSavedRun, serializeRun, type RunPart } from '../../../host/index.ts';
import { JSON_MAX_BYTES, RUN_TOO_LARGE } from '../../../labs/files/index.ts';

/** Throws an error that tells the user why the run cannot be saved, as far as that shows without its text. */
export function checkRun(run: RunPart['run']): void {
  // The text of a much larger run would not fit in a string.
  if (base64Length(run) > JSON_MAX_BYTES) throw new Error(RUN_TOO_LARGE);
  if (!isSavedRun(run))
    throw new Error(
      english`This run cannot be saved: it has a missing or invalid input, so it would not open again.`,
    );
}

/** Throws an error that tells the user why the run cannot be saved. */
export function writeRun(run: RunPart['run']): string {
  checkRun(run);
  const text = serializeRun(run);
  if (text.length > JSON_MAX_BYTES) throw new Error(RUN_TOO_LARGE);
  return text;
}

/** The base64 length of all byte arrays in a value. */
export function base64Length(value: unknown): number {
  if (value instanceof Uint8Array) return (value.length * 4) / 3;
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce<number>((sum, part) => sum + base64Length(part), 0);
}
