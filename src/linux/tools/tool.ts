/**
 * The tool framework: one implementation acts as either the GNU program or the BusyBox applet. The framework
 * catches a tool's exceptions and turns them into an error message and exit code, in GNU's or BusyBox's style.
 */
import {
  concatBytes,
  EndlessMatch,
  optionEntries,
  shortHelp,
  type OptionSpec,
} from '../../lib/base/index.ts';
import {
  errnoText,
  onDeepStack,
  sys,
  SysError,
  type ProcessStart,
  type Program,
  type Sys,
} from '../kernel/index.ts';
import {
  append,
  asksForUtf8,
  bytesOf,
  inBytes,
  MemoryExhausted,
  readBytes,
} from '../shell/index.ts';

export type { OptionSpec };

/** A tool's implementation and metadata. */
export interface Tool {
  readonly name: string;
  run(tool: Context): Sys<number>;
  /** Set if the tool treats each byte as one character, even in a UTF-8 locale. */
  readonly byBytes?: true;
  /** Set if the tool exists only as a GNU program or only as a BusyBox applet. */
  readonly only?: 'gnu' | 'busybox';
  /** The directory where Debian installs the tool, if it isn't /usr/bin. */
  readonly folder?: 'sbin';

  // --- settings that apply when the tool runs as the GNU program
  /** The authors listed by `--version` for a coreutils program. */
  readonly authors?: string;
  /** The real program's usage lines. `--help` prints them before the generated list of options. */
  readonly gnuUsage?: string;
  /** An option error prints the help in place of the --help hint, as in procps, net-tools and shadow. */
  readonly helpOnError?: true;
  /** A line printed after an option error. */
  readonly usageLine?: string;
  /** Text printed after an option error in place of the --help hint. */
  readonly usageText?: string;
  /** Exit code for usage errors; defaults to 1. */
  readonly usageStatus?: number;
  /** Error messages use the tool's own name, however it was invoked. */
  readonly fixedName?: true;

  // --- settings that apply when the tool runs as the BusyBox applet
  /** The real applet's synopsis, after "Usage: ". `--help` and option errors print it before the options. */
  readonly usage?: string;
  /** The synopsis in Debian's build of BusyBox, for an applet that has a different implementation there. */
  readonly debianUsage?: string;
  /** Exit code for usage errors; defaults to 1. */
  readonly busyboxStatus?: number;
  /** The applet supports long options. */
  readonly longNames?: true;
  /**
   * The BusyBox applet parses options with getopt(3), which treats `--name` as a short option whose letter is
   * `-`.
   */
  readonly onlyLetters?: true;
  /** The applet treats `--help` as an ordinary argument. */
  readonly plainHelp?: true;
  /**
   * Set if the tool parses its own arguments and would reject `--help`, which the real program accepts. The
   * framework then handles `--help`: it prints the help, or a "not simulated" error if there are no usage lines.
   */
  readonly readsOwnWords?: true;
  /** The applet opens files with fopen(3), which gives different error messages than open(2). */
  readonly byFopen?: true;
  /** The error message for reading a directory, with `%` for the name; '' prints nothing. */
  readonly directoryText?: string;
}

/** Thrown to exit a tool immediately. */
export class ToolExit extends Error {
  readonly status: number;

  constructor(status: number) {
    super('tool exit');
    this.status = status;
  }
}

const BUSYBOX_BANNER = 'BusyBox v1.35.0 (2022-11-10 19:29:49 UTC) multi-call binary.';
const DEBIAN_BANNER = 'BusyBox v1.35.0 (Debian 1:1.35.0-4+deb12u1+b1) multi-call binary.';

/** Parsed options. Repeated values keep their order. */
export interface Options {
  readonly flags: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  readonly all: readonly (readonly [string, string | undefined])[];
  readonly operands: readonly string[];
}

export class Context {
  readonly tool: Tool;
  readonly name: string;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly busybox: boolean;
  readonly start: ProcessStart;
  /** True for Debian's build of BusyBox, in which some applets print less. */
  readonly debianBuild: boolean;
  private out: Uint8Array[] = [];
  private outLength = 0;
  private loops = 0;
  printedBytes = 0;
  status = 0;

