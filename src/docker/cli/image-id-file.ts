/**
 * The `docker build --iidfile` file, which is removed before a build and written after it (docker/cli
 * `build.go`).
 */
import { encodeUtf8 } from '../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { CliError } from './errors.ts';
import { errnoText } from './files.ts';

/**
 * Removes the image ID file before a build. `verb` is the first word of the error message, which the classic
 * builder and BuildKit capitalize differently.
 */
export function* removeImageIdFile(file: string, verb: 'removing' | 'Removing'): Sys<void> {
  const error = yield* sys.attempt(sys.unlink(file));
  if (error instanceof SysError) {
    if (error.errno !== 'ENOENT')
      throw new CliError(`${verb} image ID file: remove ${file}: ${errnoText(error)}`);
  }
}

export function* writeImageIdFile(file: string, imageId: string, problem = ''): Sys<void> {
  const failed = yield* sys.attempt(sys.writeFile(file, encodeUtf8(imageId)));
  if (failed instanceof SysError)
    throw new CliError(`${problem}open ${file}: ${errnoText(failed)}`);
}
