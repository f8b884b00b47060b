/**
 * What a tool is: one implementation that speaks as the GNU program or as the BusyBox applet. The
 * frame catches its exceptions, as exit codes and error texts are alike in all tools of a family.
 */
import { concatBytes, EndlessMatch } from '../../lib/base';
import {
  errnoText,
  onDeepStack,
  sys,
  SysError,
  type ProcessStart,
  type Program,
  type Sys,
} from '../kernel';
import { append, asksForUtf8, bytesOf, inBytes, MemoryExhausted, readBytes } from '../shell';

/** What a program prints behind a complaint about its options. */
interface GnuUsage {
  readonly status: number;
  readonly text: string;
  /** `--help` says the same. */
  readonly isHelp?: true;
}

/** One tool with all that is known of it. */
export interface Tool {
  readonly name: string;
  run(tool: Context): Sys<number>;
  /** It minds no locale. */
  readonly byBytes?: true;
  /** Only one of the families has it. */
  readonly only?: 'gnu' | 'busybox';
  /** Where Debian has it, if not in /usr/bin. */
  readonly folder?: 'sbin';

  // --- the GNU program
  /** The authors that `--version` of a program of coreutils names. */
  readonly authors?: string;
  /** Of programs besides coreutils: procps, iproute2, net-tools, wget. */
  readonly gnuUsage?: GnuUsage;
  /** A line behind a complaint about an option. */
  readonly usageLine?: string;
  /** The same, instead of the hint at --help. */
  readonly usageText?: string;
  /** Status for wrong usage; 1 if not given. */
  readonly usageStatus?: number;
  /** It complains under its own name, however it was called. */
  readonly fixedName?: true;

  // --- the BusyBox applet
  /** Its help behind "Usage: ", also for wrong options. */
  readonly usage?: string;
  /** The same in Debian's build, where that is another program. */
  readonly debianUsage?: string;
  /** Status for wrong usage; 1 if not given. */
  readonly busyboxStatus?: number;
  /** It knows long options at all. */
  readonly longNames?: true;
  /** It reads its options by getopt(3), to which a long one is the letter `-`. */
  readonly onlyLetters?: true;
  /** To it `--help` is a word like any other. */
  readonly plainHelp?: true;
  /** It reads its words by itself, and would call `--help` unknown, which the real one does not. */
  readonly readsOwnWords?: true;
  /** It opens files by fopen(3), which leads to other words than open(2). */
  readonly byFopen?: true;
  /** What it says when it is to read a directory, `%` for the name; '': nothing. */
  readonly directoryText?: string;
}

/** Ends a tool at once. */
export class ToolExit extends Error {
  constructor(readonly status: number) {
    super('tool exit');
  }
}

export const BUSYBOX_BANNER = 'BusyBox v1.35.0 (2022-11-10 19:29:49 UTC) multi-call binary.';
const DEBIAN_BANNER = 'BusyBox v1.35.0 (Debian 1:1.35.0-4+deb12u1+b1) multi-call binary.';

/** What options were given. Repeated values are in order. */
export interface Options {
  readonly flags: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  readonly all: readonly (readonly [string, string | undefined])[];
  readonly operands: readonly string[];
}

export interface OptionSpec {
  /** As for getopt(3): letters, a colon behind those with a value. */
  readonly short: string;
  /** Long names: the letter or name they stand for, `=` in front for one with a value, `?` optional. */
  readonly long?: Readonly<Record<string, string>>;
  /** Stop at the first operand (env, nohup, timeout). */
  readonly posix?: boolean;
}

export class Context {
  private out: Uint8Array[] = [];
  private outLength = 0;
  status = 0;

  constructor(
    readonly tool: Tool,
    readonly name: string,
    readonly argv: readonly string[],
    readonly env: Readonly<Record<string, string>>,
    readonly busybox: boolean,
    readonly start: ProcessStart,
    /** BusyBox as Debian builds it: some applets say less. */
    readonly debianBuild = false,
  ) {}

  /** A character is a byte: no locale asks for more, or the program does not listen. */
  get countsBytes(): boolean {
    return this.busybox || this.tool.byBytes === true || !asksForUtf8((name) => this.env[name]);
  }

  /** The text with one character for each that the program sees; printing makes it whole again. */
  units(text: string): string {
    return this.countsBytes ? inBytes(text) : text;
  }

  get args(): readonly string[] {
    return this.argv.slice(1);
  }

