/** The script of a SQL client, read as it arrives, so that a statement runs as soon as its line has ended. */
import { concatBytes, SECOND_US } from '../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../linux/kernel/index.ts';

/** Plain data, which a client saves with `sys.turn`. */
export interface Source {
  text: string;
  at: number;
  /** The number of the line at `at`, from 1. */
  line: number;
  /** Undefined for standard input and the command line. */
  readonly file?: string | undefined;
  /** Undefined once the text is complete. */
  fd: number | undefined;
  /** The bytes read so far of an incomplete line. */
  partial: Uint8Array[];
  isStarted: boolean;
}

const LONG_TEXT = 65_536;

const withoutMark = (text: string) => text.replace(/^\ufeff/, '');

/** A source that has `text`, followed by whatever arrives on `fd`. */
export function sourceOf(text: string, fd?: number, file?: string): Source {
  return { text: withoutMark(text), at: 0, line: 1, file, fd, partial: [], isStarted: false };
}

/** Runs `use` on a file's descriptor, or on standard input for `-`. Returns the error if it can't be opened. */
export function* withInput<T>(path: string, use: (fd: number) => Sys<T>): Sys<T | SysError> {
  const fd = path === '-' ? 0 : yield* sys.attempt(sys.open(path, { read: true }));
  if (fd instanceof SysError) return fd;
  const isFolder = (yield* sys.fstat(fd)).type === 'dir';
  const result = isFolder ? new SysError('EISDIR') : yield* use(fd);
  if (path !== '-') yield* sys.close(fd);
  return result;
}

/** Moves on to `to`, and counts the lines up to there. */
export function advance(source: Source, to: number): void {
  source.line += source.text.slice(source.at, to).split('\n').length - 1;
  source.at = Math.max(source.at, to);
}

/** Drops the text before `at`, and adds whole lines. Returns false if the text was complete. */
export function* readMore(source: Source, decode: (bytes: Uint8Array) => string): Sys<boolean> {
  const { fd } = source;
  if (fd === undefined) return false;
  source.text = source.text.slice(source.at);
  source.at = 0;
  const { length } = source.text;
  for (let partialBytes = 0; ;) {
    const bytes = yield* sys.read(fd);
    const cut = bytes.lastIndexOf(10) + 1;
    if (cut > 0 || bytes.length === 0) {
      const lines = decode(concatBytes([...source.partial.splice(0), bytes.subarray(0, cut)]));
      source.text += source.isStarted ? lines : withoutMark(lines);
      source.isStarted = true;
      partialBytes = 0;
    }
    source.partial.push(bytes.slice(cut));
    partialBytes += bytes.length - cut;
    if (bytes.length === 0) {
      source.fd = undefined;
      return true;
    }
    const heldBytes = source.text.length + partialBytes;
    if (heldBytes > 2 * LONG_TEXT) yield* sys.memory(0, heldBytes);
    if (source.text.length === length) continue;
    // A long statement is parsed again only when it has doubled or the input pauses, which keeps the work linear.
    if (length < LONG_TEXT || source.text.length >= 2 * length) return true;
    if ((yield* sys.poll([{ fd, read: true }], SECOND_US)).length === 0) return true;
  }
}