  constructor(
    tool: Tool,
    name: string,
    argv: readonly string[],
    env: Readonly<Record<string, string>>,
    busybox: boolean,
    start: ProcessStart,
    debianBuild = false,
  ) {
    this.tool = tool;
    this.name = name;
    this.argv = argv;
    this.env = env;
    this.busybox = busybox;
    this.start = start;
    this.debianBuild = debianBuild;
  }

  /** Whether characters are single bytes: no multibyte locale is set, or the program ignores the locale. */
  get countsBytes(): boolean {
    return this.busybox || this.tool.byBytes === true || !asksForUtf8((name) => this.env[name]);
  }

  /**
   * Converts text so that each string character is one character as the program sees it (a byte, without a
   * multibyte locale). Printing reassembles the bytes.
   */
  units(text: string): string {
    return this.countsBytes ? inBytes(text) : text;
  }

  get args(): readonly string[] {
    return this.argv.slice(1);
  }

  /** Buffers output. It is written when the buffer is full, on `flush`, and at exit. */
  *print(text: string | Uint8Array): Sys<void> {
    const bytes = typeof text === 'string' ? bytesOf(text) : text;
    this.out.push(bytes);
    this.outLength += bytes.length;
    this.printedBytes += bytes.length;
    if (this.outLength >= 4096) yield* this.flush();
  }

  *flush(): Sys<void> {
    if (this.outLength === 0) return;
    const all = concatBytes(this.out);
    this.out = [];
    this.outLength = 0;
    yield* sys.write(1, all);
  }

  /** A key for `turn` that no other loop has. */
  newLoop(): string {
    return `loop ${this.loops++}`;
  }

  /** Marks an iteration of a loop (`sys.turn`) that changes only the fields of `states`, and prints. */
  *turn(key: string, states: readonly object[]): Sys<void> {
    const { out, outLength, printedBytes, status, loops } = this;
    const own = { out, outLength, printedBytes, status, loops };
    const saved = yield* sys.turn(key, [own, ...states]);
    for (const [i, state] of [this, ...states].entries()) Object.assign(state, saved[i]);
  }

  /** Writes to stderr, if it is open. */
  *say(text: string): Sys<void> {
    const error = yield* sys.attempt(sys.write(2, bytesOf(text)), 'EBADF');
    if (error instanceof SysError) this.status = Math.max(this.status, 1);
  }

  /** Like `say`, and records the message as evidence. */
  *sayNotSimulated(text: string): Sys<void> {
    yield* sys.recordNotSimulated(text);
    yield* this.say(text);
  }

  /** Prints the error message `name: text`. */
  *warn(text: string): Sys<void> {
    yield* this.flush();
    yield* this.say(`${this.name}: ${text}\n`);
    this.status = Math.max(this.status, 1);
  }

  *fail(text: string, status = 1): Sys<never> {
    yield* this.warn(text);
    throw new ToolExit(status);
  }

  /** Prints a file error as `name: path: reason`, or in BusyBox's form, `can't open 'path': reason`. */
  *warnFile(path: string, error: SysError, verb = 'open'): Sys<void> {
    const reason = errnoText(error.errno);
    const isPlain = verb === '' || (verb === 'open' && this.tool.byFopen === true);
    yield* this.warn(
      this.busybox && !isPlain ? `can't ${verb} '${path}': ${reason}` : `${path}: ${reason}`,
    );
  }