  /** Collects output; it leaves when there is much of it, at `flush`, and at the end. */
  *print(text: string | Uint8Array): Sys<void> {
    const bytes = typeof text === 'string' ? bytesOf(text) : text;
    this.out.push(bytes);
    this.outLength += bytes.length;
    if (this.outLength >= 4096) yield* this.flush();
  }

  *flush(): Sys<void> {
    if (this.outLength === 0) return;
    const all = concatBytes(this.out);
    this.out = [];
    this.outLength = 0;
    yield* sys.write(1, all);
  }

  /** Writes to the standard error, if there is one. */
  *say(text: string): Sys<void> {
    const error = yield* sys.attempt(sys.write(2, bytesOf(text)), 'EBADF');
    if (error instanceof SysError) this.status = Math.max(this.status, 1);
  }

  /** A complaint `name: text`. */
  *warn(text: string): Sys<void> {
    yield* this.flush();
    yield* this.say(`${this.name}: ${text}\n`);
    this.status = Math.max(this.status, 1);
  }

  *fail(text: string, status = 1): Sys<never> {
    yield* this.warn(text);
    throw new ToolExit(status);
  }

  /** `name: path: reason`, or BusyBox's `can't open 'path': reason`. */
  *warnFile(path: string, error: SysError, verb = 'open'): Sys<void> {
    const reason = errnoText(error.errno);
    const isPlain = verb === '' || (verb === 'open' && this.tool.byFopen === true);
    yield* this.warn(
      this.busybox && !isPlain ? `can't ${verb} '${path}': ${reason}` : `${path}: ${reason}`,
    );
  }

  /** The answer to wrong usage. */
  *usage(
    text?: string,
    status = this.busybox ? (this.tool.busyboxStatus ?? 1) : (this.tool.usageStatus ?? 1),
  ): Sys<never> {
    yield* this.flush();
    if (this.busybox) {
      const first = text === undefined ? '' : `${this.name}: ${text}\n`;
      yield* this.say(`${first}${this.busyboxHelp()}`);
    } else {
      const first = text === undefined ? '' : `${this.name}: ${text}\n`;
      const { usageLine } = this.tool;
      const line = text === undefined || usageLine === undefined ? '' : `${usageLine}\n`;
      // Those of diffutils put their name in front of this, too.
      const speaker = /^(diff|cmp)$/.test(this.tool.name) ? `${this.name}: ` : '';
      const hint = `${line}${speaker}Try '${this.name} --help' for more information.\n`;
      const known = this.tool.gnuUsage;
      yield* this.say(first + (known?.text ?? this.tool.usageText ?? hint));
      if (known) throw new ToolExit(known.status);
    }
    throw new ToolExit(status);
  }

  *help(): Sys<number> {
    yield* this.say(this.busyboxHelp());
    return 0;
  }

  private busyboxHelp(): string {
    const { usage = this.name } = this.tool;
    const { debianUsage = usage } = this.tool;
    return this.debianBuild
      ? `${DEBIAN_BANNER}\n\nUsage: ${debianUsage}\n`
      : `${BUSYBOX_BANNER}\n\nUsage: ${usage}\n`;
  }

  /** Reads options as getopt_long does, operands in between allowed unless `posix`. */
  *options(spec: OptionSpec, args: readonly string[] = this.args): Sys<Options> {
    const flags = new Set<string>();
    const values = new Map<string, string>();
    const all: [string, string | undefined][] = [];
    const operands: string[] = [];
    const add = (name: string, value?: string) => {
      flags.add(name);
      if (value !== undefined) values.set(name, value);
      all.push([name, value]);
    };
    for (let i = 0; i < args.length; i++) {
      const arg = args[i]!;
      if (arg === '--') {
        append(operands, args.slice(i + 1));
        break;
      }
      if (arg.startsWith('--')) {
        i = yield* this.longOption(spec, args, i, add);
      } else if (arg.startsWith('-') && arg !== '-') {
        i = yield* this.shortOptions(spec, args, i, add);
      } else {
        operands.push(arg);
        if (spec.posix) {
          append(operands, args.slice(i + 1));
          break;
        }
      }
    }
    return { flags, values, all, operands };
  }

