/**
 * Go's text/tabwriter with the settings of Docker's tables (minimum width 10, padding 3, padded with spaces).
 * Cells end with a tab, a column is a run of consecutive lines that have a cell there, and the text after the
 * last tab is not aligned.
 */
import { descend, down, type Descent } from '../base/index.ts';

/** Width as Go counts it: one per code point. */
const widthOf = (text: string) => [...text].length;

/**
 * Aligns tab-separated text in columns. If `tabWidth` is set, columns start at multiples of it and are padded
 * with tabs instead of spaces.
 */
export function tabulate(text: string, minWidth = 10, padding = 3, tabWidth = 0): string {
  const padded = (cell: string, width: number) => {
    const free = Math.max(0, width - widthOf(cell));
    if (tabWidth === 0) return cell + ' '.repeat(free);
    const whole = Math.ceil(width / tabWidth) * tabWidth;
    return cell + '\t'.repeat(Math.ceil((whole - widthOf(cell)) / tabWidth));
  };
  const lines = text.split('\n').map((item) => item.split('\t'));
  const out: string[] = Array.from({ length: lines.length }, () => '');

  /**
   * Formats the lines in [from, to). `widths` holds the widths of the leading columns that are already sized.
   */
  function* block(from: number, to: number, widths: number[]): Descent<void> {
    const column = widths.length;
    let start = from;
    for (let at = from; at < to; at++) {
      if (column >= lines[at]!.length - 1) continue;
      flush(start, at, widths);
      let width = minWidth;
      let end = at;
      while (end < to && column < lines[end]!.length - 1) {
        width = Math.max(width, widthOf(lines[end]![column]!) + padding);
        end++;
      }
      widths.push(width);
      yield* down(block(at, end, widths));
      widths.pop();
      start = end;
      at = end - 1;
    }
    flush(start, to, widths);
  }

  function flush(from: number, to: number, widths: readonly number[]): void {
    for (let at = from; at < to; at++) {
      const cells = lines[at]!;
      out[at] = cells
        .map((cell, i) =>
          i < widths.length && i < cells.length - 1 ? padded(cell, widths[i]!) : cell,
        )
        .join('');
    }
  }

  descend(block(0, lines.length, []));
  return out.join('\n');
}
