/**
 * curl request bodies: `-d` and its variants, `-F`, `-T`. Models `src/tool_getparam.c`,
 * `src/tool_formparse.c`.
 */
import { concatBytes, decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { CurlFault } from './curl-connect.ts';
import { UsageFault } from './curl-options.ts';
import { filePart, type Part } from './upload.ts';
import type { Options } from '../tool.ts';

export interface Body {
  readonly kind: 'data' | 'json' | 'form' | 'upload';
  readonly parts: readonly Part[];
  readonly type: string;
  /** The filename appended to the URL when uploading to a directory. */
  readonly fileName: string;
}

const WORDS = {
  post: 'POST (-d, --data)',
  form: 'multipart formpost (-F, --form)',
  put: 'PUT (-T, --upload-file)',
  head: 'HEAD (-I, --head)',
} as const;

const DATA = new Set(['d', 'data-binary', 'data-raw', 'data-urlencode', 'json']);

function wayOf(name: string): keyof typeof WORDS | undefined {
  if (DATA.has(name)) return 'post';
  if (name === 'F' || name === 'form-string') return 'form';
  return name === 'T' ? 'put' : name === 'I' ? 'head' : undefined;
}

/** Builds the body from the command line; undefined if there is none. */
export function* readBody(options: Options): Sys<Body | undefined> {
  const asked = options.all.map(([name]) => wayOf(name)).filter((way) => way !== undefined);
  const ways = [...new Set(asked)];
  // If options ask for conflicting HTTP methods, put PUT (-T) last, as curl's error message does.
  if (ways[0] === 'put') ways.reverse();
  if (ways.length > 1 && !(options.flags.has('G') && !ways.includes('put')))
    yield* twoWays(options, ways[0]!, ways[1]!);
  if (ways.includes('form')) return yield* formOf(options);
  if (ways.includes('put')) return yield* uploadOf(options.values.get('T')!);
  return ways.includes('post') ? yield* dataOf(options) : undefined;
}

function* twoWays(options: Options, first: keyof typeof WORDS, second: keyof typeof WORDS) {
  const text = `You can only select one HTTP request method! You asked for both ${WORDS[second]} and ${WORDS[first]}.`;
  yield* warn(options, text);
  throw new UsageFault(second === 'form' ? 'option -F: is badly used here' : '');
}

/** Prints `Warning: ` text, wrapped at spaces for a 79-column terminal (`src/tool_msgs.c`). */
function* warn(options: Options, text: string): Sys<void> {
  if (options.flags.has('s')) return;
  const width = 79 - 'Warning: '.length;
  let rest = text;
  while (rest.length > width) {
    const cut = rest.lastIndexOf(' ', width - 1);
    const length = cut > 0 ? cut + 1 : width;
    yield* sys.write(2, `Warning: ${rest.slice(0, length)}\n`);
    rest = rest.slice(length);
  }
  yield* sys.write(2, `Warning: ${rest}\n`);
}

const NOTHING = new Uint8Array();

/** Reads a file for `-d`. An unreadable file counts as empty. */
function* dataFile(options: Options, path: string, named = path): Sys<Uint8Array> {
  const bytes = yield* sys.attempt(sys.readInput(path, { isHeld: true }));
  if (!(bytes instanceof SysError)) return bytes;
  yield* warn(options, `Couldn't read data from file "${named}", this makes an empty POST.`);
  return NOTHING;
}

function* dataOf(options: Options): Sys<Body> {
  const parts: Uint8Array[] = [];
  let isJson = false;
  for (const [name, value = ''] of options.all) {
    if (!DATA.has(name)) continue;
    if (name === 'json') isJson = true;
    else if (parts.length > 0) parts.push(encodeUtf8('&'));
    if (name === 'data-urlencode') parts.push(yield* encodedPart(options, value));
    else if (name === 'data-raw' || !value.startsWith('@')) parts.push(encodeUtf8(value));
    else {
      const bytes = yield* dataFile(options, value.slice(1));
      parts.push(name === 'd' ? joinedLines(bytes) : bytes);
    }
  }
  const type = isJson ? 'application/json' : 'application/x-www-form-urlencoded';
  return { kind: isJson ? 'json' : 'data', parts, type, fileName: '' };
}

/**
 * Joins lines without their newlines, cutting each at its first carriage return or NUL byte. Models curl's
 * `file2string`.
 */
function joinedLines(bytes: Uint8Array): Uint8Array {
  let isCut = false;
  return bytes.filter((byte) => {
    isCut = byte !== 10 && (isCut || byte === 13 || byte === 0);
    return byte !== 10 && !isCut;
  });
}

/** Encodes one `--data-urlencode` argument: `content`, `=content`, `name=content`, `@file` or `name@file`. */
function* encodedPart(options: Options, value: string): Sys<Uint8Array> {
  const sign = value.includes('=') ? '=' : '@';
  const at = value.indexOf(sign);
  const rest = value.slice(at + 1);
  const bytes = sign === '@' && at >= 0 ? yield* dataFile(options, rest, value) : encodeUtf8(rest);
  const name = at > 0 ? `${value.slice(0, at)}=` : '';
  return encodeUtf8(name + escaped(bytes));
}

function escaped(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) {
    const ch = String.fromCharCode(byte);
    if (ch === ' ') text += '+';
    else if (/[\w.~-]/.test(ch)) text += ch;
    else text += `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }
  return text;
}

function* uploadOf(path: string): Sys<Body> {
  const part = yield* filePart(path === '.' ? '-' : path);
  if (part instanceof SysError) {
    yield* sys.write(
      2,
      `curl: Can't open '${path}'!\ncurl: try 'curl --help' or 'curl --manual' for more information\n`,
    );
    throw new CurlFault(26, 'Failed to open/read local data from file/application');
  }
  const fileName = /^[-.]$/.test(path) ? '' : path.replace(/^.*\//, '');
  return { kind: 'upload', parts: [part], type: '', fileName };
}

