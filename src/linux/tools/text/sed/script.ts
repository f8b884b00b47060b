/**
 * The sed script parser. Models GNU sed `compile.c`, whose error messages give the character position where
 * parsing stopped, and BusyBox `sed.c`, which is more lenient.
 */
import type { LinearRegExp } from '../../../../lib/base/index.ts';
import { behindBracket, compileRegex, RegexFault, largest } from '../../../shell/index.ts';

export type Address =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'last' }
  /** A regex address. If `regex` is undefined, the most recently used regex applies. */
  | { readonly kind: 'regex'; readonly regex: LinearRegExp | undefined }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  | { readonly kind: 'plus' | 'multiple'; readonly count: number };

export interface Substitution {
  readonly regex: LinearRegExp | undefined;
  readonly replacement: string;
  readonly all: boolean;
  readonly nth: number;
  readonly print: boolean;
  readonly file: string;
}

export interface Command {
  readonly name: string;
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly negate: boolean;
  /** The command's argument: text to add, a label, a filename or a number. */
  readonly text: string;
  readonly substitution?: Substitution;
  /** For y: the replacement for each character. */
  readonly table?: ReadonlyMap<string, string>;
  /** For `{`: the index of the matching `}`. */
  end?: number;
  /**
   * For a command with an address range: whether the current line is inside the range, and the range's last
   * line if known.
   */
  active?: boolean;
  until?: number;
}

/**
 * A syntax error in the script. `at` is the number of characters parsed, or undefined if the position is
 * meaningless.
 */
export class SedFault extends Error {
  readonly at: number | undefined;

  constructor(text: string, at?: number) {
    super(text);
    this.at = at;
  }
}

export class ScriptReader {
  private readonly src: string;
  private readonly extended: boolean;
  private readonly busybox: boolean;
  private at = 0;
  private readonly commands: Command[] = [];

  constructor(src: string, extended: boolean, busybox: boolean) {
    this.src = src;
    this.extended = extended;
    this.busybox = busybox;
  }

  parse(): readonly Command[] {
    const open: number[] = [];
    for (;;) {
      this.skip(/[\s;]*/y);
      if (this.at >= this.src.length) break;
      const command = this.command();
      if (!command) continue;
      if (command.name === '{') open.push(this.commands.length);
      if (command.name === '}') {
        const start = open.pop();
        if (start !== undefined) this.commands[start]!.end = this.commands.length;
        else if (!this.busybox) throw this.fault("unexpected `}'");
      }
      this.commands.push(command);
    }
    if (open.length > 0 && !this.busybox) throw new SedFault("unmatched `{'", 0);
    this.checkLabels();
    return this.commands;
  }

  private checkLabels(): void {
    const labels = new Set(this.commands.filter((c) => c.name === ':').map((c) => c.text));
    for (const { name, text } of this.commands)
      if ('btT'.includes(name) && text !== '' && !labels.has(text)) {
        const quote = this.busybox ? "'" : '`';
        throw new SedFault(`can't find label for jump to ${quote}${text}'`);
      }
  }

  private fault(gnu: string, busybox = gnu): SedFault {
    return new SedFault(this.busybox ? busybox : gnu, this.at);
  }

