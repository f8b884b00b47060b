/**
 * shred. Models coreutils `src/shred.c` and BusyBox `coreutils/shred.c`, except for the order of the
 * overwrite patterns.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { type Context, type Tool } from '../tool.ts';

const BLOCK = 4096;
const UNITS: Readonly<Record<string, number>> = wordTable({
  '': 1,
  k: 2 ** 10,
  K: 2 ** 10,
  M: 2 ** 20,
});

/** Time that each overwrite pass waits for the disk. */
const SYNC_US = 500;

interface Settings {
  readonly passes: number;
  readonly size: number | undefined;
  readonly isExact: boolean;
  readonly isForced: boolean;
  readonly endsWithZeros: boolean;
  readonly isTold: boolean;
  /** The removal method. `wipesync` renames a file to shorter and shorter names before removing it. */
  readonly removal: string | undefined;
}

function* runShred(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? 'fuzn:vs:x' : 'fn:s:uvxz',
    long: {
      force: 'f',
      iterations: '=n',
      size: '=s',
      remove: '?remove',
      verbose: 'v',
      exact: 'x',
      zero: 'z',
      'random-source': '=random-source',
    },
  });
  const passes = values.get('n') ?? '3';
  if (!/^\d+$/.test(passes))
    yield* tool.fail(`invalid number${tool.busybox ? '' : ' of passes:'} '${passes}'`);
  const size = values.get('s');
  const [, digits = '', unit = ''] = /^(\d+)([kKM]?)$/.exec(size ?? '0') ?? [];
  if (digits === '')
    yield* tool.fail(`invalid ${tool.busybox ? 'number' : 'file size:'} '${size!}'`);
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing file operand');
  const removes = flags.has('u') || flags.has('remove');
  const settings: Settings = {
    passes: Number(passes),
    size: size === undefined ? undefined : Number(digits) * UNITS[unit]!,
    isExact: tool.busybox || flags.has('x') || size !== undefined,
    isForced: flags.has('f'),
    endsWithZeros: flags.has('z'),
    isTold: flags.has('v') && !tool.busybox,
    removal: removes ? values.get('remove') || 'wipesync' : undefined,
  };
  for (const path of operands) yield* shredFile(tool, path, settings);
  return tool.status;
}

function* shredFile(tool: Context, path: string, settings: Settings): Sys<void> {
  let fd = yield* sys.attempt(sys.open(path, { write: true }));
  if (fd instanceof SysError && fd.errno === 'EACCES' && settings.isForced) {
    yield* sys.attempt(sys.chmod(path, 0o200));
    fd = yield* sys.attempt(sys.open(path, { write: true }));
  }
  if (fd instanceof SysError) {
    if (tool.busybox) yield* tool.fail(`can't open '${path}': ${errnoText(fd.errno)}`);
    return yield* tool.warn(`${path}: failed to open for writing: ${errnoText(fd.errno)}`);
  }
  const stat = yield* sys.fstat(fd);
  const full = settings.isExact ? stat.size : Math.ceil(stat.size / BLOCK) * BLOCK;
  const size = stat.type === 'file' ? (settings.size ?? full) : 0;
  const all = settings.passes + (settings.endsWithZeros ? 1 : 0);
  for (let pass = 1; pass <= all && size > 0; pass++) {
    const isZeros = pass > settings.passes;
    if (settings.isTold)
      yield* tool.say(
        `shred: ${path}: pass ${pass}/${all} (${isZeros ? '000000' : 'random'})...\n`,
      );
    yield* sys.lseek(fd, 0, 'set');
    yield* sys.write(fd, isZeros ? new Uint8Array(size) : yield* sys.random(size));
    yield* sys.sleep(SYNC_US);
  }
  yield* sys.close(fd);
  if (settings.removal !== undefined) yield* remove(tool, path, settings);
}

function* remove(tool: Context, path: string, { removal, isTold }: Settings): Sys<void> {
  const tell = function* (text: string) {
    if (isTold) yield* tool.say(`shred: ${text}\n`);
  };
  yield* tell(`${path}: removing`);
  const cut = path.lastIndexOf('/') + 1;
  let now = path;
  for (let length = path.length - cut; length > 0 && removal !== 'unlink'; length--) {
    const next = path.slice(0, cut) + '0'.repeat(length);
    const isTaken = !((yield* sys.attempt(sys.lstat(next))) instanceof SysError);
    if (isTaken || (yield* sys.attempt(sys.rename(now, next))) instanceof SysError) continue;
    yield* tell(`${now}: renamed to ${next}`);
    now = next;
  }
  const failed = yield* sys.attempt(sys.unlink(now));
  if (failed instanceof SysError)
    return yield* tool.warn(`${path}: failed to remove: ${errnoText(failed.errno)}`);
  yield* tell(`${path}: removed`);
}

export const shred: Tool = {
  name: 'shred',
  authors: 'Colin Plumb',
  usage: 'shred [-fuz] [-n N] [-s SIZE] FILE...',
  gnuUsage: 'Usage: shred [OPTION]... FILE...',
  run: runShred,
};
