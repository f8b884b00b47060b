/** `open()` and the standard streams as file objects (`Modules/_io`). Text is UTF-8. */
import { checkBuffer, checkText, concatBytes } from '../../../lib/base/index.ts';
import { codecName, decodeText, encodeText } from '../encodings.ts';
import { BEFORE_LOOKING, settle, NATIVE_MODULES } from '../importing.ts';
import { pathText } from '../paths.ts';
import { SysError, openBitsOf, sys, type Sys } from '../../../linux/kernel/index.ts';
import { natives, readLine } from '../builtins.ts';
import { collect } from '../iteration.ts';
import { osError } from '../os-error.ts';
import { flushOutput, printTo } from '../output.ts';
import { asIndex, repr } from '../text.ts';
import {
  builtInType,
  bytesOf,
  define,
  exceptionType,
  makeException,
  typeError,
  typeOf,
  valueError,
} from '../classes.ts';
import {
  type PyByteArray,
  type TraceLine,
  PyList,
  PyObject,
  Raised,
  type Keywords,
  type Names,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';
import { receive, sendAll, timeoutOf } from './socket-waits.ts';

export const STREAM = builtInType('_TextStream');
const KINDS = Object.fromEntries(
  ['TextIOWrapper', 'BufferedReader', 'BufferedWriter', 'BufferedRandom', 'FileIO'].map((name) => {
    const type = builtInType(name);
    type.module = '_io';
    return [name, type];
  }),
);

/** How a text file's bytes are its text. */
interface TextManner {
  readonly encoding: string;
  readonly errors: string;
  /** Line ends stay as they are, as with `newline=''`. */
  readonly keepsEnds: boolean;
  readonly isUnbuffered: boolean;
  /** The socket that made the file, and whose timeout it has. */
  readonly socket: PyObject | undefined;
}

const rawMode = (mode: string) => (mode.includes('+') ? 'rb+' : mode.replace(/[+]/, ''));

interface OpenText extends TextManner {
  readonly fd: number;
  readonly binary: boolean;
  held: Uint8Array;
  written: Uint8Array[];

  closed: boolean;
}

const filesOf = (vm: Vm): Map<Value, OpenText> => {
  let files = vm.held.get('files') as Map<Value, OpenText> | undefined;
  if (!files) vm.held.set('files', (files = new Map()));
  return files;
};

function fileOf(vm: Vm, self: Value | undefined): OpenText {
  const file = filesOf(vm).get(self!);
  if (!file || file.closed) throw valueError('I/O operation on closed file.');
  return file;
}

function* open(vm: Vm, args: readonly Value[], named: Keywords): Sys<Value> {
  const path = args[0] ?? named.get('file') ?? null;
  const mode = (args[1] ?? named.get('mode') ?? 'r') as string;
  if (!/^[rwax]?[bt]?\+?[bt]?$/.test(mode)) throw valueError(`invalid mode: '${mode}'`);
  const flags = {
    read: mode.includes('r') || mode.includes('+') || /^[bt]?$/.test(mode),
    write: /[wax+]/.test(mode),
    append: mode.includes('a'),
    create: /[wax]/.test(mode),
    exclusive: mode.includes('x'),
    truncate: mode.includes('w'),
    cached: true,
  };
  const name = typeof path === 'number' ? path : pathText(path);
  const newline = named.get('newline') ?? args[5];
  const manner = {
    encoding: codecName((args[3] ?? named.get('encoding') ?? 'utf-8') as string),
    errors: (args[4] ?? named.get('errors') ?? 'strict') as string,
    keepsEnds: newline !== undefined && newline !== null,
    isUnbuffered: [0, 1].includes((args[2] ?? named.get('buffering')) as number),
  };
  if (typeof name === 'number') return fileOn(vm, name, name, mode, manner);
  if (mode.includes('b') && (args[3] ?? named.get('encoding') ?? null) !== null)
    throw valueError("binary mode doesn't take an encoding argument");
  const opener = args[7] ?? named.get('opener') ?? null;
  if (opener !== null) {
    const own = yield* vm.call(opener, [name, openBitsOf(flags)]);
    return fileOn(vm, asIndex(own)!, name, mode, manner);
  }
  yield* settle(vm);
  const fd = yield* sys.attemptExcept(function* () {
    const opened = yield* vm.wait(() => sys.open(name, flags));
    const isFolder = flags.read && !flags.write && (yield* sys.fstat(opened)).type === 'dir';
    if (isFolder) throw new SysError('EISDIR');
    return opened;
  }, 'EINTR');
  if (fd instanceof SysError) throw new Raised(osError(fd.errno, name));
  return fileOn(vm, fd, name, mode, manner);
}

/** A file object on an open descriptor. */
export function fileOn(
  vm: Vm,
  fd: number,
  name: Value,
  mode: string,
  {
    encoding = 'utf-8',
    errors = 'strict',
    keepsEnds = false,
    isUnbuffered = false,
    socket,
  }: Partial<TextManner> = {},
): PyObject {
  const binary = mode.includes('b');
  const kind = !binary
    ? 'TextIOWrapper'
    : mode.includes('+')
      ? 'BufferedRandom'
      : /[wax]/.test(mode)
        ? 'BufferedWriter'
        : 'BufferedReader';
  const made = new PyObject(KINDS[kind]!);
  made.names.set('name', name);
  if (mode.replace('t', '') !== '') made.names.set('mode', binary ? rawMode(mode) : mode);
  made.names.set('closed', false);
  if (!binary) {
    made.names.set('encoding', encoding === 'utf-8' ? 'UTF-8' : encoding);
    made.names.set('errors', errors);
    made.names.set('newlines', null);
    made.names.set('line_buffering', false);
  }
  const held = new Uint8Array(0);
  const more = { encoding, errors, keepsEnds, isUnbuffered, socket };
  filesOf(vm).set(made, { fd, binary, held, written: [], closed: false, ...more });
  return made;
}

const secondsFor = ({ socket }: OpenText) => socket && timeoutOf(socket);

function* flush(vm: Vm, file: OpenText): Sys<void> {
  const parts = file.written;
  file.written = [];
  for (const part of parts) yield* sendAll(vm, file.fd, secondsFor(file), part);
}

BEFORE_LOOKING.add(function* (vm) {
  for (const file of filesOf(vm).values()) if (file.written.length > 0) yield* flush(vm, file);
});

/** Reads to the end of the file or until `isEnough`, which gets the last chunk and the total length. */
function* more(
  vm: Vm,
  file: OpenText,
  isEnough: (chunk: Uint8Array, length: number) => boolean = () => true,
): Sys<void> {
  const chunks = [file.held];
  let { length } = file.held;
  try {
    for (;;) {
      const chunk = yield* receive(vm, file.fd, secondsFor(file));
      if (chunk.length === 0) return;
      vm.hasPairs ||= chunk.some((byte) => byte >= 0xf0);
      length = (file.binary ? checkBuffer : checkText)(length + chunk.length);
      if (chunks.push(chunk) % 64 === 0) yield* vm.claim(length);
      if (isEnough(chunk, length)) return;
    }
  } finally {
    file.held = concatBytes(chunks);
  }
}

/** Where CPython's library finds what is no text. */
const FROZEN: TraceLine = { file: '<frozen codecs>', line: 322, name: 'decode', text: '' };
const DECODER: TraceLine = {
  file: '/usr/local/lib/python3.10/codecs.py',
  line: 322,
  name: 'decode',
  text: '(result, consumed) = self._buffer_decode(data, self.errors, final)',
};

function take(vm: Vm, file: OpenText, length: number): Value {
  const part = file.held.subarray(0, length);
  file.held = file.held.subarray(length);
  if (file.binary) return part;
  let text: string;
  try {
    text = decodeText(part, [file.encoding, file.errors, new Map()]);
  } catch (error) {
    if (error instanceof Raised) error.value.trace = [vm.minor < 11 ? DECODER : FROZEN];
    throw error;
  }
  return file.keepsEnds ? text : text.replace(/\r\n?/g, '\n');
}

/** Refuses what the file was not opened for. */
function allow(self: Value | undefined, pattern: RegExp, what: string): void {
  const mode = (self as PyObject).names.get('mode');
  if (typeof mode === 'string' && !pattern.test(mode))
    throw new Raised(makeException(UNSUPPORTED, `not ${what}`));
}
const UNSUPPORTED = builtInType('UnsupportedOperation', exceptionType('OSError'));
UNSUPPORTED.module = 'io';

function* read(vm: Vm, [self, count]: readonly Value[]): Sys<Value> {
  const most = count === undefined || count === null ? Infinity : asIndex(count)!;
  if (isStream(self)) return yield* readStream(vm, most < 0 ? Infinity : most);
  const file = fileOf(vm, self);
  allow(self, /r|\+|^[bt]?$/, 'readable');
  yield* flush(vm, file);
  const wanted = most < 0 ? Infinity : most;
  if (file.held.length < wanted) yield* more(vm, file, (_chunk, length) => length >= wanted);
  return take(vm, file, most < 0 ? file.held.length : Math.min(most, file.held.length));
}

const isStream = (self: Value | undefined) => self instanceof PyObject && self.type === STREAM;

function* readStream(vm: Vm, most: number): Sys<string> {
  let text = '';
  while (text.length < most) {
    const line = yield* readLine(vm);
    if (line === '') return text;
    checkText(text.length + line.length);
    text += line;
  }
  vm.held.set('stdin', text.slice(most) + ((vm.held.get('stdin') as string | undefined) ?? ''));
  return text.slice(0, most);
}

function* line(vm: Vm, self: Value): Sys<Value> {
  if (isStream(self)) return yield* readLine(vm);
  const file = fileOf(vm, self);
  allow(self, /r|\+|^[bt]?$/, 'readable');
  if (!file.held.includes(10)) yield* more(vm, file, (chunk) => chunk.includes(10));
  const end = file.held.indexOf(10);
  return take(vm, file, end < 0 ? file.held.length : end + 1);
}

function* write(vm: Vm, [self, data]: readonly Value[]): Sys<Value> {
  if (isStream(self)) {
    const name = (self as PyObject).names.get('$stream') as 'stdout' | 'stderr';
    if (typeof data !== 'string')
      throw typeError(`write() argument must be str, not ${typeOf(data ?? null).name}`);
    yield* printTo(vm, name, data);
    return data.length;
  }
  const file = fileOf(vm, self);
  allow(self, /[wax+]/, 'writable');
  if (!file.binary && typeof data !== 'string')
    throw typeError(`write() argument must be str, not ${typeOf(data ?? null).name}`);
  const given = data === undefined ? undefined : bytesOf(data);
  if (file.binary && !given)
    throw typeError(`a bytes-like object is required, not '${typeOf(data ?? null).name}'`);
  const bytes =
    typeof data === 'string'
      ? (encodeText(data, [file.encoding, file.errors, new Map()]) as Uint8Array)
      : given!;
  file.written.push(bytes);
  if (file.isUnbuffered || file.written.reduce((sum, part) => sum + part.length, 0) >= 8192)
    yield* flush(vm, file);
  return typeof data === 'string' ? data.length : bytes.length;
}

function* close(vm: Vm, [self]: readonly Value[]): Sys<Value> {
  const file = filesOf(vm).get(self!);
  if (!file || file.closed) return null;
  yield* flush(vm, file);
  file.closed = true;
  (self as PyObject).names.set('closed', true);
  yield* sys.close(file.fd);
  filesOf(vm).delete(self!);
  return null;
}

/** At the end of the program. */
export function* closeFiles(vm: Vm): Sys<void> {
  // Standard output has its text still to write.
  for (const [self, file] of filesOf(vm)) yield* file.fd > 2 ? close(vm, [self]) : flush(vm, file);
}

const METHODS = {
  read,
  write,
  readline: (vm: Vm, [self]: readonly Value[]) => line(vm, self!),
  *__next__(vm: Vm, [self]: readonly Value[]): Sys<Value> {
    const text = yield* line(vm, self!);
    if ((text as string).length === 0) throw vm.exception('StopIteration');
    return text;
  },
  *readlines(vm: Vm, [self]: readonly Value[]): Sys<Value> {
    const lines: Value[] = [];
    for (;;) {
      const text = yield* line(vm, self!);
      if ((text as string).length === 0) return new PyList(lines);
      lines.push(text);
    }
  },
  *writelines(vm: Vm, [self, lines]: readonly Value[]): Sys<Value> {
    for (const each of yield* collect(vm, lines!)) yield* write(vm, [self!, each]);
    return null;
  },
  *flush(vm: Vm, [self]: readonly Value[]): Sys<Value> {
    if (isStream(self)) yield* flushOutput(vm);
    else yield* flush(vm, fileOf(vm, self));
    return null;
  },
  close,
  *isatty(_vm: Vm, [self]: readonly Value[]): Sys<Value> {
    const name = (self as PyObject).names.get('$stream');
    return yield* sys.isatty(name === 'stdin' ? 0 : name === 'stdout' ? 1 : 2);
  },
  *fileno(vm: Vm, [self]: readonly Value[]): Sys<Value> {
    const name = (self as PyObject).names.get('$stream');
    if (name === undefined) return fileOf(vm, self).fd;
    return name === 'stdin' ? 0 : name === 'stdout' ? 1 : 2;
  },
  *seek(vm: Vm, [self, at, how]: readonly Value[]): Sys<Value> {
    const file = fileOf(vm, self);
    yield* flush(vm, file);
    const from = (['set', 'cur', 'end'] as const)[asIndex(how ?? 0)!]!;
    if (!file.binary && from !== 'set' && asIndex(at!) !== 0)
      throw new Raised(
        makeException(
          UNSUPPORTED,
          `can't do nonzero ${from === 'cur' ? 'cur' : 'end'}-relative seeks`,
        ),
      );
    const held = from === 'cur' ? file.held.length : 0;
    file.held = new Uint8Array(0);

    return yield* sys.lseek(file.fd, asIndex(at!)! - held, from);
  },
  *truncate(vm: Vm, [self, size]: readonly Value[]): Sys<Value> {
    const file = fileOf(vm, self);
    yield* flush(vm, file);
    const to = asIndex(size ?? null) ?? (yield* sys.lseek(file.fd, 0, 'cur')) - file.held.length;
    yield* sys.ftruncate(file.fd, to);
    return to;
  },
  *readinto(vm: Vm, [self, into]: readonly Value[]): Sys<Value> {
    const { items } = into as PyByteArray;
    const data = (yield* read(vm, [self!, items.length])) as Uint8Array;
    data.forEach((byte, i) => (items[i] = byte));
    return data.length;
  },
  *read1(vm: Vm, [self, count]: readonly Value[]): Sys<Value> {
    const file = fileOf(vm, self);
    const most = asIndex(count ?? -1) ?? -1;
    if (file.held.length === 0 && most !== 0) yield* more(vm, file);
    return take(vm, file, most < 0 ? file.held.length : most);
  },
  *peek(vm: Vm, [self]: readonly Value[]): Sys<Value> {
    const file = fileOf(vm, self);
    if (file.held.length === 0) yield* more(vm, file);
    return file.held;
  },
  *tell(vm: Vm, [self]: readonly Value[]): Sys<Value> {
    const file = fileOf(vm, self);
    yield* flush(vm, file);
    return (yield* sys.lseek(file.fd, 0, 'cur')) - file.held.length;
  },
  __exit__: close,
};
const can =
  (pattern: RegExp) =>
  (_vm: Vm, [self]: readonly Value[]) => {
    const mode = (self as PyObject).names.get('mode');
    return typeof mode !== 'string' || pattern.test(mode);
  };
for (const type of [...Object.values(KINDS), STREAM])
  define(
    type,
    {
      __enter__: (vm, [self]) => {
        if (!isStream(self)) fileOf(vm, self);
        return self!;
      },
      __iter__: (_vm, [self]) => self!,
      readable: can(/r|\+|^[bt]?$/),
      writable: can(/[wax+]/),
      seekable: (_vm, [self]) => !isStream(self),
      reconfigure: () => null,
      detach: (_vm, [self]) => self!,
    },
    {
      ...METHODS,
      *__repr__(vm, [self]) {
        const { names, type: kind } = self as PyObject;
        const name = yield* repr(vm, names.get('name') ?? null);
        if (kind !== KINDS['TextIOWrapper'] && kind !== STREAM)
          return `<_io.${kind.name} name=${name}>`;
        const mode =
          (names.get('mode') as string | undefined) ?? (name === "'<stdin>'" ? 'r' : 'w');
        const encoding = (names.get('encoding') as string | undefined) ?? 'utf-8';
        return `<_io.TextIOWrapper name=${name} mode='${mode}' encoding='${encoding}'>`;
      },
    },
  );

NATIVE_MODULES.set(
  '_files',
  () => new Map<string, Value>([['UnsupportedOperation', UNSUPPORTED], ...Object.entries(KINDS)]),
);

export function fileNames(): Names {
  return new Map<string, Value>(natives({}, { open }));
}