  /** Reports a usage error. */
  *usage(
    text?: string,
    status = this.busybox ? (this.tool.busyboxStatus ?? 1) : (this.tool.usageStatus ?? 1),
  ): Sys<never> {
    yield* this.flush();
    if (this.busybox) {
      const first = text === undefined ? '' : `${this.name}: ${text}\n`;
      yield* this.say(`${first}${this.helpText()}`);
    } else {
      const first = text === undefined ? '' : `${this.name}: ${text}\n`;
      const { usageLine } = this.tool;
      const line = text === undefined || usageLine === undefined ? '' : `${usageLine}\n`;
      // diff and cmp also put their name in front of the "Try --help" hint.
      const speaker = /^(diff|cmp)$/.test(this.tool.name) ? `${this.name}: ` : '';
      const hint = `${line}${speaker}Try '${this.name} --help' for more information.\n`;
      const rest = this.tool.helpOnError ? this.helpText() : (this.tool.usageText ?? hint);
      yield* this.say(first + rest);
    }
    throw new ToolExit(status);
  }

  /** Answers `--help` and exits. BusyBox prints its help to stderr, and other programs to stdout. */
  *help(status = 0): Sys<never> {
    if (this.busybox) yield* this.say(this.helpText());
    else if (this.tool.gnuUsage === undefined) yield* this.notSimulated('--help');
    else yield* this.print(this.helpText());
    throw new ToolExit(status);
  }

  /** The real program's version and usage lines, followed by the options that this tool parses. */
  helpText(): string {
    const { usage = this.name, debianUsage = usage, gnuUsage = '' } = this.tool;
    const applet = this.debianBuild
      ? `${DEBIAN_BANNER}\n\nUsage: ${debianUsage}`
      : `${BUSYBOX_BANNER}\n\nUsage: ${usage}`;
    const spec = optionTable(this) ?? { short: '' };
    const entries = optionEntries({ ...spec, long: this.longOptions(spec) });
    return `${this.busybox ? applet : gnuUsage}\n\n${shortHelp(entries)}`;
  }

  private longOptions({ long = {} }: OptionSpec): Readonly<Record<string, string>> {
    return !this.busybox || this.name === 'grep' || this.tool.longNames ? long : {};
  }

  /** Parses options like getopt_long; operands may appear between options unless `posix` is set. */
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
    for (const letter of spec.refused ?? '')
      if (flags.has(letter)) yield* this.notSimulated(`-${letter}`);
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
        // BusyBox uses musl's wording, except in Debian's build, which uses glibc's.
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
    const long = this.longOptions(spec);
    const fits =
      long[name] !== undefined ? [name] : Object.keys(long).filter((n) => n.startsWith(name));
    if (fits.length !== 1) {
      if (name === 'help') yield* this.help();
      if (name === 'version' && !this.busybox) yield* this.version();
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

  /** Prints the `--version` output of a coreutils program. */
  private *version(): Sys<void> {
    const text = versionText(this.tool);
    if (text === undefined) return yield* this.notSimulated('--version');
    yield* this.print(text);
    throw new ToolExit(0);
  }

  *notSimulated(what: string): Sys<never> {
    yield* this.flush();
    yield* this.sayNotSimulated(`not simulated: ${this.name} ${what}\n`);
    throw new ToolExit(125);
  }

  /** Reads a whole file or stdin, which the real tool holds too. Returns undefined after printing an error. */
  *input(path: string): Sys<Uint8Array | undefined> {
    const bytes = yield* sys.attempt(sys.readInput(path, { isHeld: true }));
    if (!(bytes instanceof SysError)) return bytes;
    return (yield* this.inputFailed(path, bytes)) ? undefined : new Uint8Array(0);
  }

  /** Prints the error of reading an input, if there is one. Returns false if the tool doesn't mind it. */
  *inputFailed(path: string, error: SysError | undefined): Sys<boolean> {
    if (!error) return false;
    if (this.busybox && error.errno === 'EISDIR') {
      const text = this.tool.directoryText ?? 'read error: Is a directory';
      if (text === '') return false;
      yield* this.warn(text.replace('%', path));
    } else yield* this.warnFile(path, error);
    return true;
  }

  *inputText(path: string): Sys<string | undefined> {
    const bytes = yield* this.input(path);
    return bytes === undefined ? undefined : readBytes(bytes);
  }
}

/** A context that stops its tool at the call to `options`, and keeps the table. */
class TableProbe extends Context {
  spec: OptionSpec | undefined;