  private *shortOptions(
    spec: OptionSpec,
    args: readonly string[],
    at: number,
    add: (name: string, value?: string) => void,
  ): Sys<number> {
    const arg = args[at]!;
    for (let k = 1; k < arg.length; k++) {
      const letter = arg[k]!;
      const place = letter === ':' ? -1 : spec.short.indexOf(letter);
      if (place < 0) {
        // musl's words; Debian's build has glibc's.
        if (this.debianBuild) yield* this.usage(`invalid option -- '${letter}'`);
        if (this.busybox) yield* this.usage(`unrecognized option: ${letter}`);
        yield* this.usage(`invalid option -- '${letter}'`);
      }
      if (spec.short[place + 1] !== ':') {
        add(letter);
        continue;
      }
      if (k + 1 < arg.length) {
        add(letter, arg.slice(k + 1));
        return at;
      }
      if (spec.short[place + 2] === ':') {
        add(letter);
        return at;
      }
      if (at + 1 >= args.length) {
        if (this.busybox && !this.debianBuild)
          yield* this.usage(`option requires an argument: ${letter}`);
        yield* this.usage(`option requires an argument -- '${letter}'`);
      }
      add(letter, args[at + 1]!);
      return at + 1;
    }
    return at;
  }

  private *longOption(
    spec: OptionSpec,
    args: readonly string[],
    at: number,
    add: (name: string, value?: string) => void,
  ): Sys<number> {
    const arg = args[at]!;
    const cut = arg.indexOf('=');
    const name = arg.slice(2, cut < 0 ? undefined : cut);
    const value = cut < 0 ? undefined : arg.slice(cut + 1);
    const isKnown = !this.busybox || this.name === 'grep' || this.tool.longNames;
    const long = isKnown ? (spec.long ?? {}) : {};
    const fits =
      long[name] !== undefined ? [name] : Object.keys(long).filter((n) => n.startsWith(name));
    if (fits.length !== 1) {
      if (name === 'help' && this.busybox) {
        yield* this.say(this.busyboxHelp());
        throw new ToolExit(0);
      }
      if (name === 'version' && !this.busybox) yield* this.version();
      const known = this.tool.gnuUsage;
      if (name === 'help' && !this.busybox && known?.isHelp) {
        yield* this.print(known.text);
        throw new ToolExit(0);
      }
      if ((name === 'help' || name === 'version') && !this.busybox) yield* this.notSimulated(arg);
      if (this.busybox)
        yield* this.usage(`unrecognized option: ${this.tool.onlyLetters ? '-' : arg.slice(2)}`);
      yield* this.usage(`unrecognized option '${arg}'`);
    }
    const target = long[fits[0]!]!;
    if (target.startsWith('?')) {
      add(target.slice(1), value ?? '');
      return at;
    }
    if (!target.startsWith('=')) {
      add(target);
      return at;
    }
    if (value !== undefined) add(target.slice(1), value);
    else {
      if (at + 1 >= args.length) yield* this.usage(`option '--${fits[0]!}' requires an argument`);
      add(target.slice(1), args[at + 1]!);
      return at + 1;
    }
    return at;
  }

  /** What `--version` of a program of coreutils says. */
  private *version(): Sys<void> {
    const text = versionText(this.tool);
    if (text === undefined) return;
    yield* this.print(text);
    throw new ToolExit(0);
  }

  *notSimulated(what: string): Sys<never> {
    yield* this.flush();
    yield* this.say(`not simulated: ${this.name} ${what}\n`);
    throw new ToolExit(125);
  }

  /** A whole input: a file, or the standard input for `-`. Undefined after a complaint. */
  *input(path: string): Sys<Uint8Array | undefined> {
    const bytes = yield* sys.attempt(path === '-' ? sys.readAll(0) : sys.readFile(path));
    if (!(bytes instanceof SysError)) return bytes;
    if (this.busybox && bytes.errno === 'EISDIR') {
      const text = this.tool.directoryText ?? 'read error: Is a directory';
      if (text === '') return new Uint8Array(0);
      yield* this.warn(text.replace('%', path));
    } else yield* this.warnFile(path, bytes);
    return undefined;
  }

  *inputText(path: string): Sys<string | undefined> {
    const bytes = yield* this.input(path);
    return bytes === undefined ? undefined : readBytes(bytes);
  }
}

