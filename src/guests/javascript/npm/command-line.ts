/** npm's command line, as `nopt` reads it, together with the settings in `.npmrc` and in variables. */
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../../servers/ignored-settings.ts';
import { IGNORED_VALUES, NPM_OPTIONS, SHORTHANDS } from './options.ts';
import { configOf } from './remote.ts';

export interface CommandLine {
  /** The command and its arguments, including everything after `--`. */
  readonly words: readonly string[];
  /** Each option as `--name`, `--no-name` or `--name=value`, under its full name. */
  readonly flags: readonly string[];
}

/** Resolves a shorthand, a group of one-letter shorthands, or the start of a name. */
function fullNames(typed: string): string[] {
  if (NPM_OPTIONS[typed]) return [typed];
  if (SHORTHANDS[typed]) return [SHORTHANDS[typed]];
  if ([...typed].every((letter) => SHORTHANDS[letter]))
    return [...typed].map((letter) => SHORTHANDS[letter]!);
  const close = Object.keys(NPM_OPTIONS).filter((name) => name.startsWith(typed));
  return close.length === 1 ? close : [typed];
}

function flagOf(name: string, value: string | undefined): string {
  if (value === undefined || (value === 'true' && !NPM_OPTIONS[name]?.isValued)) return `--${name}`;
  return value === 'false' ? `--no-${name}` : `--${name}=${value}`;
}

/** The options of `npx` end at the name of the program. */
export function parseCommandLine(args: readonly string[], isNpx: boolean): CommandLine {
  const words: string[] = [];
  const flags: string[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined && arg !== '--'; arg = rest.shift()) {
    const [, typed, inner] = /^--?([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (typed === undefined) {
      words.push(arg);
      if (isNpx) break;
      continue;
    }
    for (const name of isNpx && typed === 'p' ? ['package'] : fullNames(typed)) {
      const takesNext =
        NPM_OPTIONS[name]?.isValued ||
        name.endsWith(':registry') ||
        /^(true|false)$/.test(rest[0] ?? '');
      flags.push(flagOf(name, inner ?? (takesNext ? rest.shift() : undefined)));
    }
  }
  return { words: [...words, ...rest], flags };
}

export const nameOf = (flag: string) => flag.replace(/^--(no-)?|=.*/gs, '');

/** Puts the settings of files and variables before the flags, unless a flag overrides them. */
export function* withSettings(flags: readonly string[], env: ProcessStart['env']): Sys<string[]> {
  const given = new Set(flags.map(nameOf));
  const settings = [...(yield* configOf([], env, yield* sys.getcwd()))]
    .map(([key, value]) => flagOf(key.replace(/(?!^)_/g, '-'), value))
    .filter((flag) => NPM_OPTIONS[nameOf(flag)] && !given.has(nameOf(flag)));
  return [...settings, ...flags];
}

/** npm accepts any option, and passes it to scripts as a variable. */
export const variablesOf = (flags: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    flags.map((flag) => [
      `npm_config_${nameOf(flag).replaceAll('-', '_')}`,
      flag.startsWith('--no-') ? '' : (/=(.*)/s.exec(flag)?.[1] ?? 'true'),
    ]),
  );

export const refusedIn = (flags: readonly string[]) =>
  flags.find(
    (flag) => !flag.startsWith('--no-') && NPM_OPTIONS[nameOf(flag)]?.support === 'refused',
  );

export function* reportIgnoredFlags(command: string, flags: readonly string[]): Sys<void> {
  const isGlobal = flags.some((flag) => /^--(global|location=global)$/.test(flag));
  const isIgnored = (flag: string) =>
    (NPM_OPTIONS[nameOf(flag)]?.support === 'ignored' && flag !== '--depth=0') ||
    IGNORED_VALUES.test(flag) ||
    (isGlobal && flag.startsWith('--prefix=')) ||
    (/^(ls|root|prefix|config)$/.test(command) && /^--(global|location=global)/.test(flag)) ||
    (command === 'ls' && /^--(omit|production|only)/.test(flag));
  // A value can be a password.
  yield* reportIgnored(
    'npm',
    flags
      .filter(isIgnored)
      .map((flag) => (IGNORED_VALUES.test(flag) ? flag : flag.replace(/=.*/s, ''))),
  );
}
