/**
 * The shell lexer: reads words and operators. Models bash's `parse.y: read_token` and the ash family's
 * `parser.c: xxreadtoken`: quoting is kept in the word's parts, here-document bodies are read at the next
 * newline, and aliases are spliced into the text. The text is whatever has been typed so far; if it ends
 * inside a construct, an "unfinished" error is thrown.
 */
import { Nesting } from '../../../lib/base/index.ts';
import type { Assign, Dialect, ListNode, Redirect, Word } from './ast.ts';
import { IN_HERE_DOCUMENT, SyntaxFault, unexpectedToken } from './faults.ts';
import { readWord, type ReadWord, type WordMode } from './word-reader.ts';

export interface Token {
  readonly type: 'word' | 'op' | 'redirect' | 'newline' | 'eof';
  /** The operator or word as written. */
  readonly text: string;
  readonly word?: Word;
  readonly assign?: Assign;
  /**
   * The descriptor before a redirection operator: `fd` holds the 2 in `2>`, and `fdName` the name in `{name}>`.
   */
  readonly fd?: number;
  readonly fdName?: string;
  readonly start: number;
  readonly end: number;
  readonly line: number;
}

/** A here-document whose body has not been read yet. `fill` receives the body. */
interface Pending {
  readonly delimiter: string;
  readonly quoted: boolean;
  readonly stripTabs: boolean;
  readonly redirect: { body?: Word };
  readonly line: number;
}

const OPERATORS: Readonly<Record<Dialect, readonly string[]>> = {
  bash: ['&>>', ';;&', '&&', '||', ';;', ';&', '|&', '&>', '&', '|', ';', '(', ')'],
  ash: ['&&', '||', ';;', '&>', '&', '|', ';', '(', ')'],
  dash: ['&&', '||', ';;', '&', '|', ';', '(', ')'],
};
const REDIRECTS = ['<<<', '<<-', '<<', '>>', '<&', '>&', '<>', '>|', '<', '>'];

/** Parses the contents of `$( )`. Supplied by the parser, which imports this file. */
export type ParseNested = (lexer: Lexer, close: ')' | undefined) => ListNode;

/** Maximum nesting of commands and expansions. Real parsers go deeper, and eventually crash. */
const DEPTH_MAX = 200;

export class Lexer {
  readonly dialect: Dialect;
  /** The alias table, which may change between commands. */
  public aliases: ReadonlyMap<string, string>;
  readonly parseNested: ParseNested;
  /** True if no more input can come, so EOF ends here-documents. */
  readonly final: boolean;
  pos: number;
  src: string;
  /**
   * Whether an extended glob such as `@(a|b)` is read as one word: true in `[[ ]]` and with `shopt -s
   * extglob`.
   */
  extGlob = false;
  /** bash's warnings about here-documents delimited by EOF. */
  readonly warnings: { line: number; text: string }[] = [];
  /** If this lexer reads the contents of a command substitution, the line number of its opening `$(`. */
  openLine: number | undefined;
  readonly nesting: Nesting;
  private readonly pending: Pending[] = [];
  private peeked: Token | undefined;
  /** True once bash has supplied the missing newline for the last line. */
  private endedLast = false;
  private lineCache: { pos: number; line: number };
  /**
   * The aliases being expanded. Their text is spliced into `src`, and `remaining` is the number of characters
   * that follow it, which tells the lexer where each expansion ends.
   */
  private expanding: { name: string; remaining: number }[] = [];
  /**
   * The number of characters of `src` that follow an expanded alias ending in a space. After such an alias,
   * the next word is checked for an alias too.
   */
  private blankTail: number | undefined;

  constructor(
    src: string,
    dialect: Dialect,
    pos: number,
    line: number,
    aliases: ReadonlyMap<string, string>,
    parseNested: ParseNested,
    final: boolean,
    /** The nesting depth counter, shared with the lexers that read text nested in this lexer's text. */
    nesting?: Nesting,
  ) {
    this.dialect = dialect;
    this.aliases = aliases;
    this.parseNested = parseNested;
    this.final = final;
    this.src = src;
    this.pos = pos;
    this.lineCache = { pos, line };
    this.nesting = nesting ?? new Nesting(DEPTH_MAX, () => this.tooDeep());
  }

  private tooDeep(): SyntaxFault {
    const found = { type: 'op', text: '(' } as const;
    const line = this.lineAt(this.pos);
    return unexpectedToken(this.dialect, found, undefined, line, this.lineText(this.pos));
  }

