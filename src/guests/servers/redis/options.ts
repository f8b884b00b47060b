/** The options of redis-server and its configuration file. */
import { SysError, errnoText, sys, type Sys } from '../../../linux/kernel/index.ts';
import { Dict } from './dict.ts';
import { isSetting, readSetting } from './settings.ts';
import { splitLine } from './words.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { errorOf } from '../privileges.ts';

/** Directives that aren't settings. They raise a notice. */
const IGNORED = new Set(['loadmodule', 'user', 'rename-command', 'include']);

export interface Options {
  readonly settings: Dict<string>;
  readonly hasFile: boolean;
  readonly isPlain: boolean;
}

/** What redis-server says, and ends. */
export interface StartupRefusal {
  readonly text: string;
}

export const NO_SENTINEL: StartupRefusal = { text: 'not simulated: Redis Sentinel\n' };
const NO_REPLICATION = 'not simulated: replication';

interface Line {
  readonly number: number;
  readonly text: string;
}

/** `--name value ...` as lines of the file that they extend. */
function linesOf(args: readonly string[], begun: number): readonly Line[] {
  const lines: string[] = [];
  for (const arg of args) {
    if (arg.startsWith('--')) lines.push(arg.slice(2));
    else if (lines.length > 0) lines.push(`${lines.pop()!} "${arg}"`);
  }
  return lines.map((text, i) => ({ number: begun + i, text }));
}

export function* readOptions(
  args: readonly string[],
  version: string,
): Sys<Options | StartupRefusal> {
  const [path] = args;
  let lines: readonly Line[] = [];
  const hasFile = path !== undefined && !path.startsWith('-');
  if (hasFile) {
    const text = yield* sys.attempt(sys.readText(path));
    const whole = path.startsWith('/') ? path : `${yield* sys.getcwd()}/${path}`.replace('//', '/');
    // Docker creates a directory for a missing bind source. Redis opens it and reads nothing.
    if (text instanceof SysError && text.errno !== 'EISDIR') {
      yield* sys.evidence({ kind: 'file-failed', path, errno: text.errno });
      return { text: `Fatal error, can't open config file '${whole}': ${errnoText(text.errno)}` };
    }
    if (typeof text === 'string')
      lines = text.split('\n').map((own, i) => ({ number: i + 1, text: own.trim() }));
  }
  const all = [...lines, ...linesOf(args.slice(Number(hasFile)), lines.length + 2)];
  if (all.some(({ text }) => /^sentinel\s/i.test(text))) return NO_SENTINEL;
  const ignored: string[] = [];
  let settings = Dict.ordered<string>();
  for (const { number, text } of all) {
    if (text === '' || text.startsWith('#')) continue;
    const words = splitLine(text) ?? [];
    const fault = faultOf(words) ?? (yield* pathFault(words));
    if (fault === NO_REPLICATION) yield* sys.recordNotSimulated(fault);
    if (fault !== undefined) {
      const place = number <= lines.length ? { path: path!, line: number } : { path: '', line: 0 };
      yield* sys.evidence({ kind: 'config-invalid', ...place, message: `${text}: ${fault}` });
      return {
        text:
          `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\n` +
          `Reading the configuration file, at line ${number}\n>>> '${text}'\n${fault}\n`,
      };
    }
    const [name = '', ...values] = words;
    const key = name.toLowerCase();
    if (IGNORED.has(key)) ignored.push(key);
    if (!isSetting(key)) continue;
    const value = values.join(' ');
    const isMore = key === 'save' && value !== '' && (settings.get('save') ?? '') !== '';
    const read = readSetting(key, value) as { readonly value: string };
    settings = settings.with(key, isMore ? `${settings.get('save')!} ${value}` : read.value);
  }
  yield* reportIgnored('redis', ignored);
  return { settings, hasFile, isPlain: args.length === 0 };
}

/** Redis enters `dir` and tries `logfile` while it reads the configuration. */
function* pathFault([name, path = '']: readonly string[]): Sys<string | undefined> {
  if (path === '' || (name !== 'dir' && name !== 'logfile')) return undefined;
  const mode = { write: true, append: true, create: true };
  const error = yield* errorOf(name === 'dir' ? sys.chdir(path) : sys.open(path, mode, 0o644));
  return error && `${name === 'dir' ? '' : "Can't open the log file: "}${errnoText(error.errno)}`;
}

function faultOf([name = '', ...values]: readonly string[]): string | undefined {
  const key = name.toLowerCase();
  if (IGNORED.has(key)) return undefined;
  if (/^(replicaof|slaveof)$/.test(key)) return NO_REPLICATION;
  if (!isSetting(key)) return 'Bad directive or wrong number of arguments';
  if (values.length === 0) return 'wrong number of arguments';
  const read = readSetting(key, values.join(' '));
  return 'fault' in read ? read.fault : undefined;
}
