/** Streams: open files, pipes, and pages of other servers. */
import { bytesOfText, checkText, textOfBytes, wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, within, type Sys } from '../../../linux/kernel/index.ts';
import { ERRNO_NUMBERS } from '../../interpreter/errno-numbers.ts';
import { NotSimulated } from '../errors.ts';
import { fromBytes } from '../texts.ts';
import {
  arrayOf,
  PhpArray,
  PhpObject,
  textOf,
  truthOf,
  typeName,
  wholeOf,
  type Value,
} from '../values.ts';
import { define, type Php } from './define.ts';

interface Stream {
  fd: number;
  /** Set for `php://output`, which prints as `echo` does. */
  readonly isOutput?: true;
  /** Set if the descriptor outlives the stream. */
  readonly isShared?: true;
  /** What has been read ahead. */
  held: string;
  isOver: boolean;
  /** Set for a connection. */
  readonly timeoutUs?: number;
}
function streamOf(php: Php, value: Value | undefined, name: string): Stream {
  const held =
    value instanceof PhpObject
      ? (value.held as { readonly stream: Stream } | undefined)
      : undefined;
  return (
    held?.stream ??
    php.fail(
      'TypeError',
      `${name}(): Argument #1 ($stream) must be of type resource, ${typeName(value ?? null)} given`,
    )
  );
}

const NO_FILE = -1;

const isOwn = ({ fd, isShared }: Stream) => fd !== NO_FILE && !isShared;
const streamOn = (fd: number): Stream => ({ fd, held: '', isOver: false });

export function resource(php: Php, stream: Stream | number): PhpObject {
  const object = php.bare(php.classes.get('resource')!);
  object.held = { stream: typeof stream === 'number' ? streamOn(stream) : stream };
  return object;
}

function* fill(stream: Stream): Sys<boolean> {
  if (stream.isOver) return false;
  const data = yield* sys.attempt(within(stream.timeoutUs ?? Infinity, sys.read(stream.fd)));
  if (data instanceof SysError || data.length === 0) return !(stream.isOver = true);
  checkText(stream.held.length + data.length);
  stream.held += textOfBytes(data);
  return true;
}

function take(stream: Stream, count: number): string {
  const text = stream.held.slice(0, count);
  stream.held = stream.held.slice(text.length);
  return text;
}

function* readUpTo(stream: Stream, count: number): Sys<string> {
  while (stream.held.length < count && (yield* fill(stream)));
  return take(stream, count);
}

/** Prints at once, unless the script collects its output or makes a page. */
export function* show(php: Php, text: string): Sys<void> {
  php.echo(text);
  if (php.sapi === 'cli') yield* php.drain();
}

function* passThrough(php: Php, stream: Stream): Sys<number> {
  let count = 0;
  do {
    count += stream.held.length;
    yield* show(php, take(stream, Infinity));
  } while (yield* fill(stream));
  return count;
}

/** Drops what has been read ahead, so that the file's position is the script's. */
function* seek(stream: Stream, offset: number, whence: 'set' | 'cur' | 'end'): Sys<number | false> {
  const ahead = whence === 'cur' ? stream.held.length : 0;
  const at = yield* sys.attempt(sys.lseek(stream.fd, offset - ahead, whence));
  if (at instanceof SysError) return false;
  Object.assign(stream, { held: '', isOver: false });
  return at;
}

function* write(php: Php, name: string, stream: Stream, text: string): Sys<number | false> {
  if (stream.held !== '') yield* seek(stream, 0, 'cur');
  const error = yield* stream.isOutput
    ? show(php, text)
    : sys.attempt(sys.write(stream.fd, bytesOfText(text)));
  if (!(error instanceof SysError)) return text.length;
  const reason = `errno=${ERRNO_NUMBERS[error.errno]} ${errnoText(error.errno)}`;
  php.complain('Notice', `${name}(): Write of ${text.length} bytes failed with ${reason}`);
  return false;
}

function* close(php: Php, stream: Stream): Sys<true> {
  php.descriptors.delete(stream.fd);
  if (isOwn(stream)) yield* sys.attempt(sys.close(stream.fd));
  stream.fd = NO_FILE;
  return true;
}

/**
 * PHP closes a stream that no variable refers to any more, which frees its lock. Here it stays open, so a script
 * that is about to wait for a lock gives up its own earlier ones on that file.
 */
function* lock(php: Php, { fd }: Stream, operation: number): Sys<void> {
  const kind = ([undefined, 'shared', 'exclusive', undefined] as const)[operation & 3];
  const error = yield* sys.attempt(sys.flock(fd, kind, true), 'EAGAIN');
  if (!error) return;
  if ((operation & 4) !== 0) throw error;
  const { ino } = yield* sys.fstat(fd);
  for (const own of php.descriptors) if ((yield* sys.fstat(own)).ino === ino) yield* sys.flock(own);
  yield* sys.flock(fd, kind);
}