/** What `--version` says of a program of coreutils 9.1 in Debian 12. */
export function versionText({ name, authors }: Tool): string | undefined {
  if (authors === undefined) return undefined;
  return (
    `${name} (GNU coreutils) 9.1\nCopyright (C) 2022 Free Software Foundation, Inc.\n` +
    'License GPLv3+: GNU GPL version 3 or later <https://gnu.org/licenses/gpl.html>.\n' +
    'This is free software: you are free to change and redistribute it.\n' +
    `There is NO WARRANTY, to the extent permitted by law.\n\nWritten by ${authors}.\n`
  );
}

/** Lines without their ends; the last may lack one. */
export function linesOf(text: string): string[] {
  if (text === '') return [];
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

function* runTool(
  tool: Tool,
  start: ProcessStart,
  argv: readonly string[],
  busybox: boolean,
  debianBuild = false,
): Sys<number> {
  const called = (argv[0] ?? tool.name).replace(/^.*\//, '');
  const name = busybox || tool.fixedName ? called : (argv[0] ?? tool.name);
  const context = new Context(tool, name, argv, start.env, busybox, start, debianBuild);
  try {
    const asksHelp = argv.length === 2 && argv[1] === '--help';
    if (asksHelp && busybox && !tool.plainHelp) return yield* context.help();
    if (asksHelp && tool.readsOwnWords) return yield* context.notSimulated(argv[1]!);
    const status = yield* onDeepStack(tool.run(context));
    yield* context.flush();
    return status;
  } catch (error) {
    if (error instanceof ToolExit) {
      yield* flushQuietly(context);
      return error.status;
    }
    if (error instanceof EndlessMatch || error instanceof MemoryExhausted) {
      yield* flushQuietly(context);
      yield* sys.write(2, `${name}: ${busybox ? 'out of memory' : 'memory exhausted'}\n`);
      return busybox || error instanceof MemoryExhausted ? 1 : 2;
    }
    if (!(error instanceof SysError)) throw error;
    if (error.errno === 'EPIPE') return 141;
    if (error.errno === 'EINTR') return 130;
    const verb = busybox ? '' : 'write error: ';
    yield* sys.attempt(sys.write(2, `${name}: ${verb}${errnoText(error.errno)}\n`));
    return 1;
  }
}

function* flushQuietly(context: Context): Sys<void> {
  yield* sys.attempt(context.flush());
}

export function toolProgram(tool: Tool): Program {
  return (start) => runTool(tool, start, start.argv, false);
}

/** BusyBox: the applet is the name it was called by, or its first argument. */
export function busyboxProgram(
  applets: ReadonlyMap<string, Tool>,
  shell: Program,
  debianBuild = false,
): Program {
  return function* busybox(start): Sys<number> {
    let { argv } = start;
    let name = (argv[0] ?? 'busybox').replace(/^.*\//, '').replace(/^-/, '');
    if (name === 'busybox') {
      argv = argv.slice(1);
      name = argv[0] ?? '';
      if (argv.length === 0 || name === '--help') return yield* listApplets(applets);
      if (name === '--list') {
        yield* sys.write(1, `${[...applets.keys()].sort().join('\n')}\n`);
        return 0;
      }
    }
    if (name === 'sh' || name === 'ash' || name === 'bash') {
      return yield* shell({ ...start, argv });
    }
    const tool = applets.get(name);
    if (!tool) {
      // Only what the real one has is there under a name of its own.
      const isReal = argv === start.argv;
      yield* sys.write(
        2,
        isReal ? `not simulated: ${name} of busybox\n` : `${name}: applet not found\n`,
      );
      return isReal ? 125 : 127;
    }
    return yield* runTool(tool, start, argv, true, debianBuild);
  };
}

function* listApplets(applets: ReadonlyMap<string, Tool>): Sys<number> {
  yield* sys.write(
    1,
    `${BUSYBOX_BANNER}\nBusyBox is copyrighted by many authors between 1998-2015.\nLicensed under GPLv2. See source distribution for detailed\ncopyright notices.\n\nUsage: busybox [function [arguments]...]\n   or: busybox --list[-full]\n   or: busybox --show SCRIPT\n   or: busybox --install [-s] [DIR]\n   or: function [arguments]...\n\n\tBusyBox is a multi-call binary that combines many common Unix\n\tutilities into a single executable.  Most people will create a\n\tlink to busybox for each function they wish to use and BusyBox\n\twill act like whatever it was invoked as.\n\nCurrently defined functions:\n\t${[...applets.keys()].sort().join(', ')}\n\n`,
  );
  return 0;
}
