/** The archive that unzip reads: its entries in order, and their data a chunk at a time. */
import { Inflate } from 'fflate';
import { concatBytes, crc32 } from '../../../lib/base/index.ts';
import { SysError, type Sys } from '../../kernel/index.ts';
import { readBytes } from '../../shell/index.ts';
import { ByteInput, CHUNK_BYTES, SAVING_BYTES, type ByteOutput } from './byte-streams.ts';
import {
  DEFLATED,
  numberAt,
  readDirectory,
  readHeader,
  SIGNATURES,
  STREAMED,
  type ZipDirectory,
  type ZipEntry,
} from './zip-format.ts';
import { INFLATING, openInput, repeat, SCANNING, SHORT_BYTES } from '../stream.ts';
import { ToolExit, type Context } from '../tool.ts';

export interface Archive {
  readonly path: string;
  readonly input: ByteInput;
  /** Without a directory, as on a pipe, BusyBox follows the local headers. */
  readonly directory: ZipDirectory | undefined;
}

/** A slice of input can expand a thousandfold. */
const SLICE_BYTES = 4096;

const NO_DIRECTORY = `  End-of-central-directory signature not found.  Either this file is not
  a zipfile, or it constitutes one disk of a multi-part archive.  In the
  latter case the central directory and zipfile comment will be found on
  the last disk(s) of this archive.
`;

export function* openArchive(tool: Context, name: string, isQuiet: boolean): Sys<Archive> {
  let isFound = false;
  for (const path of [name, `${name}.zip`, `${name}.ZIP`]) {
    const fd = yield* openInput(path);
    if (fd instanceof SysError) continue;
    const input = new ByteInput(tool, fd);
    const directory = yield* readDirectory(input);
    if (!directory && tool.busybox) yield* input.seek(0);
    if (directory || tool.busybox) return { path, input, directory };
    if (!isQuiet) yield* tool.print(`Archive:  ${path}\n`);
    yield* tool.flush();
    yield* tool.say(`${isQuiet ? `[${path}]\n` : ''}${NO_DIRECTORY}`);
    isFound = true;
  }
  if (tool.busybox) return yield* tool.fail(`can't open ${name}[.zip]`);
  yield* tool.say(
    isFound
      ? `unzip:  cannot find zipfile directory in one of ${name} or\n        ${name}.zip, and cannot find ${name}.ZIP, period.\n`
      : `unzip:  cannot find or open ${name}, ${name}.zip or ${name}.ZIP.\n`,
  );
  throw new ToolExit(9);
}

/** Prints the archive's name and comment. */
export function* announce(tool: Context, { path, directory }: Archive): Sys<void> {
  const comment =
    tool.busybox || !directory ? '' : readBytes(directory.comment).replaceAll('\r', '');
  yield* tool.print(`Archive:  ${path}\n${comment.replace(/[^\n]$/, '$&\n')}`);
}

function* nextLocal(tool: Context, input: ByteInput): Sys<ZipEntry | undefined> {
  const head = yield* input.peek(4);
  const magic = numberAt(head, 0, 4);
  if (magic === SIGNATURES.central || magic === SIGNATURES.end) return undefined;
  if (head.length >= 4 && magic !== SIGNATURES.local)
    yield* tool.fail(`invalid zip magic ${hex(magic).toUpperCase()}`);
  const entry = (yield* readHeader(input, 'local')) ?? (yield* tool.fail('short read'));
  if (entry.flags & STREAMED) yield* tool.fail('zip flag 8 (streaming) is not supported');
  return entry;
}

export const hex = (crc: number): string => crc.toString(16).padStart(8, '0');

/** Passes each entry to `handle`. `states` has everything that `handle` changes. */
export function* eachEntry(
  tool: Context,
  { input, directory }: Archive,
  states: readonly object[],
  handle: (entry: ZipEntry) => Sys<void>,
): Sys<void> {
  const own = { count: 0 };
  const how = {
    states: [own, input.state, ...states],
    cost: { byte: 0 },
    // Each entry adds as much to the journal as a chunk of data does.
    progress: () => input.state.readBytes + own.count * SHORT_BYTES,
    everyBytes: SAVING_BYTES,
  };
  yield* repeat(tool, how, function* () {
    const entry = directory ? directory.entries[own.count] : yield* nextLocal(tool, input);
    if (!entry) return false;
    own.count++;
    const end = input.state.offset + entry.packed;
    yield* handle(entry);
    if (!directory && (yield* input.copy(end - input.state.offset)) > 0)
      yield* tool.fail('short read');
    return true;
  });
}

/** Returns undefined if the data is invalid. */
function inflate(stream: Inflate, slice: Uint8Array, isLast: boolean): Uint8Array | undefined {
  const parts: Uint8Array[] = [];
  stream.ondata = (bytes) => parts.push(bytes);
  try {
    stream.push(slice, isLast);
    return concatBytes(parts);
  } catch {
    return undefined;
  } finally {
    // A clone must not keep the output alive through the callback.
    Object.assign(stream, { ondata: undefined });
  }
}

/** Decompresses the entry whose data is next in `input`. Returns its checksum, or what is wrong with it. */
export function* copyData(
  tool: Context,
  input: ByteInput,
  { method, packed }: ZipEntry,
  output?: Pick<ByteOutput, 'write'> & { readonly state: object },
): Sys<number | 'truncated' | 'corrupt'> {
  const state = {
    left: packed,
    size: 0,
    crc: 0,
    stream: method === DEFLATED ? new Inflate() : undefined,
    damage: undefined as 'truncated' | 'corrupt' | undefined,
  };
  const how = {
    states: [state, input.state, output?.state ?? {}],
    cost: state.stream ? INFLATING : SCANNING,
    progress: () => Math.max(state.size, packed - state.left),
    everyBytes: CHUNK_BYTES,
  };
  yield* repeat(tool, how, function* () {
    if (state.left === 0) return false;
    const { length } = yield* input.peek(1);
    const slice = yield* input.take(
      Math.min(state.left, length, state.stream ? SLICE_BYTES : CHUNK_BYTES),
    );
    state.left -= slice.length;
    const bytes = state.stream ? inflate(state.stream, slice, state.left === 0) : slice;
    if (length === 0 || !bytes) {
      state.damage = length === 0 ? 'truncated' : 'corrupt';
      return false;
    }
    state.size += bytes.length;
    state.crc = crc32(bytes, state.crc);
    if (output) yield* output.write(bytes);
    return true;
  });
  return state.damage ?? state.crc;
}
