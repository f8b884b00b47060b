/**
 * Tab completion: inserting and listing the candidates that a completer found. Models readline `complete.c`
 * and BusyBox `lineedit.c: input_tab, showfiles`.
 */
import type { Sys } from '../../kernel/index.ts';
import { largest } from '../lists.ts';

export interface Candidate {
  /** The unquoted text that replaces the word. */
  readonly text: string;
  /** The text shown in the candidate list. */
  readonly display: string;
  /** Appended to a sole candidate: a slash for a directory, otherwise a space or nothing. */
  readonly suffix: '' | ' ' | '/';
  /** Set if the candidate is a variable name, whose dollar sign must not be escaped. */
  readonly verbatim?: true;
}
export interface Completion {
  /** Start of the word in the line (after any opening quote). */
  readonly start: number;
  readonly quote: '' | '"' | "'";
  readonly candidates: readonly Candidate[];
}
export interface Completer {
  complete(line: string, at: number): Sys<Completion>;
}

export function commonPrefix(texts: readonly string[]): string {
  let prefix = texts[0] ?? '';
  for (const text of texts) {
    let n = 0;
    while (n < prefix.length && prefix[n] === text[n]) n++;
    prefix = prefix.slice(0, n);
  }
  return prefix;
}

/** Lays out candidates in columns, top to bottom, as readline and BusyBox do. */
export function columns(names: readonly string[], width: number): string[] {
  const longest = largest(names.map((n) => n.length));
  const cell = longest + 2;
  const perRow = Math.max(1, Math.floor(width / cell));
  const rows = Math.ceil(names.length / perRow);
  const lines: string[] = [];
  for (let r = 0; r < rows; r++) {
    let line = '';
    for (let c = 0; c * rows + r < names.length; c++) {
      const last = (c + 1) * rows + r >= names.length;
      const name = names[c * rows + r]!;
      line += last ? name : name.padEnd(cell);
    }
    lines.push(line);
  }
  return lines;
}

/** Escapes a candidate for insertion inside the given quotes. */
export function quoteCandidate(
  text: string,
  quote: Completion['quote'],
  style: 'readline' | 'ash',
): string {
  if (style === 'readline' && quote === "'") return text.replace(/'/g, "'\\''");
  if (style === 'readline' && quote === '"') return text.replace(/["$`\\]/g, '\\$&');
  return text.replace(/[\s"'\\$`&;|<>()*?[\]{}!#]/g, '\\$&');
}
