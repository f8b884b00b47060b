/** The server's settings, from postgresql.conf and the command line. */
import {
  SysError,
  errnoText,
  sys,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { optionNames } from '../option-names.ts';
import { errorOf } from '../privileges.ts';
import { log } from './query.ts';
import { valueFault, type ValueFault } from './setting-types.ts';
import { settingOf, type Settings } from './settings.ts';

export const LOCAL_RULES = 'local all all trust\nhost all all 127.0.0.1/32 trust\n\n';
const SIMULATED =
  /^(listen_addresses|port|max_connections|unix_socket_directories|tcp_keepalives_idle|config_file|search_path|timezone)$/;
const SHORT = { p: 'port', h: 'listen_addresses', N: 'max_connections' };

function* fail(text: string, cause?: string): Sys<number> {
  if (cause !== undefined) yield* log(cause);
  yield* log(text, 'FATAL');
  return 1;
}

function* refuseOption(option: string, path = '', line = 0): Sys<number> {
  const message = `unrecognized configuration parameter "${option}"`;
  yield* sys.evidence({ kind: 'config-invalid', path, line, message, option });
  if (line === 0) return yield* fail(message);
  return yield* fail(hasErrors(path), `${message} in file "${path}" line ${line}`);
}

function* refuseValue({ text, hint }: ValueFault, path = '', line = 0): Sys<number> {
  yield* sys.evidence({ kind: 'config-invalid', path, line, message: text });
  yield* log(text, line === 0 ? 'FATAL' : 'LOG');
  if (hint !== undefined) yield* log(hint, 'HINT');
  return line === 0 ? 1 : yield* fail(hasErrors(path));
}

const hasErrors = (path: string) => `configuration file "${path}" contains errors`;

/** Returns the settings, or an exit code after logging an error. */
export function* readConfiguration({ argv, env }: ProcessStart, folder: string, version: string) {
  const known = optionNames('postgres', version.split(' ')[1]!);
  const isUnknown = (name: string) => known?.has(name) === false && !/^-|\.|^include/.test(name);
  const major = parseFloat(version.split(' ')[1]!);
  const flags: Record<string, string> = {};
  for (const [, letter = '', text = ''] of argv.join('\0').matchAll(/\0-(.)\0?(?!-)([^\0]*)/g)) {
    const pair = /[c-]/.test(letter) ? text : `${SHORT[letter as 'p'] ?? `-${letter}`}=${text}`;
    const [given = '', value = ''] = pair.trim().split(/=(.*)/s);
    const name = given.toLowerCase().replace(/(?!^)-/g, '_');
    if (isUnknown(name)) return yield* refuseOption(given);
    flags[name] = value.replace(/^(['"])(.*)\1$/, '$2');
    const fault = valueFault(name, flags[name], major);
    if (fault) return yield* refuseValue(fault);
  }
  const path = flags['config_file'] ?? `${folder}/postgresql.conf`;
  const text = yield* sys.attempt(sys.readText(path));
  if (text instanceof SysError) {
    const reason = `configuration file "${path}": ${errnoText(text.errno)}`;
    if (yield* sys.exists(path)) return yield* fail(hasErrors(path), `could not open ${reason}`);
    yield* sys.write(2, `postgres: could not access the server ${reason}\n`);
    return 2;
  }
  const own: Record<string, string> = { listen_addresses: 'localhost' };
  const lines = new Map<string, number>();
  for (const [i, line] of text.split('\n').entries()) {
    const [, name, quoted, bare = ''] = /^\s*([\w.]+)[\s=]*(?:'(.*?)'|([^\s#]*))/.exec(line) ?? [];
    if (name === undefined) continue;
    if (isUnknown(name.toLowerCase())) return yield* refuseOption(name, path, i + 1);
    own[name.toLowerCase()] = quoted ?? bare;
    lines.set(name.toLowerCase(), i + 1);
  }
  // Only the last line for a setting counts.
  for (const [name, line] of lines) {
    const fault = valueFault(name, own[name]!, major);
    if (fault) return yield* refuseValue(fault, path, line);
  }
  const settings: Settings = { port: env['PGPORT'] || '5432', ...own, ...flags };
  const error = settings['ssl'] === 'on' && (yield* certificateError(settings, folder));
  if (error) return yield* fail(error);
  const isChanged = (name: string) => settings[name] !== settingOf(name, {}, version)?.[1];
  const ignored = Object.keys(settings).filter((name) => !SIMULATED.test(name) && isChanged(name));
  const rules = yield* sys.attempt(sys.readText(`${folder}/pg_hba.conf`));
  const added = typeof rules === 'string' ? rules.replace(LOCAL_RULES, '') : '';
  if (!/^(host all all all \S+\n)?$/.test(added)) ignored.push('pg_hba.conf');
  yield* reportIgnored('postgres', ignored);
  return settings;
}

function* certificateError(settings: Settings, folder: string): Sys<string | undefined> {
  const { ssl_cert_file: certificate = 'server.crt', ssl_key_file: key = 'server.key' } = settings;
  const whole = (path: string) => path.replace(/^(?!\/)/, `${folder}/`);
  for (const [what, path] of Object.entries({
    'server certificate': certificate,
    'private key': key,
  })) {
    const error = yield* errorOf(sys.readFile(whole(path)));
    if (error) return `could not load ${what} file "${path}": ${errnoText(error.errno)}`;
  }
  const { uid, mode } = yield* sys.stat(whole(key));
  const isOpen = mode & (uid === 0 ? 0o037 : 0o077);
  return isOpen ? `private key file "${key}" has group or world access` : undefined;
}
