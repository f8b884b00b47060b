/**
 * Reverse history search (^R): the search text and the current match. Models readline `isearch.c`, BusyBox
 * `lineedit.c`.
 */
import type { EditorStyle } from './editor.ts';

export interface Found {
  readonly index: number;
  /** Offset of the match in the line. */
  readonly at: number;
}

export class HistorySearch {
  private readonly style: EditorStyle;
  private readonly lines: readonly string[];
  private text = '';
  private failed = false;
  private from: number;
  /** The search resumes at this offset in the current history line and moves left (readline only). */
  private limit = Infinity;

  constructor(style: EditorStyle, lines: readonly string[]) {
    this.style = style;
    this.lines = lines;
    this.from = lines.length - 1;
  }

  get prompt(): string {
    if (this.style === 'ash') return `(reverse-i-search)'${this.text}': `;
    return `(${this.failed ? 'failed ' : ''}reverse-i-search)\`${this.text}': `;
  }

  /** Adds a character to the search text. ash discards characters that produce no match. */
  add(typed: string): Found | undefined {
    const before = this.text;
    this.text += typed;
    this.limit = Infinity;
    const found = this.find();
    if (!found && this.style === 'ash') this.text = before;
    return found;
  }

  /**
   * Removes the last character of the search text and searches again. readline continues from its current
   * position; ash starts from its last match.
   */
  shorten(): Found | undefined {
    this.text = [...this.text].slice(0, -1).join('');
    this.limit = Infinity;
    if (this.style === 'ash') return this.find();
    // readline does not retry a failed search when the search text is shortened.
    if (this.failed) return undefined;
    this.from = this.lines.length - 1;
    return this.find();
  }

  /** Finds the next older match. */
  again(cursor: number): Found | undefined {
    if (this.style === 'readline') {
      this.limit = cursor - 1;
      return this.find();
    }
    const { from } = this;
    this.from--;
    const found = this.find();
    if (!found) this.from = from;
    return found;
  }

  private find(): Found | undefined {
    const found = this.search();
    this.failed = found === undefined;
    if (found) this.from = found.index;
    return found;
  }

  private search(): Found | undefined {
    const { text, style } = this;
    if (text === '' && style === 'readline') return undefined;
    for (let i = Math.min(this.from, this.lines.length - 1); i >= 0; i--) {
      const line = this.lines[i]!;
      const end = i === this.from ? this.limit : Infinity;
      const at = style === 'ash' ? line.indexOf(text) : end < 0 ? -1 : line.lastIndexOf(text, end);
      if (at >= 0) return { index: i, at };
    }
    return undefined;
  }
}
