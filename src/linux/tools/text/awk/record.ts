/** The current record and its fields, each computed lazily from the other. */
import { compileRegex, RegexFault } from '../../../shell/index.ts';
import { AwkStop } from './syntax.ts';
import { fromInput, LooksNumeric, toText, type Value } from './values.ts';

/** mawk has its own regex compiler and error messages. */
const MAWK_TEXTS: Partial<Record<RegexFault['code'], string>> = {
  BADRPT: 'missing operand',
  EPAREN: "missing ')'",
  EBRACK: 'bad class -- [], [^] or [',
  ECTYPE: 'bad class -- [], [^] or [',
};

const regexes = new Map<string, RegExp>();

/** Compiles an awk regex. The result is cached, since a program has few regexes and uses them often. */
export function awkRegex(source: string, wide: boolean, flags = '', line = 1): RegExp {
  const key = `${wide}${flags}/${source}`;
  let regex = regexes.get(key);
  if (!regex) {
    if (regexes.size > 500) regexes.clear();
    regex = compiled(source, wide, flags, line);
    regexes.set(key, regex);
  }
  regex.lastIndex = 0;
  return regex;
}

function compiled(source: string, wide: boolean, flags: string, line: number): RegExp {
  try {
    return compileRegex(source, wide ? 'busybox -E' : 'mawk', flags);
  } catch (error) {
    if (!(error instanceof RegexFault)) throw error;
    if (wide) throw new AwkStop(`bad regex '${source}': ${error.textOn(true)}`, 1);
    const reason = MAWK_TEXTS[error.code] ?? error.message;
    throw new AwkStop(`line ${line}: regular expression compile failed (${reason})\n${source}`);
  }
}

export function splitText(
  text: string,
  separator: string,
  wide: boolean,
  paragraph = false,
): string[] {
  if (separator === ' ') {
    const body = text.replace(/^[ \t\n]+|[ \t\n]+$/g, '');
    return body === '' ? [] : body.split(/[ \t\n]+/);
  }
  if (text === '') return [];
  if (separator === '') return [...text];
  if (separator.length === 1 && separator !== '\\' && !paragraph) return text.split(separator);
  const source =
    separator.length === 1 ? separator.replace(/[.^$*+?(){}|[\]\\]/, '\\$&') : separator;
  return splitByRegex(text, awkRegex(paragraph ? `(${source})|\n` : source, wide, 'g'));
}

/** Splits text at a regex. Unlike JavaScript's `split`, it leaves capture groups out of the result. */
export function splitByRegex(text: string, regex: RegExp): string[] {
  const parts: string[] = [];
  let from = 0;
  for (const match of text.matchAll(regex)) {
    if (match[0] === '') continue;
    parts.push(text.slice(from, match.index));
    from = match.index + match[0].length;
  }
  parts.push(text.slice(from));
  return parts;
}

export class AwkRecord {
  private readonly setting: (name: 'FS' | 'OFS' | 'RS' | 'CONVFMT') => string;
  private readonly wide: boolean;
  private text = '';
  private whole: Value = '';
  private fields: Value[] | undefined = [];
  /** True if a field was set and the record must be rebuilt. */
  private stale = false;

  constructor(setting: (name: 'FS' | 'OFS' | 'RS' | 'CONVFMT') => string, wide: boolean) {
    this.setting = setting;
    this.wide = wide;
  }

  set(text: string): void {
    this.text = text;
    this.whole = undefined;
    this.fields = undefined;
    this.stale = false;
  }

  split(): Value[] {
    this.fields ??= splitText(
      this.text,
      this.setting('FS'),
      this.wide,
      this.setting('RS') === '' && this.setting('FS') !== ' ',
    ).map((text) => fromInput(text, this.wide));
    return this.fields;
  }

  get value(): string {
    if (this.stale) {
      const format = this.setting('CONVFMT');
      this.text = this.split()
        .map((f) => toText(f, format, this.wide))
        .join(this.setting('OFS'));
      this.whole = undefined;
      this.stale = false;
    }
    return this.text;
  }

  get count(): number {
    return this.split().length;
  }

  set count(count: number) {
    const fields = this.split();
    while (fields.length < count) fields.push('');
    fields.length = Math.max(0, count);
    this.stale = true;
  }

  field(index: number): Value {
    if (index !== 0) return this.split()[index - 1];
    const text = this.value;
    if (this.whole === undefined) this.whole = fromInput(text, this.wide);
    return this.whole;
  }

  setField(index: number, value: Value): void {
    if (index === 0) {
      this.set(toText(value, this.setting('CONVFMT'), this.wide));
      return;
    }
    const fields = this.split();
    while (fields.length < index) fields.push('');
    fields[index - 1] = value instanceof LooksNumeric ? value : (value ?? '');
    this.stale = true;
  }
}
