/** Reads one key from the terminal: a character, a control key, or a named escape sequence. */
import { decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';

export interface Key {
  /** The key's name, such as `up`, `home`, `ctrl-a` or `meta-f`, or `char` for an ordinary character. */
  readonly name: string;
  /** For `char`: the typed character. */
  readonly text: string;
}

const FINALS: Readonly<Record<string, string>> = wordTable({
  A: 'up',
  B: 'down',
  C: 'right',
  D: 'left',
  H: 'home',
  F: 'end',
});
const TILDES: Readonly<Record<string, string>> = wordTable({
  1: 'home',
  2: 'insert',
  3: 'delete',
  4: 'end',
  5: 'page-up',
  6: 'page-down',
  7: 'home',
  8: 'end',
  200: 'paste-begin',
  201: 'paste-end',
});

function* readByte(fd: number): Sys<number | undefined> {
  const got = yield* sys.read(fd, 1);
  return got.length === 0 ? undefined : got[0]!;
}

function* readSequence(fd: number): Sys<Key> {
  let parameters = '';
  for (;;) {
    const byte = yield* readByte(fd);
    if (byte === undefined) return { name: 'eof', text: '' };
    const ch = String.fromCharCode(byte);
    if (byte < 0x40) {
      parameters += ch;
      continue;
    }
    if (ch === '~') return { name: TILDES[parameters.split(';')[0]!] ?? 'unknown', text: '' };
    const name = FINALS[ch] ?? 'unknown';
    const modified = /;[3-8]$/.test(parameters);
    if (modified && name === 'left') return { name: 'meta-b', text: '' };
    if (modified && name === 'right') return { name: 'meta-f', text: '' };
    return { name, text: '' };
  }
}

/** The escape sequences that BusyBox recognizes, shortest first (`read_key.c`). */
const BUSYBOX_KEYS: ReadonlyMap<string, string> = new Map([
  ['\x7f', 'meta-backspace'],
  ['\b', 'meta-backspace'],
  ['d', 'meta-d'],
  ['f', 'meta-f'],
  ['b', 'meta-b'],
  ...['O', '['].flatMap((lead) =>
    Object.entries(FINALS).map(([ch, name]) => [lead + ch, name] as const),
  ),
  ...Object.entries(TILDES)
    .filter(([number]) => Number(number) < 9)
    .map(([number, name]) => [`[${number}~`, name] as const),
  ['[1;5C', 'meta-f'],
  ['[1;5D', 'meta-b'],
  ['[1;3C', 'meta-f'],
  ['[1;3D', 'meta-b'],
]);
/** Timeout for the rest of an escape sequence, which normally arrives immediately. */
const SEQUENCE_US = 50_000;
/** The maximum number of bytes that BusyBox reads after ESC while it looks for a known escape sequence. */
const BUSYBOX_BUFFER = 15;

/**
 * Reads a key as BusyBox does: an unknown escape sequence is discarded, along with the bytes that arrived with
 * it.
 */
export function* readBusyboxKey(fd: number): Sys<Key> {
  for (;;) {
    const first = yield* readByte(fd);
    if (first !== 0x1b) return yield* plainKey(fd, first);
    let read = '';
    while (read.length < BUSYBOX_BUFFER) {
      const name = BUSYBOX_KEYS.get(read);
      if (name !== undefined) return { name, text: '' };
      if ((yield* sys.poll([{ fd, read: true }], SEQUENCE_US)).length === 0) break;
      const byte = yield* readByte(fd);
      if (byte === undefined) return { name: 'eof', text: '' };
      // Once the input is not a prefix of any known sequence, more bytes cannot make it match.
      const isLost = ![...BUSYBOX_KEYS.keys()].some((known) => known.startsWith(read));
      read += isLost ? '\0' : String.fromCharCode(byte);
    }
    if (read.length <= 1) return { name: `meta-${read}`, text: '' };
  }
}

/**
 * Reads the next key; `eof` if the terminal is gone. Throws EINTR if a signal interrupts the read. With
 * `loneEscape`, ESC counts as a key of its own if no other byte is waiting.
 */
export function* readKey(fd: number, loneEscape = false): Sys<Key> {
  const first = yield* readByte(fd);
  if (first === undefined) return { name: 'eof', text: '' };
  if (first === 0x1b) {
    const alone = loneEscape && (yield* sys.poll([{ fd, read: true }], 0)).length === 0;
    if (alone) return { name: 'meta-', text: '' };
    const second = yield* readByte(fd);
    if (second === undefined) return { name: 'eof', text: '' };
    if (second === 0x5b || second === 0x4f) return yield* readSequence(fd);
    if (second === 0x7f || second === 8) return { name: 'meta-backspace', text: '' };
    return { name: `meta-${String.fromCharCode(second)}`, text: '' };
  }
  return yield* plainKey(fd, first);
}

/** Reads a control key or a character. */
function* plainKey(fd: number, first: number | undefined): Sys<Key> {
  if (first === undefined) return { name: 'eof', text: '' };
  if (first === 13 || first === 10) return { name: 'enter', text: '\n' };
  if (first === 9) return { name: 'tab', text: '\t' };
  if (first === 127 || first === 8) return { name: 'backspace', text: '' };
  if (first < 32) {
    const name = first === 31 ? 'ctrl-_' : `ctrl-${String.fromCharCode(first + 96)}`;
    return { name, text: String.fromCharCode(first) };
  }
  if (first < 0x80) return { name: 'char', text: String.fromCharCode(first) };
  const length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  const bytes = [first];
  while (bytes.length < length) {
    const more = yield* readByte(fd);
    if (more === undefined) break;
    bytes.push(more);
  }
  return { name: 'char', text: decodeUtf8(Uint8Array.from(bytes)) };
}
