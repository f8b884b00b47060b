/**
 * Collects the fields that a word expands to, both as text and as a pattern with quoted characters escaped.
 * Models POSIX.1 2.6.5 field splitting.
 */
import { inBytes, textOf } from '../raw-bytes.ts';
import { escapePattern } from './pattern.ts';

export interface Field {
  text: string;
  pattern: string;
  /** True if the field contains quotes, so it is kept even when empty. */
  quoted: boolean;
  /** True if the field contains unquoted glob characters. */
  magic: boolean;
}

export class Fields {
  readonly done: Field[] = [];
  private current: Field | undefined;
  /**
   * True if whitespace has just ended a field. A non-whitespace IFS character that follows, like the colon in
   * `a :b`, then doesn't create an empty field.
   */
  private afterSpace = false;

  private open(): Field {
    this.afterSpace = false;
    this.current ??= { text: '', pattern: '', quoted: false, magic: false };
    return this.current;
  }

  quoted(text: string): void {
    const field = this.open();
    field.quoted = true;
    field.text += text;
    field.pattern += escapePattern(text);
  }

  /** Adds literal source text: glob characters are active, but there is no splitting. */
  literal(text: string): void {
    if (text === '') return;
    const field = this.open();
    field.text += text;
    field.pattern += text;
    if (/[*?[(]/.test(text)) field.magic = true;
  }

  /** Appends the result of an unquoted expansion without splitting it into fields, as in an assignment. */
  unsplit(text: string): void {
    this.literal(text);
  }

  /** Appends the result of an unquoted expansion, splitting it into fields at IFS characters. */
  split(whole: string, ifs: string): void {
    if (whole === '') return;
    const text = /[\udc80-\udcff]/.test(ifs) ? inBytes(whole) : whole;
    if (ifs === '') {
      this.plain(text);
      return;
    }
    let i = 0;
    while (i < text.length) {
      const ch = text[i]!;
      if (!ifs.includes(ch)) {
        let end = i + 1;
        while (end < text.length && !ifs.includes(text[end]!)) end++;
        this.plain(text.slice(i, end));
        i = end;
        continue;
      }
      i = this.delimiter(text, i, ifs);
    }
  }

  private delimiter(text: string, at: number, ifs: string): number {
    let i = at;
    const space = (k: number) =>
      k < text.length && ifs.includes(text[k]!) && ' \t\n'.includes(text[k]!);
    while (space(i)) i++;
    if (i < text.length && ifs.includes(text[i]!)) {
      // A non-whitespace delimiter ends exactly one field, even an empty one.
      if (!this.current && !this.afterSpace) this.open();
      this.close();
      this.afterSpace = false;
      i++;
      while (space(i)) i++;
      return i;
    }
    if (this.current) {
      this.close();
      this.afterSpace = true;
    }
    return i;
  }

  private plain(text: string): void {
    const field = this.open();
    field.text += text;
    field.pattern += text.replace(/\\/g, '\\\\');
    if (/[*?[]/.test(text)) field.magic = true;
  }

  /** Ends the current field. */
  close(): void {
    if (this.current) {
      // Decode the text again: bytes of a multibyte character that expansions split apart may now be
      // adjacent.
      this.current.text = textOf(this.current.text);
      this.current.pattern = textOf(this.current.pattern);
      this.done.push(this.current);
    }
    this.current = undefined;
  }

  get isOpen(): boolean {
    return this.current !== undefined;
  }

  finish(): Field[] {
    this.close();
    return this.done;
  }
}
