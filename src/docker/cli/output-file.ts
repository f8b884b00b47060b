/** Output files that a command writes in full (docker/cli: cli/command/utils.go), with Go's error messages. */
import { SysError, sys, type FileStat, type Sys } from '../../linux/kernel/index.ts';
import { CliError } from './errors.ts';
import { errnoText } from './files.ts';
import { out } from './invocation.ts';
import { cleanPath, dirOf, goQuote } from '../../lib/go-compat/index.ts';

/** Stats a path; undefined if it does not exist. */
export function* statOf(path: string, follow = true): Sys<FileStat | undefined> {
  const stat = yield* sys.attempt(follow ? sys.stat(path) : sys.lstat(path));
  if (!(stat instanceof SysError)) return stat;
  if (stat.errno === 'ENOENT') return undefined;
  throw new CliError(`${follow ? 'stat' : 'lstat'} ${path}: ${errnoText(stat)}`);
}

/** Checks that the path is a valid place for an output file, like docker/cli's `ValidateOutputPath`. */
export function* checkOutputPath(path: string): Sys<void> {
  const dir = dirOf(cleanPath(path));
  if (dir !== '.' && !(yield* statOf(dir)))
    throw new CliError(`invalid output path: directory ${goQuote(dir)} does not exist`);
  const type = path === '' ? undefined : (yield* statOf(path))?.type;
  if (isDevice(type)) {
    const must = `${goQuote(path)} must be a directory or a regular file`;
    throw new CliError(`invalid output path: ${must}: got a device`);
  }
}

function isDevice(type: string | undefined): boolean {
  return type !== undefined && !['file', 'dir', 'symlink', 'fifo', 'socket'].includes(type);
}

/** Writes the daemon's response to the `-o` file or to stdout. `failed` is the error prefix. */
export function* toOutput(path: string, failed: string, content: () => Sys<number>): Sys<void> {
  if (path === '' && (yield* sys.isatty(1)))
    throw new CliError('cowardly refusing to save to a terminal. Use the -o flag or redirect');
  try {
    yield* checkOutputPath(path);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`${failed}: ${error.message}`);
  }
  const fd = yield* content();
  if (path === '') {
    for (;;) {
      const piece = yield* sys.read(fd);
      if (piece.length === 0) break;
      yield* out(piece);
    }
  } else yield* copyToFile(path, yield* sys.readAll(fd));
  yield* sys.close(fd);
}

/**
 * Writes under a temporary name first, so that a partial file is never visible, like docker/cli's `CopyToFile`.
 */
function* copyToFile(path: string, data: Uint8Array): Sys<void> {
  const [a = 0, b = 0, c = 0, d = 0] = yield* sys.random(4);
  const dir = dirOf(path);
  const name = `.docker_temp_${((a * 256 + b) * 256 + c) * 256 + d}`;
  const place = `${dir === '/' ? '' : dir}/${name}`;
  const failed = yield* sys.attempt(sys.writeFile(place, data, 0o600));
  if (failed instanceof SysError) throw new CliError(`open ${place}: ${errnoText(failed)}`);
  if ((yield* statOf(path, false))?.type === 'dir') {
    yield* sys.unlink(place);
    throw new CliError(`rename ${place} ${path}: file exists`);
  }
  yield* sys.rename(place, path);
}
