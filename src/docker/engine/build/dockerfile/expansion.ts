/** Variable expansion and quote removal (buildkit `frontend/dockerfile/shell/lex.go`). */
import { Nesting } from '../../../../lib/base/index.ts';
import { BuildFailure } from './failure.ts';
import { goQuote, isSpace } from '../../../../lib/go-compat/index.ts';
import { has, type Dialect } from './dialect.ts';
import { replaceMatches, trimMatch } from './variable-patterns.ts';

/**
 * Expands a word, like BuildKit's `Lex.ProcessWord`. `env` holds `NAME=value` entries; the first for a name wins.
 */
export function expandWord(word: string, env: readonly string[], dialect: Dialect): string {
  return process(word, env, dialect).text;
}

/** Expands a word and splits it at whitespace, even inside variable values, like BuildKit's `Lex.ProcessWords`. */
export function expandWords(word: string, env: readonly string[], dialect: Dialect): string[] {
  return process(word, env, dialect).words;
}

/**
 * Formats a word as BuildKit displays an instruction: set variables are expanded, and everything else stays
 * as written.
 */
export function showWord(
  word: string,
  env: readonly string[],
  dialect: Dialect,
  quotes: boolean,
): string {
  const lexer = new WordLexer(word, env, dialect, quotes);
  try {
    return lexer.processStopOn('').text;
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    return word;
  }
}

export interface NamesInWord {
  /** The referenced variables, split into those that are set and those that are not. */
  readonly known: readonly string[];
  readonly unknown: readonly string[];
}

/** The variables that a word references; none if it cannot be expanded. */
export function namesIn(word: string, env: readonly string[], dialect: Dialect): NamesInWord {
  const lexer = new WordLexer(word, env, dialect);
  try {
    lexer.processStopOn('');
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    return { known: [], unknown: [] };
  }
  return { known: [...lexer.known], unknown: [...lexer.unknown] };
}

function process(word: string, env: readonly string[], dialect: Dialect) {
  const lexer = new WordLexer(word, env, dialect);
  try {
    return lexer.processStopOn('');
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    const message = `failed to process ${goQuote(word)}: ${error.message}`;
    throw new BuildFailure(message, undefined, 400);
  }
}

/** Expands variables in a heredoc's text, and removes backslashes, but not quotes. */
export function expandDocument(text: string, env: readonly string[], dialect: Dialect): string {
  return new WordLexer(text, env, { ...dialect, escape: '\\' }).processDocument();
}

const SPECIAL = '@*#?-$!0';

/** Maximum nesting depth of `${...}` expansions. */
const WORDS_NESTED = 500;
const TOO_NESTED = `not simulated: variable expansions nested more than ${WORDS_NESTED} levels deep`;

class Words {
  private readonly done: string[] = [];
  private word = '';
  private inWord = false;

  /** Adds a character to the current word, or ends the word if the character is whitespace. */
  add(ch: string): void {
    if (!isSpace(ch)) this.addRaw(ch);
    else if (this.inWord) this.close();
  }

  addText(text: string): void {
    for (const ch of text) this.add(ch);
  }

  addRaw(text: string): void {
    this.word += text;
    this.inWord = true;
  }

  private close(): void {
    if (this.word !== '') this.done.push(this.word);
    this.word = '';
    this.inWord = false;
  }

  all(): string[] {
    return this.word === '' ? this.done : [...this.done, this.word];
  }
}

class WordLexer {
  private readonly env: readonly string[];
  private readonly dialect: Dialect;
  /** Whether to keep quotes and unset variables, like BuildKit's `RawQuotes` and `SkipUnsetEnv`. */
  private readonly raw: boolean;
  private readonly chars: readonly string[];
  private at = 0;
  readonly known = new Set<string>();
  readonly unknown = new Set<string>();
  private readonly nesting = new Nesting(WORDS_NESTED, () => new BuildFailure(TOO_NESTED));

  constructor(word: string, env: readonly string[], dialect: Dialect, raw = false) {
    this.env = env;
    this.dialect = dialect;
    this.raw = raw;
    this.chars = [...word];
  }

  private peek(): string | undefined {
    return this.chars[this.at];
  }

  private next(): string | undefined {
    return this.chars[this.at++];
  }

  processStopOn(stop: string, keepsEscapes = false): { text: string; words: string[] } {
    let text = '';
    const words = new Words();
    for (let ch = this.peek(); ch !== undefined; ch = this.peek()) {
      if (stop !== '' && ch === stop) {
        this.next();
        return { text, words: words.all() };
      }
      if (ch === '$') {
        const value = this.processDollar();
        text += value;
        words.addText(value);
      } else if (ch === "'" || ch === '"') {
        const value = ch === "'" ? this.processSingleQuote() : this.processDoubleQuote();
        text += value;
        words.addRaw(value);
      } else {
        this.next();
        if (ch === this.dialect.escape) {
          if (keepsEscapes) text += ch;
          ch = this.next();
          if (ch === undefined) break;
          words.addRaw(ch);
        } else words.add(ch);
        text += ch;
      }
    }
    if (stop !== '')
      throw new BuildFailure(`unexpected end of statement while looking for matching ${stop}`);
    return { text, words: words.all() };
  }

  processDocument(): string {
    let text = '';
    for (let ch = this.peek(); ch !== undefined; ch = this.peek()) {
      if (ch === '$') text += this.processDollar();
      else {
        this.next();
        text += ch === this.dialect.escape ? (this.next() ?? '') : ch;
      }
    }
    return text;
  }

