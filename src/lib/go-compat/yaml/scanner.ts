/**
 * The YAML tokenizer (libyaml's scanner, as in go-yaml v3). A key is recognized only at its colon, so tokens
 * are queued until it is certain that no token has to be inserted before them.
 */
import { Cursor, END, YamlError, isBlankOrEnd, isBreak, type Mark } from './cursor.ts';
import { scanBlock, scanPlain, scanQuoted } from './scalars.ts';

export type TokenType =
  | 'stream-start'
  | 'stream-end'
  | 'version'
  | 'tag-directive'
  | 'document-start'
  | 'document-end'
  | 'block-sequence'
  | 'block-mapping'
  | 'block-end'
  | '['
  | ']'
  | '{'
  | '}'
  | ','
  | '-'
  | 'key'
  | 'value'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar';

export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal' | 'folded';

export interface Token {
  readonly type: TokenType;
  readonly start: Mark;
  readonly end: Mark;
  /** A scalar's text, an anchor's name, a tag's handle, or a version number. */
  readonly value: string;
  /** For a YAML tag, the part after its prefix (handle), such as `str` in `!!str`. */
  readonly suffix: string;
  readonly style: ScalarStyle;
}

interface SimpleKey {
  isPossible: boolean;
  readonly isRequired: boolean;
  /** Index of the key's first token. */
  readonly token: number;
  readonly mark: Mark;
}

/** Maximum nesting depth. go-yaml's limit is 10,000, which would overflow the JavaScript stack. */
export const YAML_DEPTH_MAX = 250;
export const YAML_TOO_DEEP = 'exceeded max depth of 10000';
const KEY_LENGTH_MAX = 1024;
const NOTHING: Partial<Token> = {};
const NO_MARK: Mark = { index: 0, line: 0, column: 0 };
const NO_KEY: SimpleKey = { isPossible: false, isRequired: false, token: 0, mark: NO_MARK };
const COLLECTIONS = '[]{}';

export class Scanner {
  /** The major version of go-yaml. */
  private readonly version: 2 | 3 | 4;
  private readonly cursor: Cursor;
  private readonly tokens: Token[] = [];
  private taken = 0;
  /** True once the first queued token is final: no later colon can make it the start of a mapping key. */
  private isCertain = false;
  private indent = -1;
  private readonly indents: number[] = [];
  /** Candidate simple keys: one for the block context and one for each open flow collection. */
  private readonly keys: SimpleKey[] = [NO_KEY];
  private mayBeKey = true;

  constructor(text: string, version: 2 | 3 | 4) {
    this.version = version;
    this.cursor = new Cursor(text);
    this.add('stream-start', NO_MARK);
  }

  peek(): Token {
    if (!this.isCertain) while (this.needsMore()) this.fetch();
    this.isCertain = true;
    return this.tokens[0]!;
  }

  next(): Token {
    const token = this.peek();
    this.tokens.shift();
    this.isCertain = false;
    this.taken++;
    return token;
  }

  private needsMore(): boolean {
    // Since v3, go-yaml scans three tokens ahead to attach comments.
    if (this.tokens.length < (this.version === 2 ? 1 : 3)) return true;
    // A key that opens a bracket is never settled if the bracket isn't closed.
    if (this.version === 4 && this.tokens.at(-1)?.type === 'stream-end') return false;
    const key = this.keys.find(({ isPossible, token }) => isPossible && token === this.taken);
    return key !== undefined && ((this.version === 4 && key.isRequired) || this.isValid(key));
  }

  private get isFlow(): boolean {
    return this.keys.length > 1;
  }

  private add(type: TokenType, start: Mark, more: Partial<Token> = NOTHING, at?: number): void {
    const { end = this.cursor.mark(), value = '', suffix = '', style = 'plain' } = more;
    const token: Token = { type, start, end, value, suffix, style };
    if (at === undefined) this.tokens.push(token);
    else this.tokens.splice(at, 0, token);
  }

  private fetch(): void {
    const { cursor } = this;
    const before = cursor.mark();
    this.toNextToken();
    this.unroll(cursor.column, before);
    const ch = cursor.char();
    const isAlone = isBlankOrEnd(cursor.char(1));
    if (ch === END) return this.fetchEnd();
    if (cursor.column === 0 && ch === '%') return this.fetchDirective();
    if (cursor.isAtDocumentMark()) return this.fetchDocumentMark();
    if (COLLECTIONS.includes(ch)) return this.fetchCollection(ch as '[' | ']' | '{' | '}');
    if (ch === ',') return this.fetchEntry(',', true);
    if (ch === '-' && isAlone) return this.fetchBlockEntry();
    if (ch === '?' && (this.isFlow || isAlone)) return this.fetchKey();
    if (ch === ':' && (this.isFlow || isAlone)) return this.fetchValue();
    if (ch === '*') return this.fetchName('alias');
    if (ch === '&') return this.fetchName('anchor');
    if (ch === '!') return this.fetchTag();
    if ((ch === '|' || ch === '>') && !this.isFlow) return this.fetchBlockScalar(ch);
    if (ch === '"' || ch === "'") return this.fetchQuoted(ch);
    const isMark = '-?:,[]{}#&*!|>\'"%@`'.includes(ch) || isBlankOrEnd(ch);
    const next = cursor.char(1);
    const isDash = ch === '-' && next !== ' ' && next !== '\t';
    const isWord = !this.isFlow && (ch === '?' || ch === ':') && !isAlone;
    if (!isMark || isDash || isWord) return this.fetchPlain();
    throw cursor.refuse(
      'found character that cannot start any token',
      cursor.mark(),
      'for the next token',
    );
  }