const TYPES: readonly (readonly [RegExp, string])[] = [
  [/\.gif$/i, 'image/gif'],
  [/\.jpe?g$/i, 'image/jpeg'],
  [/\.png$/i, 'image/png'],
  [/\.svg$/i, 'image/svg+xml'],
  [/\.txt$/i, 'text/plain'],
  [/\.html?$/i, 'text/html'],
  [/\.pdf$/i, 'application/pdf'],
  [/\.xml$/i, 'application/xml'],
];

function typeOf(path: string): string | undefined {
  return TYPES.find(([pattern]) => pattern.test(path))?.[1];
}

/** Builds a `multipart/form-data` body. */
function* formOf(options: Options): Sys<Body> {
  const noise = yield* sys.random(8);
  const hex = [...noise].map((b) => b.toString(16).padStart(2, '0')).join('');
  const boundary = `${'-'.repeat(24)}${hex}`;
  const parts: Part[] = [];
  for (const [name, value = ''] of options.all) {
    if (name !== 'F' && name !== 'form-string') continue;
    const cut = value.indexOf('=');
    if (cut < 0) {
      yield* warn(options, 'Illegally formatted input field!');
      throw new UsageFault('option -F: is badly used here');
    }
    const field = value.slice(0, cut);
    const content = value.slice(cut + 1);
    const part = name === 'F' ? yield* fieldOf(content) : { bytes: encodeUtf8(content) };
    const fileName = part.fileName === undefined ? '' : `; filename="${part.fileName}"`;
    const type = part.type === undefined ? '' : `Content-Type: ${part.type}\r\n`;
    const head = `--${boundary}\r\nContent-Disposition: form-data; name="${field}"${fileName}\r\n${type}\r\n`;
    parts.push(encodeUtf8(head), part.bytes, encodeUtf8('\r\n'));
  }
  parts.push(encodeUtf8(`--${boundary}--\r\n`));
  const type = `multipart/form-data; boundary=${boundary}`;
  return { kind: 'form', parts, type, fileName: '' };
}

interface Field {
  readonly bytes: Part;
  readonly fileName?: string | undefined;
  readonly type?: string | undefined;
}

/**
 * Parses a form field: text, `@file` to upload or `<file` to read the text from, with `;type=` and
 * `;filename=`.
 */
function* fieldOf(content: string): Sys<Field> {
  const [first = '', ...more] = content.split(/;(?=\s*(?:type|filename)=)/);
  const told = new Map(
    more.map((item) => [
      item.trim().replace(/=.*$/s, ''),
      item.replace(/^[^=]*=/, '').replace(/^"(.*)"$/s, '$1'),
    ]),
  );
  const sign = first[0];
  if (sign !== '@' && sign !== '<')
    return { bytes: encodeUtf8(first), type: told.get('type'), fileName: told.get('filename') };
  const path = first.slice(1);
  // curl holds a field from standard input, but streams one from a file.
  const bytes = yield* path === '-' ? sys.readAll(0, { isHeld: true }) : filePart(path);
  if (bytes instanceof SysError)
    throw new CurlFault(26, 'Failed to open/read local data from file/application');
  if (sign === '<') return { bytes, type: told.get('type') ?? typeOf(path) };
  const fileName = told.get('filename') ?? path.replace(/^.*\//, '');
  return { bytes, fileName, type: told.get('type') ?? typeOf(path) ?? 'application/octet-stream' };
}

/** The body as a URL query string (`-G`). */
export function asQuery(body: Body): string {
  return decodeUtf8(concatBytes(body.parts.filter((part) => part instanceof Uint8Array)));
}