  private processSingleQuote(): string {
    this.next();
    let text = '';
    for (let ch = this.next(); ch !== "'"; ch = this.next()) {
      if (ch === undefined) throw unclosed('single-quote');
      text += ch;
    }
    return this.raw ? `'${text}'` : text;
  }

  private processDoubleQuote(): string {
    this.next();
    let text = this.raw ? '"' : '';
    for (;;) {
      let ch = this.peek();
      if (ch === undefined) throw unclosed('double-quote');
      if (ch === '$') {
        text += this.processDollar();
        continue;
      }
      this.next();
      if (ch === '"') return this.raw ? `${text}"` : text;
      if (ch === this.dialect.escape) {
        const after = this.peek();
        if (after === undefined) continue;
        if (after === '"' || after === '$' || after === this.dialect.escape) ch = this.next()!;
      }
      text += ch;
    }
  }

  private processDollar(): string {
    this.next();
    if (this.peek() !== '{') {
      const name = this.processName();
      return name === '' ? '$' : (this.lookUp(name) ?? (this.raw ? `$${name}` : ''));
    }
    this.next();
    const first = this.peek();
    if (first === undefined) throw new BuildFailure("syntax error: missing '}'");
    if (first === '{' || first === '}' || first === ':')
      throw new BuildFailure('syntax error: bad substitution');
    const name = this.processName();
    const ch = this.next();
    if (ch === '}') return this.lookUp(name) ?? (this.raw ? `\${${name}}` : '');
    if (ch === ':') return this.processModifier(name, this.next(), ':');
    const hasDefaults = has(this.dialect, 'defaults without a colon');
    if (ch === '?' || (hasDefaults && (ch === '-' || ch === '+')))
      return this.processModifier(name, ch, '');
    if (has(this.dialect, 'patterns in variables') && (ch === '#' || ch === '%' || ch === '/'))
      return this.processPattern(name, ch);
    throw hasDefaults ? unsupported(ch) : new BuildFailure("missing ':' in substitution");
  }

  /** After a colon, an empty variable counts as unset. */
  private processModifier(name: string, modifier: string | undefined, colon: string): string {
    const word = this.processModifierWord('}');
    const value = this.lookUp(name);
    if (this.raw && value === undefined && modifier !== undefined && '+-?'.includes(modifier))
      return `\${${name}${colon}${modifier}${word}}`;
    const isUnset = value === undefined || (colon !== '' && value === '');
    switch (modifier) {
      case '+':
        return isUnset ? '' : word;
      case '-':
        return isUnset ? word : value;
      case '?':
        if (value === undefined) return refuse(name, word, 'is not allowed to be unset');
        return isUnset ? refuse(name, word, 'is not allowed to be empty') : value;
      default:
        throw unsupported(modifier, has(this.dialect, 'defaults without a colon') ? colon : '');
    }
  }

  private processPattern(name: string, modifier: '#' | '%' | '/'): string {
    const isDoubled = this.peek() === modifier;
    if (isDoubled) this.next();
    const pattern = this.processModifierWord(modifier === '/' ? '/' : '}', true);
    const replacement = modifier === '/' ? this.processModifierWord('}', true) : undefined;
    const value = this.lookUp(name);
    if (this.raw && value === undefined) {
      const rest = replacement === undefined ? '' : `/${replacement}`;
      return `\${${name}${modifier.repeat(isDoubled ? 2 : 1)}${pattern}${rest}}`;
    }
    return replacement === undefined
      ? trimMatch(value ?? '', pattern, modifier === '%', isDoubled)
      : replaceMatches(value ?? '', pattern, replacement, isDoubled);
  }

  private processModifierWord(stop: '}' | '/', keepsEscapes = false): string {
    try {
      return this.nesting.within(() => this.processStopOn(stop, keepsEscapes).text);
    } catch (error) {
      if (error instanceof BuildFailure && this.peek() === undefined)
        throw new BuildFailure(`syntax error: missing '${stop}'${stop === '/' ? ' in ${}' : ''}`);
      throw error;
    }
  }

  private processName(): string {
    let name = '';
    for (let ch = this.peek(); ch !== undefined; ch = this.peek()) {
      if (name === '' && isDigit(ch)) {
        for (; ch !== undefined && isDigit(ch); ch = this.peek()) name += this.next()!;
        return name;
      }
      if (name === '' && SPECIAL.includes(ch)) return this.next()!;
      if (!/\p{L}/u.test(ch) && !isDigit(ch) && ch !== '_') break;
      name += this.next()!;
    }
    return name;
  }

  private lookUp(name: string): string | undefined {
    const value = this.valueOf(name);
    (value === undefined ? this.unknown : this.known).add(name);
    return value;
  }

  private valueOf(name: string): string | undefined {
    for (const entry of this.env) {
      const mark = entry.indexOf('=');
      if (mark < 0) {
        if (entry === name) return '';
      } else if (entry.slice(0, mark) === name) return entry.slice(mark + 1);
    }
    return undefined;
  }
}

function isDigit(ch: string): boolean {
  return /\p{Nd}/u.test(ch);
}

function unsupported(modifier = '\ufffd', colon = ''): BuildFailure {
  return new BuildFailure(`unsupported modifier (${colon}${modifier}) in substitution`);
}

function unclosed(kind: string): BuildFailure {
  return new BuildFailure(`unexpected end of statement while looking for matching ${kind}`);
}

function refuse(name: string, word: string, words: string): never {
  throw new BuildFailure(`${name}: ${word === '' ? words : word}`);
}