  private toNextToken(): void {
    const { cursor } = this;
    for (;;) {
      if (cursor.column === 0 && cursor.char() === '\ufeff') cursor.skip();
      while (cursor.char() === ' ' || ((this.isFlow || !this.mayBeKey) && cursor.char() === '\t'))
        cursor.skip();
      if (cursor.char() === '#')
        while (!isBreak(cursor.char()) && cursor.char() !== END) cursor.skip();
      if (!isBreak(cursor.char())) return;
      cursor.readBreak();
      if (!this.isFlow) this.mayBeKey = true;
    }
  }

  // --- simple keys: mapping keys without a `?`, which are recognized only when their colon is reached

  private isValid(key: SimpleKey): boolean {
    if (!key.isPossible) return false;
    const { line, index } = this.cursor;
    if (key.mark.line >= line && key.mark.index + KEY_LENGTH_MAX >= index) return true;
    // Version 4 notices the missing colon only when the next key starts.
    if (key.isRequired && this.version === 4) return false;
    if (key.isRequired) throw this.lacksColon(key);
    key.isPossible = false;
    return false;
  }

  private lacksColon(key: SimpleKey): YamlError {
    return this.cursor.refuse("could not find expected ':'", key.mark, 'a simple key');
  }

  private saveKey(): void {
    if (!this.mayBeKey) return;
    this.removeKey();
    const isRequired = !this.isFlow && this.indent === this.cursor.column;
    const token = this.taken + this.tokens.length;
    this.keys[this.keys.length - 1] = {
      isPossible: true,
      isRequired,
      token,
      mark: this.cursor.mark(),
    };
  }

  private removeKey(): void {
    const key = this.keys.at(-1)!;
    if (!key.isPossible) return;
    if (key.isRequired) throw this.lacksColon(key);
    key.isPossible = false;
  }

  // --- indentation

  private roll(column: number, type: TokenType, mark: Mark, at?: number): void {
    if (this.isFlow || this.indent >= column) return;
    this.indents.push(this.indent);
    this.indent = column;
    if (this.indents.length > YAML_DEPTH_MAX)
      throw this.cursor.refuse(YAML_TOO_DEEP, this.keys.at(-1)!.mark);
    this.add(type, mark, { end: mark }, at);
  }

  private unroll(column: number, mark: Mark = this.cursor.mark()): void {
    if (this.isFlow) return;
    while (this.indent > column) {
      this.add('block-end', mark);
      this.indent = this.indents.pop()!;
    }
  }

  // --- individual tokens

  private fetchEnd(): void {
    const { cursor } = this;
    if (cursor.column !== 0) {
      cursor.column = 0;
      cursor.line++;
    }
    this.unroll(-1);
    this.removeKey();
    this.mayBeKey = false;
    this.add('stream-end', cursor.mark());
  }

  private fetchDocumentMark(): void {
    this.unroll(-1);
    this.removeKey();
    this.mayBeKey = false;
    const start = this.cursor.mark();
    const type = this.cursor.char() === '-' ? 'document-start' : 'document-end';
    this.cursor.skip(3);
    this.add(type, start);
  }

