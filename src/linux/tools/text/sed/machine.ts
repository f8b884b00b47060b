/** Runs a sed script. Models GNU sed 4.9 `execute.c` and BusyBox `sed.c`. */
import { LinearRegExp, wordTable } from '../../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { bytesOf, checkedLength, textOf } from '../../../shell/index.ts';
import { Effort } from '../../effort.ts';
import { SHORT_BYTES } from '../../stream.ts';
import { linesOf, type Context } from '../../tool.ts';
import type { SedInput } from './input.ts';
import { SedFault, type Address, type Command, type Substitution } from './script.ts';
import { replaceIn } from './replacement.ts';

/** Approximate number of characters searched per step of CPU accounting. */
const CHARACTERS_A_STEP = 100;

export interface SedSettings {
  readonly quiet: boolean;
  /** Line terminator: NUL with -z. */
  readonly end: string;
  /** The column at which `l` wraps lines. */
  readonly width: number;
}

type Flow = 'next' | 'restart' | 'quit';

export class SedMachine {
  private readonly commands: readonly Command[];
  private readonly tool: Context;
  private readonly settings: SedSettings;
  private space = '';
  /** Whether the last line read had a terminator; if not, it is printed without one. */
  private ended = true;
  private hold = '';
  private holdEnded = true;
  private line = 0;
  private queue: { readonly text?: string; readonly path?: string; readonly line?: boolean }[] = [];
  private replaced = false;
  private lastRegex: LinearRegExp | undefined;
  private readonly files = new Map<string, number>();
  private readonly linesLeft = new Map<string, string[]>();
  private needsEnd = false;
  status = 0;
  private readonly effort = new Effort(() => this.space.length + this.hold.length);

  constructor(commands: readonly Command[], tool: Context, settings: SedSettings) {
    this.commands = commands;
    this.tool = tool;
    this.settings = settings;
  }

  /**
   * Runs the script on each input line. Returns true if the script told sed to quit, or false at the end of
   * the input.
   */
  *run(input: SedInput): Sys<boolean> {
    this.line = 0;
    const loop = this.tool.newLoop();
    let savedBytes = 0;
    let flow: Flow = 'next';
    for (;;) {
      if (flow !== 'restart' && !(yield* this.readNext(input))) return false;
      flow = yield* this.cycle(input);
      if (flow === 'quit') return true;
      const at = flow === 'next' && input.position;
      if (!at || Math.abs(at.state.totalBytes - savedBytes) < SHORT_BYTES) continue;
      yield* this.turn(`${loop} ${at.file}`, at.state);
      savedBytes = at.state.totalBytes;
    }
  }

  /** Saves everything that cycles change, so that a clone needn't replay the input so far. */
  private *turn(key: string, reader: object): Sys<void> {
    const { space, ended, hold, holdEnded, line, queue, needsEnd, status, linesLeft } = this;
    const own = { space, ended, hold, holdEnded, line, queue, needsEnd, status, linesLeft };
    const regexes = this.commands.flatMap(({ from, to, substitution }) =>
      [from, to, substitution].map((part) => (part && 'regex' in part ? part.regex : undefined)),
    );
    const last = { regex: regexes.indexOf(this.lastRegex) };
    const ranges = this.commands.map(({ active, until }) => ({ active, until }));
    yield* this.tool.turn(key, [own, last, reader, this.effort.progress, ...ranges]);
    Object.assign(this, own);
    this.lastRegex = regexes[last.regex];
    for (const [i, command] of this.commands.entries()) Object.assign(command, ranges[i]);
  }

  /** Resets the output state for a new output file, so that no pending line terminator is written to it. */
  beginOutput(): void {
    this.needsEnd = false;
  }

  *finish(): Sys<void> {
    for (const fd of this.files.values()) yield* sys.close(fd);
  }

  private *put(text: string): Sys<void> {
    const before = this.needsEnd ? this.settings.end : '';
    this.needsEnd = false;
    if (text !== '') yield* this.tool.print(before + text);
  }

  /** Prints the pattern space, without a terminator if the last line had none. */
  private *putSpace(text = this.space): Sys<void> {
    yield* this.put(this.ended ? text + this.settings.end : text);
    this.needsEnd = !this.ended;
  }

  private *readNext(input: SedInput): Sys<boolean> {
    const line = yield* input.read();
    if (!line) return false;
    this.space = line.text;
    this.ended = line.ended;
    this.line++;
    return true;
  }