  /**
   * Creates a lexer for the same shell dialect, to read text from inside quotes, backquotes or a
   * here-document.
   */
  over(text: string, line: number, aliases: ReadonlyMap<string, string> = new Map()): Lexer {
    return new Lexer(text, this.dialect, 0, line, aliases, this.parseNested, true, this.nesting);
  }

  /** Creates a lexer for the same text starting at `at`, without aliases. */
  from(at: number): Lexer {
    const line = this.lineAt(at);
    return new Lexer(
      this.src,
      this.dialect,
      at,
      line,
      new Map(),
      this.parseNested,
      this.final,
      this.nesting,
    );
  }

  readWord(at: number, mode: WordMode): ReadWord {
    return readWord(this, at, mode);
  }

  /** Reads a range of the text as a separate word. */
  subWord(start: number, end: number, mode: WordMode): Word {
    return this.over(this.src.slice(start, end), this.lineAt(start)).readWord(0, mode).word;
  }

  lineAt(pos: number): number {
    if (pos < this.lineCache.pos) {
      let line = this.lineCache.line;
      for (let i = pos; i < this.lineCache.pos; i++) if (this.src[i] === '\n') line--;
      return line;
    }
    let { line } = this.lineCache;
    for (let i = this.lineCache.pos; i < pos; i++) if (this.src[i] === '\n') line++;
    this.lineCache = { pos, line };
    return line;
  }

  /**
   * Returns the source line that contains `pos`. bash quotes it on the second line of a syntax error message.
   */
  lineText(pos: number): string {
    const start = this.src.lastIndexOf('\n', pos - 1) + 1;
    const end = this.src.indexOf('\n', pos);
    return this.src.slice(start, end < 0 ? this.src.length : end);
  }

  peek(): Token {
    this.peeked ??= this.readToken();
    return this.peeked;
  }

  next(): Token {
    const token = this.peek();
    this.peeked = undefined;
    this.pos = token.end;
    if (token.type === 'newline') this.readHereDocs();
    return token;
  }

  /** Discards the lookahead token and continues from `pos`. */
  rewind(pos: number): void {
    this.peeked = undefined;
    this.pos = pos;
  }

  /** If the peeked word is an alias, replaces it with the alias's text. An alias is not expanded inside itself. */
  expandAlias(token: Token): boolean {
    const value = this.aliases.get(token.text);
    if (value === undefined) return false;
    this.expanding = this.expanding.filter((e) => this.src.length - token.start > e.remaining);
    if (this.expanding.some((e) => e.name === token.text)) return false;
    this.src = this.src.slice(0, token.start) + value + this.src.slice(token.end);
    this.expanding.push({
      name: token.text,
      remaining: this.src.length - token.start - value.length,
    });
    const { remaining } = this.expanding.at(-1)!;
    this.blankTail = /[ \t]$/.test(value) ? remaining : this.blankTail;
    this.rewind(token.start);
    return true;
  }

  /**
   * True for the word directly after an alias that ended in a space. Returns true only once for each such
   * alias.
   */
  followsBlankAlias(token: Token): boolean {
    if (this.blankTail === undefined || this.src.length - token.start > this.blankTail)
      return false;
    this.blankTail = undefined;
    return true;
  }

  addHereDoc(pending: Pending): void {
    this.pending.push(pending);
  }

  get hasPending(): boolean {
    return this.pending.length > 0;
  }

  /** Skips whitespace, line continuations and a comment. */
  private skipBlanks(): void {
    for (;;) {
      const ch = this.src[this.pos];
      if (ch === ' ' || ch === '\t') this.pos++;
      else if (ch === '\\' && this.src[this.pos + 1] === '\n') {
        this.pos += 2;
        // The line after the backslash has not been typed yet.
        if (this.pos >= this.src.length && !this.final) {
          throw new SyntaxFault(this.lineAt(this.pos), [], { kind: 'structure' });
        }
      } else if (ch === '#') {
        const end = this.src.indexOf('\n', this.pos);
        this.pos = end < 0 ? this.src.length : end;
      } else return;
    }
  }

  private readToken(): Token {
    this.skipBlanks();
    const start = this.pos;
    const line = this.lineAt(start);
    if (start >= this.src.length) return this.endToken(start, line);
    if (this.src[start] === '\n')
      return { type: 'newline', text: '\n', start, end: start + 1, line };
    const operator = this.operatorAt(start);
    if (operator) return { ...operator, start, end: start + operator.text.length, line };
    const prefixed = this.redirectPrefix(start, line);
    if (prefixed) return prefixed;
    const { word, end, assign } = readWord(this, start, 'command');
    const token = { type: 'word', text: word.text, word, start, end, line } as const;
    return assign ? { ...token, assign } : token;
  }