  private fetchDirective(): void {
    this.cursor.token = 'a directive';
    const { cursor } = this;
    this.unroll(-1);
    this.removeKey();
    this.mayBeKey = false;
    const start = cursor.mark();
    const line = /^[^\r\n]*/.exec(cursor.text.slice(cursor.index))![0];
    const [name, ...words] = line
      .slice(1)
      .replace(/\s#.*$/, '')
      .trim()
      .split(/\s+/);
    const version = /^(\d{1,9})\.(\d{1,9})$/.exec(words[0] ?? '');
    const word = /^[\w-]*/.exec(line.slice(1))![0];
    if (word === '') throw cursor.refuse('could not find expected directive name', start);
    if (!isBlankOrEnd(line[1 + word.length] ?? END))
      throw cursor.refuse('found unexpected non-alphabetical character', start);
    if (name !== 'YAML' && name !== 'TAG')
      throw cursor.refuse('found unknown directive name', start);
    if (name === 'YAML' && !version)
      throw cursor.refuse('did not find expected version number', start);
    if (name === 'TAG' && words.length < 2)
      throw cursor.refuse('did not find expected whitespace', start);
    if (words.length > (name === 'YAML' ? 1 : 2))
      throw cursor.refuse('did not find expected comment or line break', start);
    cursor.skip(line.length);
    const [value = '', suffix = ''] = words;
    this.add(name === 'YAML' ? 'version' : 'tag-directive', start, { value, suffix });
  }

  private fetchCollection(ch: '[' | ']' | '{' | '}'): void {
    const isOpening = ch === '[' || ch === '{';
    if (isOpening) {
      this.saveKey();
      this.keys.push({ ...NO_KEY, mark: this.cursor.mark() });
      if (this.keys.length > YAML_DEPTH_MAX) throw this.cursor.refuse(YAML_TOO_DEEP);
    } else {
      this.removeKey();
      if (this.isFlow) this.keys.pop();
    }
    this.mayBeKey = isOpening;
    this.addMark(ch);
  }

  private addMark(type: TokenType): void {
    const start = this.cursor.mark();
    this.cursor.skip();
    this.add(type, start);
  }

  private fetchEntry(type: ',' | '-' | 'key', mayBeKey: boolean): void {
    this.removeKey();
    this.mayBeKey = mayBeKey;
    this.addMark(type);
  }

  private fetchBlockEntry(): void {
    const { cursor } = this;
    if (!this.isFlow) {
      if (!this.mayBeKey)
        throw cursor.refuse('block sequence entries are not allowed in this context');
      this.roll(cursor.column, 'block-sequence', cursor.mark());
    }
    this.fetchEntry('-', true);
  }

  private fetchKey(): void {
    const { cursor } = this;
    if (!this.isFlow) {
      if (!this.mayBeKey) throw cursor.refuse('mapping keys are not allowed in this context');
      this.roll(cursor.column, 'block-mapping', cursor.mark());
    }
    this.fetchEntry('key', !this.isFlow);
  }

  private fetchValue(): void {
    const { cursor } = this;
    const key = this.keys.at(-1)!;
    if (this.isValid(key)) {
      const at = key.token - this.taken;
      this.add('key', key.mark, { end: key.mark }, at);
      this.roll(key.mark.column, 'block-mapping', key.mark, at);
      key.isPossible = false;
      this.mayBeKey = false;
    } else {
      if (!this.isFlow) {
        if (!this.mayBeKey) throw cursor.refuse('mapping values are not allowed in this context');
        this.roll(cursor.column, 'block-mapping', cursor.mark());
      }
      this.mayBeKey = !this.isFlow;
    }
    this.addMark('value');
  }

  private fetchName(type: 'alias' | 'anchor'): void {
    const { cursor } = this;
    this.saveKey();
    this.mayBeKey = false;
    const start = cursor.mark();
    const pattern = this.version === 4 ? /^[^\s:,[\]{}]*/ : /^[\w-]*/;
    const name = pattern.exec(cursor.text.slice(cursor.index + 1, cursor.index + 1025))![0];
    cursor.skip(1 + name.length);
    if (name === '' || !(isBlankOrEnd(cursor.char()) || '?:,]}%@`'.includes(cursor.char())))
      throw cursor.refuse(
        'did not find expected alphabetic or numeric character',
        start,
        `an ${type}`,
      );
    this.add(type, start, { value: name });
  }

  private fetchTag(): void {
    this.cursor.token = 'a tag';
    const { cursor } = this;
    this.saveKey();
    this.mayBeKey = false;
    const start = cursor.mark();
    const rest = cursor.text.slice(cursor.index, cursor.index + 1024);
    const [whole, verbatim, handle = '', suffix = ''] =
      /^!(?:<([^>\s]*)>|([\w-]*!)?([\w\-;/?:@&=+$,.!~*'()[\]%]*))/.exec(rest)!;
    cursor.skip(whole.length);
    if (verbatim === undefined && handle !== '' && suffix === '')
      throw cursor.refuse('did not find expected tag URI', start);
    if (!isBlankOrEnd(cursor.char()))
      throw cursor.refuse('did not find expected whitespace or line break', start);
    if (verbatim !== undefined) this.add('tag', start, { suffix: verbatim });
    else if (handle !== '') this.add('tag', start, { value: `!${handle}`, suffix });
    else this.add('tag', start, suffix === '' ? { suffix: '!' } : { value: '!', suffix });
  }

  private fetchBlockScalar(ch: '|' | '>'): void {
    this.cursor.token = 'a block scalar';
    this.removeKey();
    this.mayBeKey = true;
    const start = this.cursor.mark();
    const value = scanBlock(this.cursor, this.indent);
    this.add('scalar', start, { value, style: ch === '|' ? 'literal' : 'folded' });
  }

  private fetchQuoted(quote: '"' | "'"): void {
    this.cursor.token = 'a quoted scalar';
    this.saveKey();
    this.mayBeKey = false;
    const start = this.cursor.mark();
    const value = scanQuoted(this.cursor, quote);
    this.add('scalar', start, { value, style: quote === '"' ? 'double' : 'single' });
  }

  private fetchPlain(): void {
    this.cursor.token = 'a plain scalar';
    this.saveKey();
    this.mayBeKey = false;
    const start = this.cursor.mark();
    const { text, endsLine } = scanPlain(this.cursor, this.indent, this.isFlow);
    this.add('scalar', start, { value: text });
    if (endsLine) this.mayBeKey = true;
  }
}