  private *matches(address: Address, input: SedInput): Sys<boolean> {
    switch (address.kind) {
      case 'line':
        return this.line === address.line;
      case 'last':
        return yield* input.isOver();
      case 'step':
        return address.step === 0
          ? this.line === address.first
          : this.line >= address.first && (this.line - address.first) % address.step === 0;
      case 'regex':
        return this.regexOf(address.regex).test(this.space);
      default:
        return false;
    }
  }

  private regexOf(own: LinearRegExp | undefined): LinearRegExp {
    const regex = own ?? this.lastRegex;
    if (!regex)
      throw new SedFault(
        this.tool.busybox ? 'no previous regexp' : 'no previous regular expression',
        0,
      );
    this.lastRegex = regex;
    regex.lastIndex = 0;
    return regex;
  }

  private *selected(c: Command, input: SedInput): Sys<boolean> {
    if (!c.from) return !c.negate;
    const fits = c.to
      ? yield* this.inRange(c, c.from, c.to, input)
      : yield* this.matches(c.from, input);
    return fits !== c.negate;
  }

  private *inRange(c: Command, from: Address, to: Address, input: SedInput): Sys<boolean> {
    if (c.active) {
      if (c.until !== undefined) {
        if (this.line >= c.until) c.active = false;
        return this.line <= c.until;
      }
      if (yield* this.matches(to, input)) c.active = false;
      return true;
    }
    const isZero = from.kind === 'line' && from.line === 0 && !this.tool.busybox;
    const zero = isZero && this.line === 1;
    if (!zero && !(yield* this.matches(from, input))) return false;
    if (zero && (yield* this.matches(to, input))) return true;
    delete c.until;
    if (to.kind === 'line') c.until = to.line;
    if (to.kind === 'plus') c.until = this.line + to.count;
    if (to.kind === 'multiple') c.until = Math.ceil(this.line / to.count) * to.count;
    c.active = c.until === undefined || c.until > this.line;
    return true;
  }

  private *endCycle(print: boolean): Sys<void> {
    if (print && !this.settings.quiet) yield* this.putSpace();
    const { queue } = this;
    this.queue = [];
    for (const { text, path, line } of queue)
      yield* this.put(text ?? (yield* this.fileText(path!, line ?? false)));
  }

  private *fileText(path: string, line: boolean): Sys<string> {
    let left = line ? this.linesLeft.get(path) : undefined;
    if (!left) {
      const text = yield* sys.attempt(sys.readText(textOf(path)));
      if (text instanceof SysError) return '';
      if (!line) return text;
      this.linesLeft.set(path, (left = linesOf(text)));
    }
    const next = left.shift();
    return next === undefined ? '' : `${next}\n`;
  }

  private *cycle(input: SedInput): Sys<Flow> {
    this.replaced = false;
    for (let i = 0; i < this.commands.length; i++) {
      if (this.effort.step()) yield* this.effort.pay();
      const c = this.commands[i]!;
      if (!(yield* this.selected(c, input))) {
        if (c.name !== '{') continue;
        if (c.end === undefined) throw new SedFault('unterminated {');
        i = c.end;
        continue;
      }
      if ('btT'.includes(c.name)) {
        const jumps = c.name === 'b' || (c.name === 't') === this.replaced;
        if (c.name !== 'b') this.replaced = false;
        if (!jumps) continue;
        i = this.commands.findIndex((x) => x.name === ':' && x.text === c.text);
        if (c.text === '') break;
      } else {
        const flow = yield* this.execute(c, input);
        if (flow) return flow;
      }
    }
    yield* this.endCycle(true);
    return 'next';
  }

  /** Runs the commands that end or restart the cycle or read input; `simple` handles the rest. */
  private *execute(c: Command, input: SedInput): Sys<Flow | undefined> {
    switch (c.name) {
      case 'd':
        yield* this.endCycle(false);
        return 'next';
      case 'D': {
        const cut = this.space.indexOf('\n');
        yield* this.endCycle(false);
        if (cut < 0) return 'next';
        this.space = this.space.slice(cut + 1);
        return 'restart';
      }
      case 'n':
      case 'N': {
        const before = this.space;
        if (yield* input.isOver()) {
          yield* this.endCycle(true);
          return 'quit';
        }
        if (c.name === 'n') yield* this.endCycle(true);
        yield* this.readNext(input);
        if (c.name === 'N') this.space = `${before}\n${this.space}`;
        return undefined;
      }
      case 'q':
      case 'Q':
        yield* this.endCycle(c.name === 'q');
        this.status = Number(c.text);
        return 'quit';
      case 'c':
        if (!c.to || c.negate || !c.active) yield* this.put(c.text);
        yield* this.endCycle(false);
        return 'next';
      case 's':
        yield* this.substitute(c.substitution!);
        return undefined;
      default:
        yield* this.simple(c, input);
        return undefined;
    }
  }