  override options(spec: OptionSpec): never {
    this.spec = spec;
    throw new ToolExit(0);
  }

  override helpText(): never {
    throw new ToolExit(0);
  }
}

/**
 * The table that a tool passes to `options`, so that its help can't differ from what it parses. The tool runs
 * without arguments, and only up to its first system call, which is never performed. Returns undefined if the tool
 * hasn't parsed options by then.
 */
function optionTable({
  tool,
  name,
  env,
  busybox,
  start,
  debianBuild,
}: Context): OptionSpec | undefined {
  const probe = new TableProbe(tool, name, [name], env, busybox, start, debianBuild);
  try {
    tool.run(probe).next();
  } catch (error) {
    if (!(error instanceof ToolExit)) throw error;
  }
  return probe.spec;
}

/** The `--version` output of a coreutils 9.1 program in Debian 12. */
export function versionText({ name, authors }: Tool): string | undefined {
  if (authors === undefined) return undefined;
  return (
    `${name} (GNU coreutils) 9.1\nCopyright (C) 2022 Free Software Foundation, Inc.\n` +
    'License GPLv3+: GNU GPL version 3 or later <https://gnu.org/licenses/gpl.html>.\n' +
    'This is free software: you are free to change and redistribute it.\n' +
    `There is NO WARRANTY, to the extent permitted by law.\n\nWritten by ${authors}.\n`
  );
}

/** Splits text into lines without terminators; the last line may be unterminated. */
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
    if (asksHelp && (busybox ? !tool.plainHelp : tool.readsOwnWords)) yield* context.help();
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
    const subject = error.failed ? `${error.failed.path}: ` : busybox ? '' : 'write error: ';
    yield* sys.attempt(sys.write(2, `${name}: ${subject}${errnoText(error.errno)}\n`));
    return 1;
  }
}

function* flushQuietly(context: Context): Sys<void> {
  yield* sys.attempt(context.flush());
}

export function toolProgram(tool: Tool): Program {
  return (start) => runTool(tool, start, start.argv, false);
}

/** BusyBox: selects the applet by the name it was invoked with, or by its first argument. */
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
      name = (argv[0] ?? '').replace(/^.*\//, '');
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
      // The applet isn't implemented here. If the image has a file with its name, it is a real BusyBox applet.
      // Otherwise, the name is unknown to real BusyBox too.
      const path = argv === start.argv ? undefined : yield* appletPath(name);
      if (path !== undefined) return yield* sys.exec(path, argv, start.env);
      const isReal = argv === start.argv;
      if (isReal) yield* sys.sayNotSimulated(`not simulated: ${name} of busybox\n`);
      else yield* sys.write(2, `${name}: applet not found\n`);
      return isReal ? 125 : 127;
    }
    return yield* runTool(tool, start, argv, true, debianBuild);
  };
}

/** Finds the file that runs an applet by name: a link to BusyBox, or the image's separate `httpd` program. */
function* appletPath(name: string): Sys<string | undefined> {
  for (const folder of ['/bin', '/sbin', '/usr/bin', '/usr/sbin']) {
    const path = `${folder}/${name}`;
    const target = yield* sys.attempt(name === 'httpd' ? sys.readText(path) : sys.readlink(path));
    if (typeof target === 'string' && /busybox(-httpd\n)?$/.test(target)) return path;
  }
  return undefined;
}

function* listApplets(applets: ReadonlyMap<string, Tool>): Sys<number> {
  yield* sys.write(
    1,
    `${BUSYBOX_BANNER}\nBusyBox is copyrighted by many authors between 1998-2015.\nLicensed under GPLv2. See source distribution for detailed\ncopyright notices.\n\nUsage: busybox [function [arguments]...]\n   or: busybox --list[-full]\n   or: busybox --show SCRIPT\n   or: busybox --install [-s] [DIR]\n   or: function [arguments]...\n\n${shortHelp([...applets.keys()].sort(), 'functions')}`,
  );
  return 0;
}
