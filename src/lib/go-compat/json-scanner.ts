/**
 * Go's `encoding/json` scanner: returns the first JSON value in a text, or the exact error that Go would
 * return. dockerd passes these errors to clients verbatim. Modeled on scanner.go and decode.go of Go 1.19.
 * Difference from Go: integers above 2^53 lose their last digits, as in every JavaScript program.
 */
import { encodeUtf8 } from '../base/index.ts';
import { goQuoteRune } from './quote.ts';

export interface JsonParsed {
  readonly value: unknown;
  /** Offset of the end of the value. */
  readonly end: number;
}
/**
 * A JSON parse failure. `eof` means that the input was empty, and `short` that it ended in the middle of the
 * value.
 */
export interface JsonFailure {
  readonly failure: 'eof' | 'short' | 'syntax';
  readonly message: string;
}

export function isJsonFailure(result: JsonParsed | JsonFailure): result is JsonFailure {
  return 'failure' in result;
}

/** Parses one value, as `json.Decoder.Decode` does, and ignores what follows. */
export function decodeFirstJson(text: string): JsonParsed | JsonFailure {
  const scanner = new Scanner(text);
  scanner.blank();
  if (scanner.done) return { failure: 'eof', message: 'EOF' };
  try {
    const value = scanner.value();
    return { value, end: scanner.at };
  } catch (error) {
    if (error instanceof ScanError) return error.failure;
    throw error;
  }
}

/** Parses a whole text, as `json.Unmarshal` does. */
export function decodeWholeJson(text: string): JsonParsed | JsonFailure {
  const result = decodeFirstJson(text);
  const short = { failure: 'short', message: 'unexpected end of JSON input' } as const;
  if (isJsonFailure(result)) return result.failure === 'syntax' ? result : short;
  const rest = /[^ \t\r\n]/u.exec(text.slice(result.end));
  if (!rest) return result;
  return {
    failure: 'syntax',
    message: `invalid character ${quoteByte(rest[0])} after top-level value`,
  };
}

class ScanError extends Error {
  readonly failure: JsonFailure;

  constructor(failure: JsonFailure) {
    super(failure.message);
    this.failure = failure;
  }
}

/** Quotes a character for an error message, like Go's `quoteChar`. Only its first UTF-8 byte is shown. */
function quoteByte(ch: string): string {
  return goQuoteRune(encodeUtf8(ch)[0]!);
}

/** The maximum nesting depth of arrays and objects (Go's `maxNestingDepth`). */
const MAX_DEPTH = 10000;
const OPENED = Symbol('opened');

/** An array that is still being parsed. */
class OpenArray {
  readonly whole: unknown[] = [];
  readonly close = ']';
  readonly after = 'after array element';
  put(value: unknown): void {
    this.whole.push(value);
  }
}

class OpenObject {
  readonly whole: Record<string, unknown> = {};
  readonly close = '}';
  readonly after = 'after object key:value pair';
  key = '';
  /** Adds a property with `defineProperty`, so that "__proto__" is treated like any other key. */
  put(value: unknown): void {
    const own = { value, enumerable: true, writable: true, configurable: true };
    Object.defineProperty(this.whole, this.key, own);
  }
}
type Holder = OpenArray | OpenObject;

class Scanner {
  private readonly text: string;
  at = 0;
  constructor(text: string) {
    this.text = text;
  }

  get done(): boolean {
    return this.at >= this.text.length;
  }

  blank(): void {
    while (!this.done && ' \t\r\n'.includes(this.text[this.at]!)) this.at++;
  }

  /**
   * Parses one value. Open arrays and objects go on an explicit stack, because Go allows more nesting than
   * the host's call stack can hold.
   */
  value(): unknown {
    const open: Holder[] = [];
    for (;;) {
      let value = this.beginning(open);
      if (value === OPENED) continue;
      for (;;) {
        const holder = open.at(-1);
        if (!holder) return value;
        holder.put(value);
        if (this.goesOn(holder)) break;
        value = open.pop()!.whole;
      }
    }
  }

