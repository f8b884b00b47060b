/** The file of `docker build --iidfile`: gone before a build, written after it (docker/cli `build.go`). */
import { encodeUtf8 } from '../../lib/base';
import { SysError, sys, type Sys } from '../../linux/kernel';
import { CliError } from './errors';
import { errnoText } from './files';

/** Each builder begins its complaint with a word of its own. */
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