  private *simple(c: Command, input: SedInput): Sys<void> {
    const { end } = this.settings;
    switch (c.name) {
      case 'p':
        return yield* this.putSpace();
      case 'P':
        return yield* this.put(this.space.split('\n', 1)[0]! + end);
      case 'h':
        this.hold = this.space;
        this.holdEnded = this.ended;
        return;
      case 'H':
        checkedLength(this.hold.length + this.space.length);
        this.hold += `\n${this.space}`;
        this.holdEnded = this.ended;
        return;
      case 'g':
        this.space = this.hold;
        this.ended = this.holdEnded;
        return;
      case 'G':
        checkedLength(this.space.length + this.hold.length);
        this.space += `\n${this.hold}`;
        this.ended = this.holdEnded;
        return;
      case 'x':
        [this.space, this.hold] = [this.hold, this.space];
        [this.ended, this.holdEnded] = [this.holdEnded, this.ended];
        return;
      case 'z':
        this.space = '';
        return;
      case 'y':
        this.space = [...this.space].map((ch) => c.table!.get(ch) ?? ch).join('');
        return;
      case 'a':
        this.queue.push({ text: c.text });
        return;
      case 'r':
      case 'R':
        this.queue.push({ path: c.text, line: c.name === 'R' });
        return;
      case 'i':
        return yield* this.put(c.text);
      case '=':
        return yield* this.put(`${this.line}\n`);
      case 'F':
        return yield* this.put(`${input.name}\n`);
      case 'l':
        // BusyBox accepts the `l` command but ignores it.
        if (this.tool.busybox) return;
        return yield* this.put(`${visible(this.space, Number(c.text || this.settings.width))}\n`);
      case 'w':
      case 'W':
        return yield* this.write(
          c.text,
          c.name === 'w' ? this.space : this.space.split('\n', 1)[0]!,
        );
      case 'e':
        return yield* this.tool.notSimulated('e');
      default:
    }
  }

  /** Opens the output files of sed's `w` commands, which are created before the first input line is read. */
  *openFiles(): Sys<void> {
    for (const c of this.commands) {
      const path = 'wW'.includes(c.name) ? c.text : (c.substitution?.file ?? '');
      if (path === '' || path === '/dev/stdout' || path === '/dev/stderr') continue;
      if (!this.files.has(path))
        this.files.set(
          path,
          yield* sys.open(textOf(path), {
            write: true,
            create: true,
            truncate: true,
          }),
        );
    }
  }

  private *write(path: string, text: string): Sys<void> {
    if (path === '/dev/stdout') return yield* this.put(`${text}\n`);
    const fd = path === '/dev/stderr' ? 2 : this.files.get(path)!;
    yield* sys.write(fd, bytesOf(`${text}\n`));
  }

  private *substitute(how: Substitution): Sys<void> {
    if (this.effort.step(this.space.length / CHARACTERS_A_STEP)) yield* this.effort.pay();
    const result = replaceIn(this.space, this.regexOf(how.regex), how, this.tool.busybox);
    if (result === undefined) return;
    checkedLength(result.length);
    this.space = result;
    this.replaced = true;
    if (how.print) yield* this.putSpace();
    if (how.file !== '') yield* this.write(how.file, this.space);
  }
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
});

/** `l`: shows nonprinting characters as escapes, and wraps lines with a backslash. */
function visible(text: string, width: number): string {
  let out = '';
  let column = 0;
  for (const byte of bytesOf(text)) {
    const ch = String.fromCharCode(byte);
    const octal = `\\${byte.toString(8).padStart(3, '0')}`;
    const shown = ESCAPES[ch] ?? (byte < 32 || byte > 126 ? octal : ch);
    if (width > 1 && column + shown.length > width - 1) {
      out += '\\\n';
      column = 0;
    }
    out += shown;
    column += shown.length;
  }
  return `${out}$`;
}
