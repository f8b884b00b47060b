/**
 * Env files with one variable per line (docker/cli: opts/file.go), as used by `--env-file`, `--label-file`
 * and Compose files.
 */
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { trimLeft, trimSpace } from '../../lib/go-compat/index.ts';
import { CliError } from './errors.ts';

type Environment = Readonly<Record<string, string>>;

/** The maximum line length of Go's `bufio.Scanner`. */
const LINE_BYTES_MAX = 64 * 1024;

/**
 * Returns `KEY=VALUE` entries. Errors are thrown without the file name. A bare name takes its value from the
 * client's environment, and is omitted if unset.
 */
export function envLines(bytes: Uint8Array, own: Environment): string[] {
  const found: string[] = [];
  let from = 0;
  for (let number = 1; from < bytes.length; number++) {
    const end = bytes.indexOf(10, from);
    const line = bytes.subarray(from, end < 0 ? bytes.length : end);
    from = end < 0 ? bytes.length : end + 1;
    if (line.length >= LINE_BYTES_MAX) throw new CliError('bufio.Scanner: token too long');
    const entry = entryOf(line.at(-1) === 13 ? line.subarray(0, -1) : line, number, own);
    if (entry !== undefined) found.push(entry);
  }
  return found;
}

function entryOf(bytes: Uint8Array, number: number, own: Environment): string | undefined {
  const raw = decodeUtf8(bytes);
  if (raw.includes('\ufffd') && encodeUtf8(raw).join() !== bytes.join())
    throw new CliError(`invalid utf8 bytes at line ${number}: [${bytes.join(' ')}]`);
  const line = trimLeft(number === 1 ? raw.replace(/^\ufeff/, '') : raw);
  if (line === '' || line.startsWith('#')) return undefined;
  const mark = line.indexOf('=');
  const name = mark < 0 ? line : line.slice(0, mark);
  if (/[ \t]/.test(name)) throw new CliError(`variable '${name}' contains whitespaces`);
  if (name === '') throw new CliError(`no variable name on line '${line}'`);
  if (mark >= 0) return line;
  const value = valueOf(own, line);
  return value === undefined ? undefined : `${trimSpace(line)}=${value}`;
}

/**
 * Looks up an environment variable. The name may be arbitrary user input, so inherited properties are
 * ignored.
 */
export function valueOf(env: Environment, name: string): string | undefined {
  return Object.hasOwn(env, name) ? env[name] : undefined;
}
