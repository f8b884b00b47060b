/** JSON values as jq represents them. Objects preserve key order, whatever the keys look like. */
import { Nesting, wordTable } from '../../../../lib/base/index.ts';
import { MemoryExhausted } from '../../../shell/index.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export type JsonObject = ReadonlyMap<string, Json>;

export class JqError extends Error {
  readonly value: Json;

  constructor(value: Json) {
    super(typeof value === 'string' ? value : `${toText(value)} (not a string)`);
    this.value = value;
  }
}

export const isArray = (v: Json | undefined): v is readonly Json[] => Array.isArray(v);
export const isObject = (v: Json | undefined): v is JsonObject => v instanceof Map;

export function typeName(v: Json): string {
  if (v === null) return 'null';
  if (isArray(v)) return 'array';
  return isObject(v) ? 'object' : typeof v;
}

/** Maximum nesting of arrays and objects when parsing and printing. */
const DEPTH_MAX = 256;

/** Parses a stream of JSON values. */
export class JsonReader {
  private readonly text: string;
  /** The number of lines before this part of the input. */
  private readonly linesBefore: number;
  at = 0;
  private readonly nesting = new Nesting(DEPTH_MAX - 1, () => this.tooDeep());

  /** True after an error that more text may cure. */
  isCutOff = false;

  constructor(text: string, linesBefore = 0) {
    this.text = text;
    this.linesBefore = linesBefore;
  }

  private tooDeep(): JqError {
    this.at++;
    return this.fault('Exceeds depth limit for parsing');
  }

  private blanks(): void {
    while (' \t\r\n\ufeff'.includes(this.text[this.at] ?? 'x')) this.at++;
  }

  /** Parses the next value. Returns undefined at the end of the input. */
  next(): Json | undefined {
    this.blanks();
    return this.at >= this.text.length ? undefined : this.value();
  }

  get line(): number {
    const end = this.text.indexOf('\n', this.at);
    return (
      this.linesBefore + this.text.slice(0, end < 0 ? undefined : end + 1).split('\n').length - 1
    );
  }

  private fault(text: string): JqError {
    const before = this.text.slice(0, this.at);
    const line = this.linesBefore + before.split('\n').length;
    const isEnd = this.at >= this.text.length;
    this.isCutOff = isEnd || text === 'Unfinished string';
    const column = before.length - before.lastIndexOf('\n') - (isEnd ? 1 : 0);
    return new JqError(`${text}${isEnd ? ' at EOF' : ''} at line ${line}, column ${column}`);
  }

  /**
   * Creates the error for an invalid literal. jq validates a literal only after reading the character that
   * follows it.
   */
  private badWord(): JqError {
    const isEnd = this.at >= this.text.length;
    const behind = this.text.slice(0, this.at + 1);
    const line = this.linesBefore + behind.split('\n').length;
    const column = behind.length - behind.lastIndexOf('\n') - 1;
    const where = `${isEnd ? 'at EOF ' : ''}at line ${line}, column ${column}`;
    return new JqError(`Invalid numeric literal ${where}`);
  }

  private value(): Json {
    this.blanks();
    const ch = this.text[this.at];
    if (ch === '{') return this.nesting.within(() => this.object());
    if (ch === '[') return this.nesting.within(() => this.array());
    if (ch === '"') return this.string();
    const word = /[^\s,\]}:[{"]+/y;
    word.lastIndex = this.at;
    const match = word.exec(this.text);
    if (!match) throw this.fault(ch === undefined ? 'Unfinished JSON term' : `Unmatched '${ch}'`);
    this.at += match[0].length;
    if (match[0] === 'null') return null;
    if (match[0] === 'true') return true;
    if (match[0] === 'false') return false;
    if (/^-?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$/.test(match[0])) return Number(match[0]);
    if (match[0] === 'nan' || match[0] === 'NaN') return null;
    throw this.badWord();
  }

  private object(): Json {
    const out = new Map<string, Json>();
    this.at++;
    for (;;) {
      this.blanks();
      if (this.text[this.at] === '}' && out.size === 0) break;
      if (this.text[this.at] === '}') throw this.fault('Expected another key-value pair');
      if (this.text[this.at] !== '"') {
        this.value();
        throw this.fault('Object keys must be strings');
      }
      const key = this.string();
      this.blanks();
      if (this.text[this.at++] !== ':') throw this.fault('Objects must consist of key:value pairs');
      out.set(key, this.value());
      this.blanks();
      if (this.text[this.at] === ',') {
        this.at++;
        continue;
      }
      if (this.text[this.at] === '}') break;
      throw this.fault(
        this.at >= this.text.length ? 'Unfinished JSON term' : 'Expected separator between values',
      );
    }
    this.at++;
    return out;
  }

  private array(): Json {
    const out: Json[] = [];
    this.at++;
    for (;;) {
      this.blanks();
      if (this.text[this.at] === ']' && out.length === 0) break;
      out.push(this.value());
      this.blanks();
      if (this.text[this.at] === ',') {
        this.at++;
        continue;
      }
      if (this.text[this.at] === ']') break;
      if (this.at < this.text.length) this.value();
      throw this.fault(
        this.at >= this.text.length ? 'Unfinished JSON term' : 'Expected separator between values',
      );
    }
    this.at++;
    return out;
  }

  private string(): string {
    const literal = /"(?:[^"\\]|\\[\s\S])*"/y;
    literal.lastIndex = this.at;
    const match = literal.exec(this.text);
    if (!match) throw this.fault('Unfinished string');
    this.at += match[0].length;
    return unescapeJson(match[0].slice(1, -1));
  }
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
});

