/**
 * Flag parsing (spf13/pflag): long and short flags, separate or attached values, combined short flags, `--`,
 * and interspersed arguments. Errors carry pflag's messages; program.ts adds the rest.
 */
import { compareText, goQuote } from '../../lib/go-compat/index.ts';
import { HELP_SHORTHAND_ADVICE } from '../../api/versions/index.ts';
import type { Flag } from './command.ts';
import { checkText } from './flag-checks.ts';
import { ValueError, valueType, zeroValue } from './flag-values.ts';
import { inRelease } from './release.ts';

/** The error for an invalid flag. The CLI prints it with a hint to use `--help`, and exits with code 125. */
export class FlagError extends Error {
  override readonly name = 'FlagError';
  /** The flags parsed before the error. */
  flags?: FlagSet;
}

/** The flag values of one command line. */
export class FlagSet {
  readonly flags: readonly Flag[];
  private readonly values = new Map<string, unknown>();
  private readonly given = new Set<string>();
  /** The flags on the command line, with their values as text. */
  readonly texts: (readonly [name: string, value: string])[] = [];
  /** Deprecation notices, one line for each use of a deprecated flag. */
  readonly notices: string[] = [];
  /**
   * The PEM files named by flags, in command-line order. The real client reads each one as it parses the
   * flag.
   */
  readonly pemFiles: (readonly [name: string, file: string])[] = [];

  constructor(flags: readonly Flag[]) {
    this.flags = flags;
    for (const flag of flags) {
      const type = valueType(flag.type);
      const preset = flag.preset === undefined ? zeroValue(flag.type) : type.parse(flag.preset);
      this.values.set(flag.name, preset);
    }
  }

  set(flag: Flag, text: string): void {
    const type = valueType(flag.type);
    let value: unknown;
    try {
      value = type.parse(flag.check ? checkText(flag.check, text) : text);
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      const shown = flag.short ? `-${flag.short}, --${flag.name}` : `--${flag.name}`;
      throw new FlagError(
        `invalid argument ${goQuote(text)} for "${shown}" flag: ${error.message}`,
      );
    }
    if (type.list) {
      const before = this.given.has(flag.name) ? (this.values.get(flag.name) as unknown[]) : [];
      this.values.set(flag.name, before.concat([value]));
    } else {
      this.values.set(flag.name, value);
    }
    this.given.add(flag.name);
    this.texts.push([flag.name, text]);
    if (flag.type === 'pem-file') this.pemFiles.push([flag.name, text]);
    if (flag.deprecated !== undefined) this.notice(`--${flag.name}`, flag.deprecated);
  }

  notice(used: string, advice: string): void {
    this.notices.push(`Flag ${used} has been deprecated, ${advice}\n`);
  }

  /**
   * Returns an error message if any flag on the command line requires an engine with experimental features;
   * otherwise undefined.
   */
  needsExperiments(): string | undefined {
    const asked = this.flags.filter(({ name, isExperiment }) => isExperiment && this.changed(name));
    const needs = 'is only supported on a Docker daemon with experimental features enabled';
    return asked.length === 0
      ? undefined
      : asked.map(({ name }) => `"--${name}" ${needs}`).join('\n');
  }

  /** True if the flag was given on the command line. */
  changed(name: string): boolean {
    return this.given.has(name);
  }
  bool(name: string): boolean {
    return this.values.get(name) === true;
  }
  text(name: string): string {
    const value = this.values.get(name);
    return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : '';
  }
  number(name: string): number {
    return Number(this.values.get(name) ?? 0);
  }
  /** The values of a repeatable flag. */
  list<T = string>(name: string): readonly T[] {
    return (this.values.get(name) ?? []) as readonly T[];
  }
  /** All values of a flag of type `strings` or `command`, as one flat list. */
  words(name: string): readonly string[] {
    return ((this.values.get(name) ?? []) as readonly (string | readonly string[])[]).flat();
  }
  /**
   * Returns the value of a map flag or a `key=value` list as an object, sorted by key as Go prints its maps.
   */
  map(name: string): Record<string, string> {
    const map = new Map<string, string>();
    for (const item of this.list<string | readonly [string, string]>(name)) {
      if (typeof item !== 'string') map.set(item[0], item[1]);
      else {
        const mark = item.indexOf('=');
        map.set(mark < 0 ? item : item.slice(0, mark), mark < 0 ? '' : item.slice(mark + 1));
      }
    }
    return Object.fromEntries([...map].sort(([a], [b]) => compareText(a, b)));
  }
}

