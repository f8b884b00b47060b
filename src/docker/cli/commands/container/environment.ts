/**
 * `--env` and `--env-file` (docker/cli: opts/file.go). A name without a value takes its value from the
 * client's environment.
 */
import type { Sys } from '../../../../linux/kernel/index.ts';
import { BAD_ENV_FILE } from '../../../../api/versions/index.ts';
import { envLines, valueOf } from '../../env-file.ts';
import { CliError } from '../../errors.ts';
import { readUserBytes } from '../../files.ts';
import { inRelease } from '../../release.ts';

export function* readEnvironment(
  files: readonly string[],
  items: readonly string[],
  own: Readonly<Record<string, string>>,
): Sys<string[]> {
  const result: string[] = [];
  for (const file of files) result.push(...linesOf(file, yield* readUserBytes(file), own));
  for (const item of items) result.push(passedOn(item, own));
  return result;
}

/** Parses the contents of an env file or label file that has already been read. */
export function linesOf(
  file: string,
  bytes: Uint8Array,
  own: Readonly<Record<string, string>>,
): string[] {
  try {
    return envLines(bytes, own);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(inRelease(BAD_ENV_FILE)(file, error.message));
  }
}

/** Completes a bare name with its value from the client's environment, if set. */
function passedOn(item: string, own: Readonly<Record<string, string>>): string {
  const value = item.includes('=') ? undefined : valueOf(own, item);
  return value === undefined ? item : `${item}=${value}`;
}

/** Returns the lines of the label files, followed by the labels given as flags. */
export function* readLabels(
  files: readonly string[],
  items: readonly string[],
): Sys<Record<string, string>> {
  const labels: Record<string, string> = {};
  for (const text of [...(yield* readEnvironment(files, [], {})), ...items]) {
    const mark = text.indexOf('=');
    labels[mark < 0 ? text : text.slice(0, mark)] = mark < 0 ? '' : text.slice(mark + 1);
  }
  return labels;
}