  /** bash treats a last line without a newline as if it had one. */
  private endToken(start: number, line: number): Token {
    const isOpen = this.dialect === 'bash' && this.final && /[^\n]$/.test(this.src);
    if (!isOpen) return { type: 'eof', text: '', start, end: start, line };
    if (this.endedLast) return { type: 'eof', text: '', start, end: start, line: line + 1 };
    this.endedLast = true;
    return { type: 'newline', text: '\n', start, end: start, line };
  }

  private operatorAt(at: number): { type: 'op' | 'redirect'; text: string } | undefined {
    const { src, dialect } = this;
    const ch = src[at]!;
    if (ch === '<' || ch === '>') {
      if (src[at + 1] === '(' && dialect !== 'dash') return undefined;
      for (const text of REDIRECTS) {
        if (text === '<<<' && dialect !== 'bash') continue;
        if (src.startsWith(text, at)) return { type: 'redirect', text };
      }
    }
    for (const text of OPERATORS[dialect]) {
      if (!src.startsWith(text, at)) continue;
      return { type: text.startsWith('&>') ? 'redirect' : 'op', text };
    }
    return undefined;
  }

  /** `2>`, `{name}>`: digits or a braced name directly before a redirection. */
  private redirectPrefix(start: number, line: number): Token | undefined {
    const match = /^(?:(\d+)|\{([A-Za-z_]\w*(?:\[\w+\])?)\})(?=[<>])/.exec(
      this.src.slice(start, start + 40),
    );
    // dash supports only single-digit descriptors.
    if (this.dialect === 'dash' && (match?.[1] ?? '').length > 1) return undefined;
    if (!match || (match[2] !== undefined && this.dialect !== 'bash')) return undefined;
    const operator = this.operatorAt(start + match[0].length);
    if (!operator) return undefined;
    const end = start + match[0].length + operator.text.length;
    const common = { type: 'redirect', text: operator.text, start, end, line } as const;
    if (match[1] === undefined) return { ...common, fdName: match[2]! };
    return { ...common, fd: Number(match[1]) };
  }

  readHereDocs(): void {
    for (const pending of this.pending.splice(0)) this.readHereDoc(pending);
  }

  private readHereDoc(pending: Pending): void {
    let body = '';
    const bodyStart = this.pos;
    for (;;) {
      if (this.pos >= this.src.length) {
        if (!this.final) {
          throw new SyntaxFault(pending.line, ['here-document'], IN_HERE_DOCUMENT);
        }
        const from = this.lineAt(Math.max(0, this.pos - 1));
        this.warnings.push({
          line: from,
          text: `here-document at line ${pending.line} delimited by end-of-file (wanted \`${pending.delimiter}')`,
        });
        break;
      }
      let end = this.src.indexOf('\n', this.pos);
      if (end < 0) end = this.src.length;
      let text = this.src.slice(this.pos, end);
      if (pending.stripTabs) text = text.replace(/^\t+/, '');
      this.pos = Math.min(end + 1, this.src.length);
      if (text === pending.delimiter) break;
      body += end < this.src.length ? `${text}\n` : text;
    }
    if (pending.quoted) {
      pending.redirect.body = { parts: [{ t: 'quoted', s: body }], text: body };
      return;
    }
    const inner = this.over(body, this.lineAt(bodyStart), this.aliases);
    pending.redirect.body = inner.readWord(0, 'heredoc').word;
  }
}

/** Creates a redirection record. Its here-document body, if any, is filled in later. */
export function hereDocRedirect(
  lexer: Lexer,
  token: Token,
  target: Word,
  base: Omit<Redirect, 'body'>,
): Redirect {
  const redirect: { -readonly [K in keyof Redirect]: Redirect[K] } = { ...base };
  const quoted = /['"\\]/.test(target.text);
  lexer.addHereDoc({
    delimiter: unquote(target),
    quoted,
    stripTabs: token.text === '<<-',
    redirect,
    line: token.line,
  });
  return redirect;
}

function unquote(word: Word): string {
  let text = '';
  for (const part of word.parts) {
    if (part.t === 'lit' || part.t === 'quoted') text += part.s;
    else if (part.t === 'dq')
      for (const p of part.parts) text += 's' in p ? p.s : 'text' in p ? p.text : '';
    else if (part.t === 'param') text += part.text;
  }
  return text;
}