export interface ParsedLine {
  readonly flags: FlagSet;
  readonly args: readonly string[];
  /** `--help` was among the flags. */
  readonly help: boolean;
}

/** The help flag, which every command has even if its help does not list it. */
const HELP: Flag = { name: 'help', type: 'bool', help: 'Print usage' };

class LineParser {
  private readonly words: readonly string[];
  private readonly flagsEndAtArgs: boolean;
  readonly set: FlagSet;
  readonly args: string[] = [];
  help = false;

  constructor(flags: readonly Flag[], words: readonly string[], flagsEndAtArgs: boolean) {
    this.words = words;
    this.flagsEndAtArgs = flagsEndAtArgs;
    this.set = new FlagSet(flags);
  }

  run(): void {
    let at = 0;
    while (at < this.words.length) {
      const word = this.words[at++]!;
      if (word === '--') {
        this.args.push(...this.words.slice(at));
        return;
      }
      if (word.startsWith('--')) at = this.long(word.slice(2), at);
      else if (word.startsWith('-') && word.length > 1) at = this.short(word, at);
      else if (this.flagsEndAtArgs) {
        this.args.push(...this.words.slice(at - 1));
        return;
      } else this.args.push(word);
    }
  }

  private long(body: string, at: number): number {
    const mark = body.indexOf('=');
    const name = mark < 0 ? body : body.slice(0, mark);
    if (name === '' || name.startsWith('-')) throw new FlagError(`bad flag syntax: --${body}`);
    const flag =
      this.set.flags.find((item) => item.name === name) ?? (name === 'help' ? HELP : undefined);
    if (!flag) throw new FlagError(`unknown flag: --${name}`);
    if (mark >= 0) this.set.set(flag, body.slice(mark + 1));
    else if (flag.type === 'bool') this.set.set(flag, 'true');
    else if (at < this.words.length) this.set.set(flag, this.words[at++]!);
    else throw new FlagError(`flag needs an argument: --${name}`);
    if (flag.name === 'help') this.help = this.set.bool('help');
    return at;
  }

  private short(word: string, at: number): number {
    for (let i = 1; i < word.length; i++) {
      const letter = word[i]!;
      const flag = this.set.flags.find((item) => item.short === letter);
      if (!flag && letter === 'h') {
        this.help = true;
        this.set.notice('shorthand -h', inRelease(HELP_SHORTHAND_ADVICE));
        continue;
      }
      if (!flag) throw new FlagError(`unknown shorthand flag: '${letter}' in -${word.slice(i)}`);
      const rest = word.slice(i + 1);
      if (rest.length > 1 && rest[0] === '=') {
        this.set.set(flag, rest.slice(1));
        return at;
      }
      if (flag.type === 'bool') {
        this.set.set(flag, 'true');
        continue;
      }
      if (rest !== '') {
        this.set.set(flag, rest);
        return at;
      }
      if (at >= this.words.length)
        throw new FlagError(`flag needs an argument: '${letter}' in -${word.slice(i)}`);
      this.set.set(flag, this.words[at]!);
      return at + 1;
    }
    return at;
  }
}

/** Parses command-line flags. Throws `FlagError` if they are invalid. */
export function parseFlags(
  flags: readonly Flag[],
  words: readonly string[],
  flagsEndAtArgs: boolean,
): ParsedLine {
  const parser = new LineParser(flags, words, flagsEndAtArgs);
  try {
    parser.run();
  } catch (error) {
    if (error instanceof FlagError) error.flags = parser.set;
    throw error;
  }
  return { flags: parser.set, args: parser.args, help: parser.help };
}