export function unescapeJson(text: string): string {
  return text.replace(/\\(?:u([0-9a-fA-F]{4})|([\s\S]))/g, (_, hex?: string, ch?: string) =>
    hex === undefined ? (ESCAPES[ch!] ?? ch!) : String.fromCharCode(parseInt(hex, 16)),
  );
}

/** Formats a number as jq 1.6 does, with at most 17 significant digits. */
export function numberText(value: number): string {
  if (Number.isNaN(value)) return 'null';
  if (!Number.isFinite(value))
    return value > 0 ? '1.7976931348623157e+308' : '-1.7976931348623157e+308';
  if (Number.isInteger(value) && Math.abs(value) < 1e17) return String(value);
  return String(value).replace(/e([-+])(\d)$/, 'e$10$2');
}

function quote(text: string): string {
  return JSON.stringify(text).replace(/\x7f/g, '\\u007f');
}

export interface Style {
  /** The indentation per level. If undefined, everything is printed on one line. */
  readonly indent: string | undefined;
  readonly sorted: boolean;
}

const COMPACT: Style = { indent: undefined, sorted: false };

export function toText(value: Json, style: Style = COMPACT, lead = '', depth = 0): string {
  if (depth > DEPTH_MAX) return '<stripped: exceeds max depth>';
  if (value === null) return 'null';
  if (typeof value === 'number') return numberText(value);
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'boolean') return String(value);
  const deeper = style.indent === undefined ? '' : lead + style.indent;
  const glue = style.indent === undefined ? ',' : `,\n${deeper}`;
  const wrap = (open: string, parts: string[], close: string) =>
    parts.length === 0
      ? open + close
      : style.indent === undefined
        ? open + parts.join(glue) + close
        : `${open}\n${deeper}${parts.join(glue)}\n${lead}${close}`;
  if (isArray(value))
    return wrap(
      '[',
      value.map((v) => toText(v, style, deeper, depth + 1)),
      ']',
    );
  const keys = style.sorted ? sortedKeys(value) : [...value.keys()];
  const colon = style.indent === undefined ? ':' : ': ';
  return wrap(
    '{',
    keys.map((k) => quote(k) + colon + toText(value.get(k)!, style, deeper, depth + 1)),
    '}',
  );
}

export function sortedKeys(value: JsonObject): string[] {
  return [...value.keys()].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}

const ORDER = ['null', 'false', 'true', 'number', 'string', 'array', 'object'];
const rank = (v: Json) => ORDER.indexOf(typeof v === 'boolean' ? String(v) : typeName(v));

/**
 * Depth limit for code that recurses into values, since programs can build deeper values than the parser
 * accepts.
 */
export const DEEP_VALUES = new Nesting(400, () => new MemoryExhausted(0));

export function compareJson(a: Json, b: Json): number {
  const difference = rank(a) - rank(b);
  if (difference !== 0) return difference;
  // NaN sorts first. Without a defined order, each JavaScript engine's sort would place it differently.
  if (Number.isNaN(a) || Number.isNaN(b)) return Number(Number.isNaN(b)) - Number(Number.isNaN(a));
  if (typeof a === 'number' || typeof a === 'string') return a < b! ? -1 : a > b! ? 1 : 0;
  if (isArray(a) && isArray(b)) {
    for (let i = 0; i < Math.min(a.length, b.length); i++) {
      const order = DEEP_VALUES.within(() => compareJson(a[i]!, b[i]!));
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (!isObject(a) || !isObject(b)) return 0;
  const keys = sortedKeys(a);
  const order = compareJson(keys, sortedKeys(b));
  if (order !== 0) return order;
  for (const key of keys) {
    const here = DEEP_VALUES.within(() => compareJson(a.get(key)!, b.get(key)!));
    if (here !== 0) return here;
  }
  return 0;
}