/** Sends a request, and reads the head of its response. Returns the reason if that fails. */
function* request(php: Php, url: string, options: Value | undefined): Sys<Stream | string> {
  const [, host = '', port = '80', path = '/'] =
    /^http:\/\/([^/:]+)(?::(\d+))?(\/[^#]*)?/.exec(url) ?? [];
  if (host === '') throw new NotSimulated(`the address ${url}`);
  const context =
    options instanceof PhpObject
      ? (options.held as { readonly http?: PhpArray } | undefined)?.http
      : undefined;
  const found = yield* sys.attempt(sys.resolve(fromBytes(host)));
  if (found instanceof SysError)
    return 'php_network_getaddresses: getaddrinfo failed: Name or service not known';
  const seconds = Number(
    textOf(context?.get('timeout') ?? php.settings.get('default_socket_timeout') ?? 60),
  );
  const timeoutUs = seconds > 0 ? Math.round(seconds * 1e6) : Infinity;
  const fd = yield* sys.attempt(
    within(timeoutUs, sys.connect(found.addresses[0] ?? host, Number(port))),
  );
  if (fd instanceof SysError) return errnoText(fd.errno);
  const body = textOf(context?.get('content') ?? '');
  const headers = context?.get('header');
  const lines =
    headers instanceof PhpArray
      ? headers.values().map(textOf)
      : textOf(headers ?? '')
          .split(/\r?\n/)
          .filter(Boolean);
  const method = textOf(context?.get('method') ?? 'GET');
  yield* sys.write(
    fd,
    bytesOfText(
      `${[`${method} ${path} HTTP/1.0`, `Host: ${host}${port === '80' ? '' : `:${port}`}`, 'Connection: close', ...(body === '' ? [] : [`Content-Length: ${body.length}`]), ...lines].join('\r\n')}\r\n\r\n${body}`,
    ),
  );
  const stream: Stream = { fd, held: '', isOver: false, timeoutUs };
  while (!stream.held.includes('\r\n\r\n') && (yield* fill(stream)));
  const end = stream.held.indexOf('\r\n\r\n');
  const [first = ''] = take(stream, end + 4).split('\r\n');
  const status = Number(/^HTTP\/\S+ (\d+)/.exec(first)?.[1] ?? 0);
  if (end >= 0 && (status < 400 || truthOf(context?.get('ignore_errors') ?? false))) return stream;
  yield* sys.close(fd);
  return end < 0 ? 'HTTP request failed!' : `HTTP request failed! ${first}`;
}

const STANDARD: Readonly<Record<string, number>> = wordTable({
  'php://stdin': 0,
  'php://stdout': 1,
  'php://stderr': 2,
});

function* openPath(php: Php, path: string, mode: string, context?: Value): Sys<Stream | string> {
  if (/^https?:/.test(path)) return yield* request(php, path, context);
  const standard = STANDARD[path];
  if (standard !== undefined) return { ...streamOn(standard), isShared: true };
  if (path === 'php://output') return { ...streamOn(NO_FILE), isOutput: true };
  if (path === 'php://input') return { fd: NO_FILE, held: php.input, isOver: true };
  const isTemporary = path.startsWith('php://');
  const way = isTemporary ? 'w+' : mode;
  const name = isTemporary ? '/tmp/php-memory' : fromBytes(path);
  const fd = yield* sys.attempt(
    sys.open(name, {
      read: /^r|\+/.test(way),
      write: /^[waxc]|\+/.test(way),
      create: /^[waxc]/.test(way),
      truncate: way.startsWith('w'),
      append: way.startsWith('a'),
      exclusive: way.startsWith('x'),
    }),
  );
  if (fd instanceof SysError) return errnoText(fd.errno);
  if (isTemporary) yield* sys.unlink(name);
  return streamOn(fd);
}

/** Opens a path or a URL for the function `name`, or prints its warning. */
function* open(
  php: Php,
  name: string,
  path: Value,
  mode: string,
  context?: Value,
): Sys<Stream | false> {
  const stream = yield* openPath(php, textOf(path), mode, context);
  if (typeof stream !== 'string') {
    if (
      name !== 'fopen' &&
      mode === 'r' &&
      isOwn(stream) &&
      (yield* sys.fstat(stream.fd)).type === 'dir'
    )
      php.complain('Notice', `${name}(): Read of 8192 bytes failed with errno=21 Is a directory`);
    if (isOwn(stream)) php.descriptors.add(stream.fd);
    return stream;
  }
  php.complain('Warning', `${name}(${textOf(path)}): Failed to open stream: ${stream}`);
  return false;
}

/** Uses a stream that was opened for one call, and closes it. */
function* using<T>(
  php: Php,
  opening: Sys<Stream | false>,
  use: (stream: Stream) => Sys<T>,
): Sys<T | false> {
  const stream = yield* opening;
  if (!stream) return false;
  const result = yield* use(stream);
  yield* close(php, stream);
  return result;
}

const readRest = (stream: Stream) => readUpTo(stream, Infinity);

export const STREAMS = define(
  {
    'file_get_contents/1': (php, [name, , context]) =>
      using(php, open(php, 'file_get_contents', name!, 'r', context), readRest),
    'file_put_contents/2': function* (php, [name, data, flags = 0]) {
      const text =
        data instanceof PhpArray ? data.values().map(textOf).join('') : yield* php.text(data!);
      const isLocked = (wholeOf(flags) & 2) !== 0;
      const mode = (wholeOf(flags) & 8) !== 0 ? 'a' : isLocked ? 'c' : 'w';
      return yield* using(php, open(php, 'file_put_contents', name!, mode), function* (stream) {
        if (isLocked) yield* sys.attempt(lock(php, stream, 2));
        if (mode === 'c') yield* sys.attempt(sys.ftruncate(stream.fd, 0));
        return yield* write(php, 'file_put_contents', stream, text);
      });
    },
    'file/1': function* (php, [name, flags = 0]) {
      const text = yield* using(php, open(php, 'file', name!, 'r'), readRest);
      if (text === false) return false;
      const lines = (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).map((line) =>
        (wholeOf(flags) & 2) !== 0 ? line.replace(/\r?\n$/, '') : line,
      );
      return arrayOf((wholeOf(flags) & 4) !== 0 ? lines.filter((line) => line !== '') : lines);
    },
    'readfile/1': (php, [name]) =>
      using(php, open(php, 'readfile', name!, 'r'), (stream) => passThrough(php, stream)),
    'fpassthru/1': (php, [x]) => passThrough(php, streamOf(php, x, 'fpassthru')),
    'fopen/2': function* (php, [name, mode, , context]) {
      const stream = yield* open(php, 'fopen', name!, textOf(mode!), context);
      return stream && resource(php, stream);
    },
    fclose: (php, [x]) => close(php, streamOf(php, x, 'fclose')),
    'fgets/1': function* (php, [x]) {
      const stream = streamOf(php, x, 'fgets');
      while (!stream.held.includes('\n') && (yield* fill(stream)));
      return take(stream, stream.held.indexOf('\n') + 1 || Infinity) || false;
    },
    'fread/2': function* (php, [x, length]) {
      const stream = streamOf(php, x, 'fread');
      const stat = yield* sys.attempt(sys.fstat(stream.fd));
      // A pipe or a connection gives what has arrived.
      if (stat instanceof SysError || stat.type === 'file')
        return yield* readUpTo(stream, wholeOf(length!));
      if (stream.held === '') yield* fill(stream);
      return take(stream, wholeOf(length!));
    },
    'stream_get_contents/1': (php, [x, length]) =>
      readUpTo(
        streamOf(php, x, 'stream_get_contents'),
        typeof length === 'number' && length >= 0 ? length : Infinity,
      ),
    feof: function* (php, [x]) {
      const stream = streamOf(php, x, 'feof');
      return stream.held === '' && !(yield* fill(stream));
    },
    'fwrite/2 fputs/2': (php, [x, text]) =>
      write(php, 'fwrite', streamOf(php, x, 'fwrite'), textOf(text!)),
    'fputcsv/2': (php, [x, row]) => {
      const text = `${(row as PhpArray)
        .values()
        .map((each) =>
          /[",\s]/.test(textOf(each)) ? `"${textOf(each).replaceAll('"', '""')}"` : textOf(each),
        )
        .join(',')}\n`;
      return write(php, 'fputcsv', streamOf(php, x, 'fputcsv'), text);
    },
    'str_getcsv/1': (_p, [s]) =>
      arrayOf(
        [...textOf(s!).matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(([, a, b]) =>
          a !== undefined ? a.replaceAll('""', '"') : b!,
        ),
      ),
    'flock/2': function* (php, [x, operation]) {
      const locking = lock(php, streamOf(php, x, 'flock'), wholeOf(operation!));
      return !((yield* sys.attempt(locking)) instanceof SysError);
    },
    'rewind/1': function* (php, [x]) {
      return (yield* seek(streamOf(php, x, 'rewind'), 0, 'set')) !== false;
    },
    'fseek/2': function* (php, [x, offset, whence = 0]) {
      const from = (['set', 'cur', 'end'] as const)[wholeOf(whence)] ?? 'set';
      return (yield* seek(streamOf(php, x, 'fseek'), wholeOf(offset!), from)) === false ? -1 : 0;
    },
    'ftell/1': (php, [x]) => seek(streamOf(php, x, 'ftell'), 0, 'cur'),
    'ftruncate/2': function* (php, [x, size]) {
      const cutting = sys.ftruncate(streamOf(php, x, 'ftruncate').fd, wholeOf(size!));
      return !((yield* sys.attempt(cutting)) instanceof SysError);
    },
    'fflush fsync set_file_buffer': () => true,
  },
  { mayWait: true },
);
