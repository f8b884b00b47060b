/** Request bodies of curl and wget, whose files are sent as they are read. */
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { openInput, SCANNING, streamFile } from '../stream.ts';
import type { Context } from '../tool.ts';

/** Bytes, or a file to send. A pipe or a device has no size. */
export type Part = Uint8Array | { readonly path: string; readonly length: number | undefined };

/** A shorter file is read at once, and travels with the headers. */
const SHORT_FILE_BYTES = 65_536;

/** The part for a file, or for standard input if the path is `-`. */
export function* filePart(path: string): Sys<Part | SysError> {
  if (path === '-') return { path, length: undefined };
  const stat = yield* sys.attempt(sys.stat(path));
  if (stat instanceof SysError) return stat;
  if (stat.type !== 'file' && stat.type !== 'dir') return { path, length: undefined };
  if (stat.size <= SHORT_FILE_BYTES) return yield* sys.attempt(sys.readFile(path));
  const fd = yield* openInput(path);
  if (fd instanceof SysError) return fd;
  yield* sys.close(fd);
  return { path, length: stat.size };
}

/** Undefined if the body has to be sent in chunks. */
export function lengthOf(parts: readonly Part[]): number | undefined {
  const sum = parts.reduce((total, { length }) => total + (length ?? Infinity), 0);
  return sum === Infinity ? undefined : sum;
}

const chunkOf = (bytes: Uint8Array) =>
  concatBytes([encodeUtf8(`${bytes.length.toString(16)}\r\n`), bytes, encodeUtf8('\r\n')]);

export function* sendRequest(
  tool: Context,
  head: Uint8Array,
  parts: readonly Part[],
  write: (bytes: Uint8Array) => Sys<unknown>,
): Sys<void> {
  const isChunked = lengthOf(parts) === undefined;
  const framed = (bytes: Uint8Array) => (isChunked ? chunkOf(bytes) : bytes);
  const ready = [head];
  for (const part of parts) {
    if (part instanceof Uint8Array) {
      if (part.length > 0) ready.push(framed(part));
      continue;
    }
    yield* write(concatBytes(ready.splice(0)));
    const file = { left: part.length ?? Infinity };
    const error = yield* streamFile(tool, part.path, {
      states: [file],
      cost: SCANNING,
      wanted: () => file.left,
      *take(bytes) {
        file.left -= bytes.length;
        yield* write(framed(bytes));
      },
    });
    if (error) throw error;
  }
  if (isChunked) ready.push(chunkOf(new Uint8Array()));
  if (ready.length > 0) yield* write(concatBytes(ready));
}