  private skip(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.src)?.[0] ?? '';
    this.at += found.length;
    return found;
  }

  /** The next non-whitespace character; undefined at the end. */
  private nonBlank(): string | undefined {
    this.skip(/[ \t]*/y);
    return this.src[this.at++] ?? void this.at--;
  }

  private address(): Address | undefined {
    const number = this.skip(/\d+/y);
    if (number !== '') {
      const step = this.busybox ? '' : this.skip(/[ \t]*~[ \t]*\d*/y);
      if (step === '') return { kind: 'line', line: Number(number) };
      return { kind: 'step', first: Number(number), step: Number(step.replace(/\D/g, '')) };
    }
    if (this.skip(/\$/y) !== '') return { kind: 'last' };
    const open = this.skip(/\/|\\[^]/y);
    if (open === '') return undefined;
    const mark = open.at(-1)!;
    const text = this.delimited(mark, true);
    if (text === undefined) throw this.fault('unterminated address regex', `unmatched '${mark}'`);
    const flags = this.busybox ? '' : this.skip(/(?:[ \t]*[IM])*/y);
    return { kind: 'regex', regex: text === '' ? undefined : this.regex(text, flags) };
  }

  private secondAddress(): Address {
    this.skip(/[ \t]*/y);
    const counted = this.skip(this.busybox ? /\+\d+/y : /[+~]\d*/y);
    const kind = counted.startsWith('+') ? 'plus' : 'multiple';
    if (counted !== '') return { kind, count: Number(counted.slice(1)) };
    const to = this.address();
    if (to) return to;
    // GNU sed consumes the invalid character before reporting the error, which affects the reported position.
    if (!this.busybox) this.nonBlank();
    throw this.fault("unexpected `,'", 'no address after comma');
  }

  private regex(text: string, flags: string): LinearRegExp {
    const dialect = `${this.busybox ? 'busybox' : 'sed'}${this.extended ? ' -E' : ''}` as const;
    const letters = `g${/i/i.test(flags) ? 'i' : ''}${/m/i.test(flags) ? 'm' : ''}`;
    try {
      return compileRegex(text, dialect, letters);
    } catch (error) {
      if (!(error instanceof RegexFault)) throw error;
      if (error.code === 'CLASS') throw new SedFault(error.message);
      throw this.fault(error.message, `bad regex '${text}': ${error.textOn(true)}`);
    }
  }

  /** Reads text up to a delimiter, ignoring delimiters that are escaped or in brackets. */
  private delimited(mark: string, isRegex: boolean): string | undefined {
    let text = '';
    while (this.at < this.src.length) {
      const ch = this.src[this.at]!;
      if (isRegex && ch === '[') {
        const brackets = this.brackets();
        // An unclosed `[` consumes the rest of the script, including the regex's closing delimiter.
        if (brackets === '') {
          this.at = this.src.length;
          return undefined;
        }
        text += brackets;
        continue;
      }
      this.at++;
      if (ch === mark) return text;
      if (ch === '\n' && isRegex) return void this.at--;
      if (ch !== '\\') {
        text += ch;
        continue;
      }
      const next = this.src[this.at++];
      if (next === undefined) return void this.at--;
      if (next !== mark) text += `\\${next}`;
      // An escaped delimiter (`\|` in `s|a\|b|c|`) loses its backslash. The backslash stays if the delimiter is
      // `&`, or if it is punctuation in a BusyBox regex, so that the character is read as a literal.
      else
        text += (this.busybox && isRegex && /\W/.test(mark)) || next === '&' ? `\\${mark}` : mark;
    }
    return undefined;
  }

  /**
   * Reads a bracket expression (`[...]`). BusyBox ignores nested classes here, so it ends `[[:alpha:]]` at the
   * first `]`.
   */
  private brackets(): string {
    if (this.busybox) return this.skip(/\[\^?\]?[^\]]*\]/y);
    const end = behindBracket(this.src, this.at);
    if (end === undefined) return '';
    const text = this.src.slice(this.at, end);
    this.at = end;
    return text;
  }

  private command(): Command | undefined {
    let from = this.address();
    let to: Address | undefined;
    if (from && this.skip(this.busybox ? /,/y : /[ \t]*,/y) !== '') to = this.secondAddress();
    // BusyBox treats line 0 as no address.
    else if (this.busybox && from?.kind === 'line' && from.line === 0) from = undefined;
    let name = this.nonBlank();
    if (!this.busybox && from?.kind === 'line' && from.line === 0 && to?.kind !== 'regex')
      throw this.fault('invalid usage of line address 0');
    const negate = name === '!';
    if (negate) {
      name = this.nonBlank();
      if (name === '!' && !this.busybox) throw this.fault("multiple `!'s");
    }
    if (name === undefined) throw this.fault('missing command');
    if (name === '#' && !(this.busybox && from)) {
      if (from) throw this.fault("comments don't accept any addresses");
      this.skip(/[^\n]*/y);
      return undefined;
    }
    this.checkAddresses(name, from, to);
    return { name, from, to, negate, ...this.rest(name) };
  }

  private checkAddresses(name: string, from: Address | undefined, to: Address | undefined): void {
    if (this.busybox) {
      if (to && 'air'.includes(name))
        throw this.fault('', `command '${name}' uses only one address`);
      return;
    }
    if (!from && (name === '+' || name === '~') && this.at++)
      throw this.fault('invalid usage of +N or ~N as first address');
    if (from && name === ':') throw this.fault(": doesn't want any addresses");
    if (to && 'qQ'.includes(name)) throw this.fault('command only uses one address');
  }

  /** Parses the arguments after the command letter. */
  private rest(name: string): Pick<Command, 'text' | 'substitution' | 'table'> {
    if (name === 's') return { text: '', substitution: this.substitution() };
    if (name === 'y') return { text: '', table: this.transliteration() };
    if ('aic'.includes(name)) return { text: this.addedText() };
    if (name === ':' || 'btT'.includes(name)) return { text: this.label(name) };
    if ('rw'.includes(name) || (!this.busybox && 'RW'.includes(name))) {
      const text = this.skip(/[^\n]*/y).trim();
      if (text === '') throw this.fault('missing filename in r/R/w/W commands', 'empty filename');
      return { text };
    }
    if (!this.busybox && name === 'e') return { text: this.skip(/[^\n]*/y).trim() };
    const plain = this.busybox ? 'dDgGhHlnNpPqx={}' : 'dDgGhHlnNpPqx={}QLFzv';
    if (!plain.includes(name))
      throw this.fault(`unknown command: \`${name}'`, `unsupported command ${name}`);
    if (this.busybox || name === '{') return { text: '' };
    const text = 'qQlLv'.includes(name) ? this.skip(/[ \t]*[\d.]*/y).trim() : '';
    this.endOfCommand();
    return { text };
  }

  private endOfCommand(): void {
    const next = this.nonBlank();
    if (next === '}' || next === '#') this.at--;
    else if (next !== undefined && next !== '\n' && next !== ';')
      throw this.fault('extra characters after command');
  }

  private label(name: string): string {
    const label = this.skip(
      this.busybox ? /\s*[^\s;]*/y : name === ':' ? /\s*[^\s;]*/y : /[ \t]*[^\s;}]*/y,
    );
    if (name === ':' && label.trim() === '' && !this.busybox) throw this.fault('":" lacks a label');
    return label.trim();
  }

  /** Text of a, i and c: on the same line, or on the following lines after a backslash. */
  private addedText(): string {
    const lead = this.skip(/[ \t]*(?:\\[ \t]*\n)?/y);
    if (this.at >= this.src.length) {
      if (this.busybox) return '\n';
      if (lead.includes('\\')) return '';
      throw this.fault("expected \\ after `a', `c' or `i'");
    }
    // In the text of an `a`, `i` or `c` command, a leading backslash preserves the whitespace after it.
    if (!lead.includes('\\')) this.skip(/\\/y);
    const text = this.skip(/(?:\\[^]|[^\\\n])*/y);
    this.skip(/\\?\n?/y);
    return `${text.replace(/\\([^])/g, (_, ch: string) => (ch === 't' ? '\t' : ch))}\n`;
  }

  private transliteration(): ReadonlyMap<string, string> {
    const mark = this.src[this.at++];
    const parts = [mark && this.delimited(mark, false), mark && this.delimited(mark, false)];
    const [given, wanted] = parts.map((part) => {
      if (part === undefined)
        throw this.fault("unterminated `y' command", `unmatched '${mark ?? ''}'`);
      return [...part.replace(/\\([nt\\])/g, (_, c: string) => ({ n: '\n', t: '\t' })[c] ?? c)];
    });
    if (given!.length !== wanted!.length && !this.busybox)
      throw this.fault("strings for `y' command are different lengths");
    if (!this.busybox) this.endOfCommand();
    return new Map(given!.flatMap((ch, i) => (wanted![i] === undefined ? [] : [[ch, wanted![i]]])));
  }

  private substitution(): Substitution {
    const mark = this.src[this.at++];
    if (mark === undefined) {
      this.at--;
      throw this.fault("unterminated `s' command", 'bad format in substitution expression');
    }
    const pattern = this.delimited(mark, true);
    const replacement = pattern === undefined ? undefined : this.delimited(mark, false);
    if (pattern === undefined || replacement === undefined)
      throw this.fault("unterminated `s' command", `unmatched '${mark}'`);
    const { letters, nth, file } = this.options();
    const regex = pattern === '' ? undefined : this.regex(pattern, letters);
    const highest = largest([...replacement.matchAll(/\\([^])/g)].map((m) => Number(m[1]) || 0));
    if (regex && !this.busybox && highest > regex.groupCount)
      throw this.fault(`invalid reference \\${highest} on \`s' command's RHS`);
    const all = letters.includes('g');
    return {
      regex,
      replacement,
      all,
      nth: all && this.busybox ? 1 : nth,
      print: letters.includes('p'),
      file,
    };
  }

  private options(): { letters: string; nth: number; file: string } {
    let letters = '';
    let nth = 0;
    for (;;) {
      const ch = this.nonBlank();
      if (ch === undefined || ch === '\n' || ch === ';') break;
      if (ch === '}' || ch === '#') {
        this.at--;
        break;
      }
      if (ch === 'w') return { letters, nth: nth || 1, file: this.skip(/[^\n]*/y).trim() };
      if (/\d/.test(ch)) {
        if (nth > 0 && !this.busybox) throw this.fault("multiple number options to `s' command");
        nth = Number(ch + this.skip(/\d*/y));
        if (nth === 0 && !this.busybox)
          throw this.fault("number option to `s' command may not be zero");
      } else if (!(this.busybox ? 'gpiI' : 'gpiImMe').includes(ch))
        throw this.fault("unknown option to `s'", 'bad option in substitution expression');
      else if ('gp'.includes(ch) && letters.includes(ch) && !this.busybox)
        throw this.fault(`multiple \`${ch}' options to \`s' command`);
      else letters += ch;
    }
    return { letters, nth: nth || 1, file: '' };
  }
}
