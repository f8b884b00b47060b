/** `--output`, `--secret` and `--ssh` (docker/cli: cli/command/image/build_buildkit.go). */
import { NOTICES } from '../../../api/index.ts';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { splitCsv, goQuote } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { CliError } from '../errors.ts';
import { errnoText } from '../files.ts';
import type { SessionOffer } from './session-server.ts';

export interface OutputSpec {
  readonly type: string;
  readonly attributes: Readonly<Record<string, string>>;
}

export function parseOutputs(items: readonly string[]): OutputSpec[] {
  return items.map((text) => {
    const fields = splitCsv(text);
    if (typeof fields === 'string') throw new CliError(`failed to parse outputs: ${fields}`);
    if (fields.length === 1 && fields[0] === text && !text.startsWith('type='))
      return { type: text === '-' ? 'tar' : 'local', attributes: { dest: text } };
    let type = '';
    const attributes: Record<string, string> = {};
    for (const field of fields) {
      const mark = field.indexOf('=');
      if (mark < 0) throw new CliError(`failed to parse outputs: invalid value ${field}`);
      const key = field.slice(0, mark).toLowerCase();
      if (key === 'type') type = field.slice(mark + 1);
      else attributes[key] = field.slice(mark + 1);
    }
    if (type === '') throw new CliError(`failed to parse outputs: type is required for output`);
    return { type, attributes };
  });
}

/**
 * Returns the destination for a build's `local` or `tar` output. A tar file is opened now, before the
 * build.
 */
export function* targetOf(output: OutputSpec | undefined): Sys<SessionOffer['target']> {
  if (output?.type !== 'local' && output?.type !== 'tar') return undefined;
  const { dest } = output.attributes;
  if (dest === undefined) throw new CliError(`dest is required for ${output.type} output`);
  if (output.type === 'local') return { folder: dest };
  if (dest === '-') {
    if (yield* sys.isatty(1)) throw new CliError('refusing to write output to console');
    return { fd: 1 };
  }
  const fd = yield* sys.attempt(sys.open(dest, { write: true, create: true, truncate: true }));
  if (fd instanceof SysError)
    throw new CliError(`failed to open ${dest}: open ${dest}: ${errnoText(fd)}`);
  return { fd };
}

export function* readSecrets(
  items: readonly string[],
  env: Readonly<Record<string, string>>,
  /** Prefix for error messages. */
  before = `could not parse secrets: [${items.join(' ')}]: `,
): Sys<Map<string, Uint8Array>> {
  const secrets = new Map<string, Uint8Array>();
  const fail = (reason: string) => new CliError(`${before}${reason}`);
  // Parse all `--secret` values first, so that syntax errors are reported before any secret is read.
  for (const { id, path, variable } of items.map((item) => parseSecret(item, fail))) {
    if (id === '') throw fail('secret missing ID');
    const name = variable === '' && path === '' && env[id] !== undefined ? id : variable;
    const file = path === '' && name === '' ? id : path;
    const data = file === '' ? encodeUtf8(env[name] ?? '') : yield* readSecret(file, fail);
    secrets.set(id, data);
  }
  return secrets;
}

/** Parses a `--secret` that names a file or an environment variable, like docker/cli's `parseSecret`. */
function parseSecret(item: string, fail: (reason: string) => CliError) {
  const secret = { id: '', path: '', variable: '' };
  let type = '';
  const fields = splitCsv(item);
  if (typeof fields === 'string') throw fail(`failed to parse csv secret: ${fields}`);
  for (const field of fields) {
    const mark = field.indexOf('=');
    if (mark < 0) throw fail(`invalid field '${field}' must be a key=value pair`);
    const key = field.slice(0, mark).toLowerCase();
    const value = field.slice(mark + 1);
    if (key === 'type') {
      if (value !== 'file' && value !== 'env')
        throw fail(`unsupported secret type ${goQuote(value)}`);
      type = value;
    } else if (key === 'id') secret.id = value;
    else if (key === 'source' || key === 'src') secret.path = value;
    else if (key === 'env') secret.variable = value;
    else throw fail(`unexpected key '${key}' in '${field}'`);
  }
  if (type !== 'env' || secret.variable !== '') return secret;
  return { id: secret.id, path: '', variable: secret.path };
}

function* readSecret(path: string, fail: (reason: string) => CliError): Sys<Uint8Array> {
  const found = yield* sys.attempt(sys.readFile(path));
  if (found instanceof SysError)
    throw fail(`failed to stat ${path}: stat ${path}: ${errnoText(found)}`);
  return found;
}

/**
 * Validates the values of `--ssh`. Key files are read only to check them. Returns the IDs.
 */
export function* checkSsh(
  items: readonly string[],
  env: Readonly<Record<string, string>>,
  before = `could not parse ssh: [${items.join(' ')}]: `,
): Sys<string[]> {
  const fail = (reason: string) => new CliError(`${before}${reason}`);
  for (const item of items) {
    const mark = item.indexOf('=');
    const paths = mark < 0 ? [] : item.slice(mark + 1).split(',');
    if (paths.length === 0 && (env['SSH_AUTH_SOCK'] ?? '') === '')
      throw fail('invalid empty ssh agent socket, make sure SSH_AUTH_SOCK is set');
    for (const path of paths.length > 0 ? paths : [env['SSH_AUTH_SOCK']!]) {
      const key = yield* sys.attempt(function* () {
        if ((yield* sys.stat(path)).type === 'socket') return undefined;
        return yield* sys.readText(path);
      });
      if (key === undefined) continue;
      if (key instanceof SysError) {
        const text = errnoText(key);
        throw fail(
          key.errno === 'EISDIR'
            ? `failed to read ${path}: read ${path}: ${text}`
            : `stat ${path}: ${text}`,
        );
      }
      if (!/-----BEGIN .*PRIVATE KEY-----/.test(key))
        throw fail(`failed to parse ${path}: ssh: no key found`);
    }
    yield* sys.notice('--ssh', NOTICES.sshAgent);
  }
  return items.map((item) => item.split('=')[0] || 'default');
}
