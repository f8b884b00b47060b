/** The settings and error messages that tar's modes share. */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import type { TarPacker } from './tar-packing.ts';
import { ToolExit, type Context, type Options } from '../tool.ts';

export interface Job {
  readonly tool: Context;
  readonly options: Options;
  readonly excluded: readonly RegExp[];
  /** The archive's path, or `-`. */
  readonly archive: string;
  /** The compressor that the options ask for. */
  readonly packer: TarPacker | undefined;
  /** The names of the files or members. */
  readonly operands: readonly string[];
}

/** Prints an error and sets the exit status without exiting, because tar continues after such errors. */
export function* complain(tool: Context, text: string): Sys<void> {
  yield* tool.warn(text);
  tool.status = tool.busybox ? 1 : 2;
}

export function* fatal(tool: Context, text: string): Sys<never> {
  yield* tool.warn(text);
  if (!tool.busybox) yield* sys.write(2, 'tar: Error is not recoverable: exiting now\n');
  throw new ToolExit(tool.busybox ? 1 : 2);
}

/** Returns the archive's descriptor, or exits if it couldn't be opened. */
export function* opened({ tool, archive, packer }: Job, fd: number | SysError): Sys<number> {
  if (!(fd instanceof SysError)) return fd;
  const reason = errnoText(fd.errno);
  if (tool.busybox) return yield* fatal(tool, `can't open '${archive}': ${reason}`);
  if (!packer) return yield* fatal(tool, `${archive}: Cannot open: ${reason}`);
  // In GNU tar, the gzip child process opens the file, so the error message comes from the child.
  yield* tool.say(`tar (child): ${archive}: Cannot open: ${reason}\n`);
  yield* tool.say('tar (child): Error is not recoverable: exiting now\n');
  return yield* fatal(tool, 'Child returned status 2');
}

/** `-C`, which doesn't apply to the archive's own path. */
export function* enterDirectory({ tool, options }: Job): Sys<void> {
  const dir = options.values.get('C');
  const done = dir === undefined ? undefined : yield* sys.attempt(sys.chdir(dir));
  if (!(done instanceof SysError)) return;
  const reason = errnoText(done.errno);
  yield* fatal(
    tool,
    tool.busybox
      ? `can't change directory to '${dir}': ${reason}`
      : `${dir}: Cannot open: ${reason}`,
  );
}
