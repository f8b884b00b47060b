/**
 * cpio: archives of the files named on stdin, as used for initial RAM disks. Models GNU cpio 2.13 and BusyBox
 * `cpio.c`. Difference: it always writes the `newc` format, even where real cpio uses another.
 */
import { NO_BYTES, concatBytes, decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { compilePattern, textOf } from '../../shell/index.ts';
import { ByteInput, ByteOutput, openOutput } from './byte-streams.ts';
import { openInput, repeat, SCANNING } from '../stream.ts';
import { LineReader } from '../text/lines.ts';
import type { Context, Options, Tool } from '../tool.ts';

const TRAILER = 'TRAILER!!!';
const BLOCK = 512;
const HEAD_NEW = 110;
const HEAD_OLD = 76;
const KINDS: Readonly<Record<string, number>> = {
  dir: 0o040000,
  file: 0o100000,
  symlink: 0o120000,
};

interface Head {
  readonly name: string;
  readonly mode: number;
  readonly mtime: number;
  readonly size: number;
}

type Member = Omit<Head, 'size'> & { readonly data: Uint8Array };

/** Pads to a multiple of 4 bytes. */
const padded = (bytes: Uint8Array) =>
  concatBytes([bytes, new Uint8Array((4 - (bytes.length % 4)) % 4)]);

function headerOf({ name, mode, mtime, size }: Head, ino: number): Uint8Array {
  const own = encodeUtf8(`${name}\0`);
  const fields = [ino, mode, 0, 0, 1, mtime, size, 0, 0, 0, 0, own.length, 0];
  const head = fields.map((value) => value.toString(16).toUpperCase().padStart(8, '0')).join('');
  return padded(concatBytes([encodeUtf8(`070701${head}`), own]));
}

const END = headerOf({ name: TRAILER, mode: 0, mtime: 0, size: 0 }, 0);

/** Reads a member's header, and returns it with the offset of the next one. Returns undefined if it is invalid. */
function* nextHead(input: ByteInput): Sys<(Head & { readonly end: number }) | undefined> {
  const magic = decodeUtf8(yield* input.take(6));
  const isNew = magic === '070701' || magic === '070702';
  if (!isNew && magic !== '070707') return undefined;
  const head = magic + decodeUtf8(yield* input.take((isNew ? HEAD_NEW : HEAD_OLD) - 6));
  const hex = (i: number) => Number.parseInt(head.slice(6 + 8 * i, 14 + 8 * i), 16);
  const octal = (from: number, length: number) =>
    Number.parseInt(head.slice(from, from + length), 8);
  const [mode, mtime, size, length] = isNew
    ? [hex(1), hex(5), hex(6), hex(11)]
    : [octal(18, 6), octal(48, 11), octal(65, 11), octal(59, 6)];
  if (!(length > 0 && size >= 0)) return undefined;
  const aligned = (offset: number) => (isNew ? Math.ceil(offset / 4) * 4 : offset);
  const own = yield* input.take(aligned(head.length + length) - head.length);
  const name = decodeUtf8(own.subarray(0, length - 1));
  return { name, mode, mtime, size, end: input.state.offset + aligned(size) };
}

const blocks = (bytes: number) => {
  const count = Math.ceil(bytes / BLOCK);
  return `${count} block${count === 1 ? '' : 's'}\n`;
};

/** Writes a member. Returns its name, or undefined if the file was skipped. */
function* packOne(
  tool: Context,
  output: ByteOutput,
  path: string,
  ino: number,
): Sys<string | undefined> {
  const stat: FileStat | SysError = yield* sys.attempt(sys.lstat(path));
  if (stat instanceof SysError) {
    yield* tool.warn(`${path}: Cannot stat: ${errnoText(stat.errno)}`);
    return undefined;
  }
  const kind = KINDS[stat.type];
  if (kind === undefined) return undefined;
  const fd = stat.type === 'file' ? yield* sys.open(path, { read: true }) : undefined;
  const link = stat.type === 'symlink' ? encodeUtf8(yield* sys.readlink(path)) : NO_BYTES;
  const name = path.replace(/^\.\/(?=.)/, '');
  const size = fd === undefined ? link.length : stat.size;
  const mtime = Math.floor(stat.mtimeUs / 1e6);
  yield* output.write(headerOf({ name, mode: kind | (stat.mode & 0o7777), mtime, size }, ino));
  yield* fd === undefined ? output.write(link) : output.writeFile(fd, size);
  yield* output.padTo(4);
  return name;
}

/** Archives the files named on stdin, and returns the archive's length. */
function* pack(tool: Context, file: string, isTold: boolean): Sys<number> {
  const names = new LineReader(tool, 0, false);
  const output = new ByteOutput(tool, yield* openOutput(file));
  const state = { members: 0 };
  const states = [state, names.state, output.state];
  yield* repeat(
    tool,
    { states, cost: SCANNING, progress: () => output.state.offset },
    function* () {
      const line = yield* names.next();
      if (!line?.text) return line !== undefined;
      const name = yield* packOne(tool, output, textOf(line.text), state.members + 1);
      if (name !== undefined) state.members++;
      if (name !== undefined && isTold) yield* sys.write(2, `${name}\n`);
      return true;
    },
  );
  yield* output.write(END);
  yield* output.padTo(BLOCK);
  yield* output.end();
  return output.state.offset;
}

/** Builds an archive of directories, files and symlinks. Other file types are skipped. */
export function cpioArchive(members: readonly (Member & { readonly type: string })[]): Uint8Array {
  const parts = members
    .filter(({ type }) => type in KINDS)
    .flatMap(({ type, mode, data, ...own }, i) => [
      headerOf({ ...own, mode: KINDS[type]! | (mode & 0o7777), size: data.length }, i + 1),
      padded(data),
    ]);
  const whole = concatBytes([...parts, END]);
  return concatBytes([whole, new Uint8Array((BLOCK - (whole.length % BLOCK)) % BLOCK)]);
}

function* unpackOne(
  tool: Context,
  input: ByteInput,
  head: Head,
  flags: ReadonlySet<string>,
): Sys<void> {
  const { name, mode, mtime, size } = head;
  if (flags.has('d')) yield* sys.makeParents(name, 0o755);
  const there = yield* sys.attempt(sys.lstat(name));
  if ((mode & 0o170000) === KINDS['dir']) {
    if (there instanceof SysError) yield* sys.mkdir(name, mode & 0o7777);
    return;
  }
  if (!(there instanceof SysError) && !flags.has('u') && there.mtimeUs >= mtime * 1e6)
    return yield* tool.warn(`${name} not created: newer or same age version exists`);
  if (!(there instanceof SysError)) yield* sys.unlink(name);
  if ((mode & 0o170000) === KINDS['symlink'])
    return yield* sys.symlink(decodeUtf8(yield* input.take(size)), name);
  const fd = yield* sys.attempt(sys.open(name, { write: true, create: true }, mode & 0o7777));
  if (fd instanceof SysError)
    return yield* tool.warn(`${name}: Cannot open: ${errnoText(fd.errno)}`);
  const output = new ByteOutput(tool, fd);
  yield* input.copy(size, output);
  yield* output.end();
}

/** Lists or extracts an archive, and returns its length. */
function* unpack(tool: Context, file: string, { flags, operands }: Options): Sys<number> {
  const fd = yield* openInput(file);
  if (fd instanceof SysError) {
    yield* tool.warnFile(file, fd);
    return yield* tool.fail('premature end of archive', 2);
  }
  const input = new ByteInput(tool, fd);
  const { state } = input;
  const patterns = operands.map((pattern) => compilePattern(pattern, false));
  yield* repeat(
    tool,
    { states: [state], cost: SCANNING, progress: () => state.offset },
    function* () {
      const head = yield* nextHead(input);
      if (!head) return yield* tool.fail('premature end of archive', 2);
      if (head.name === TRAILER) return false;
      if (patterns.length === 0 || patterns.some((pattern) => pattern.test(head.name))) {
        if (flags.has('t') || flags.has('v')) yield* tool.print(`${head.name}\n`);
        if (!flags.has('t')) yield* unpackOne(tool, input, head, flags);
      }
      yield* input.copy(head.end - state.offset);
      return true;
    },
  );
  yield* input.copy(Infinity);
  return state.offset;
}

function* runCpio(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'oitpdumvH:F:D:c',
    long: {
      create: 'o',
      extract: 'i',
      list: 't',
      'pass-through': 'p',
      'make-directories': 'd',
      unconditional: 'u',
      'preserve-modification-time': 'm',
      verbose: 'v',
      quiet: 'quiet',
      format: '=H',
      file: '=F',
      directory: '=D',
      'no-absolute-filenames': 'N',
    },
    refused: 'p',
  });
  const { flags, values } = options;
  if (!flags.has('o') && !flags.has('i') && !flags.has('t'))
    return yield* tool.usage('You must specify one of -oipt options.');
  const file = values.get('F') ?? '-';
  if (values.has('D')) yield* sys.chdir(values.get('D')!);
  const length = yield* flags.has('o')
    ? pack(tool, file, flags.has('v'))
    : unpack(tool, file, options);
  yield* tool.flush();
  if (!flags.has('quiet')) yield* sys.write(2, blocks(length));
  return tool.status;
}

export const cpio: Tool = { name: 'cpio', run: runCpio };