  /** Parses a scalar or an empty container; returns `OPENED` for a nonempty container. */
  private beginning(open: Holder[]): unknown {
    this.blank();
    const ch = this.peek();
    if (ch === '{' || ch === '[') return this.opened(open, ch);
    if (ch === '"') return this.string();
    if (ch === '-' || (ch >= '0' && ch <= '9')) return this.number();
    if (ch === 't') return this.literal('true', true);
    if (ch === 'f') return this.literal('false', false);
    if (ch === 'n') return this.literal('null', null);
    throw this.bad('looking for beginning of value');
  }

  private opened(open: Holder[], ch: '{' | '['): unknown {
    if (open.length >= MAX_DEPTH) throw this.bad('exceeded max depth');
    const holder = ch === '{' ? new OpenObject() : new OpenArray();
    this.at++;
    this.blank();
    if (this.peek() === holder.close) {
      this.at++;
      return holder.whole;
    }
    if (holder instanceof OpenObject) this.key(holder);
    open.push(holder);
    return OPENED;
  }

  /**
   * Consumes the comma or closing bracket after an array or object entry; returns false if no entry follows.
   */
  private goesOn(holder: Holder): boolean {
    this.blank();
    const ch = this.peek();
    if (ch !== ',' && ch !== holder.close) throw this.bad(holder.after);
    this.at++;
    if (ch !== ',') return false;
    if (holder instanceof OpenObject) this.key(holder);
    return true;
  }

  private key(holder: OpenObject): void {
    this.blank();
    if (this.peek() !== '"') throw this.bad('looking for beginning of object key string');
    holder.key = this.string();
    this.blank();
    if (this.peek() !== ':') throw this.bad('after object key');
    this.at++;
  }

  private peek(): string {
    if (this.done) throw new ScanError({ failure: 'short', message: 'unexpected EOF' });
    return this.text[this.at]!;
  }

  private bad(context: string): ScanError {
    const ch = String.fromCodePoint(this.text.codePointAt(this.at)!);
    const message = `invalid character ${quoteByte(ch)} ${context}`;
    return new ScanError({ failure: 'syntax', message });
  }

  private string(): string {
    let out = '';
    this.at++;
    for (;;) {
      const ch = this.peek();
      if (ch.charCodeAt(0) < 32) throw this.bad('in string literal');
      this.at++;
      if (ch === '"') return out;
      out += ch === '\\' ? this.escape() : ch;
    }
  }

  private escape(): string {
    const ch = this.peek();
    if (ch === 'u') {
      this.at++;
      let hex = '';
      while (hex.length < 4) {
        const digit = this.peek();
        if (!/[0-9a-fA-F]/.test(digit)) throw this.bad('in \\u hexadecimal character escape');
        hex += digit;
        this.at++;
      }
      return String.fromCharCode(Number.parseInt(hex, 16));
    }
    const index = '"\\/bfnrt'.indexOf(ch);
    if (index < 0) throw this.bad('in string escape code');
    this.at++;
    return '"\\/\b\f\n\r\t'[index]!;
  }

  private number(): number {
    const start = this.at;
    if (this.peek() === '-') this.at++;
    if (this.peek() === '0') this.at++;
    else this.digits('in numeric literal');
    if (this.text[this.at] === '.') {
      this.at++;
      this.digits('after decimal point in numeric literal');
    }
    if (this.text[this.at] === 'e' || this.text[this.at] === 'E') {
      this.at++;
      if (this.text[this.at] === '+' || this.text[this.at] === '-') this.at++;
      this.digits('in exponent of numeric literal');
    }
    return Number(this.text.slice(start, this.at));
  }

  private digits(context: string): void {
    if (!/[0-9]/.test(this.peek())) throw this.bad(context);
    while (!this.done && /[0-9]/.test(this.text[this.at]!)) this.at++;
  }

  private literal<T>(word: string, value: T): T {
    for (const expected of word) {
      if (this.peek() !== expected) throw this.bad(`in literal ${word} (expecting '${expected}')`);
      this.at++;
    }
    return value;
  }
}
