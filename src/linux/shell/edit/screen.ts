/**
 * Screen layout of the line being edited, and the output that draws it. Models readline `display.c`. This
 * version redraws more of the line than readline does, but the screen ends up looking the same.
 */

export interface Position {
  readonly row: number;
  readonly col: number;
}

/** True for double-width characters: the East Asian wide ranges and emoji. */
function isWide(code: number): boolean {
  return (
    code >= 0x1100 &&
    (code <= 0x115f ||
      (code >= 0x2e80 && code <= 0xa4cf) ||
      (code >= 0xac00 && code <= 0xd7a3) ||
      (code >= 0xf900 && code <= 0xfaff) ||
      (code >= 0xfe30 && code <= 0xfe6f) ||
      (code >= 0xff00 && code <= 0xff60) ||
      (code >= 0x1f300 && code <= 0x1faff))
  );
}

/** The highest code point BusyBox sends to the terminal (`CONFIG_LAST_SUPPORTED_WCHAR`). */
const ASH_LAST = 767;

/** Display form of a character: control characters as ^X, invalid bytes as their numeric codes. */
function shown(ch: string, isAsh: boolean): string {
  const code = ch.codePointAt(0)!;
  if (isAsh && code > ASH_LAST) return '?';
  if (code >= 0xdc80 && code <= 0xdcff) return `\\${(code - 0xdc00).toString(8)}`;
  if (ch === '\n') return ch;
  if (code < 32) return `^${String.fromCharCode(code + 64)}`;
  return code === 127 ? '^?' : ch;
}

/** Cursor position after printing `text` starting at `from`. */
export function advance(from: Position, text: string, cols: number): Position {
  let { row, col } = from;
  for (const ch of text) {
    if (ch === '\n') {
      row++;
      col = 0;
      continue;
    }
    const width = isWide(ch.codePointAt(0)!) ? 2 : 1;
    if (col + width > cols) {
      row++;
      col = 0;
    }
    col += width;
    if (col >= cols) {
      row++;
      col = 0;
    }
  }
  return { row, col };
}

export function visible(prompt: string): string {
  return prompt
    .replace(/\x01[^\x02]*\x02/g, '')
    .replace(/\x1b\[[0-9;?]*[A-Za-z]/g, '')
    .replace(/[\x01\x02\x07]/g, '');
}

export function printable(prompt: string): string {
  return prompt.replace(/[\x01\x02]/g, '');
}

export class Screen {
  private readonly isAsh: boolean;
  /** Cursor position, relative to the start of the prompt's last line. */
  cursor: Position = { row: 0, col: 0 };
  private prompt = '';
  cols = 80;

  constructor(isAsh = false) {
    this.isAsh = isAsh;
  }

  private shown(text: string): string {
    return Array.from(text, (ch) => shown(ch, this.isAsh)).join('');
  }

  setPrompt(prompt: string): void {
    this.prompt = prompt;
  }

  get promptWidth(): number {
    return advance({ row: 0, col: 0 }, visible(this.prompt), this.cols).col;
  }

  private home(): string {
    return (this.cursor.row > 0 ? `\x1b[${this.cursor.row}A` : '') + '\r';
  }

  /** Redraws the prompt and line, with the cursor before character `at`. */
  draw(line: string, at: number): string {
    const { cols } = this;
    const start = advance({ row: 0, col: 0 }, visible(this.prompt), cols);
    const text = this.shown(line);
    const before = this.shown(line.slice(0, at));
    const end = advance(start, text, cols);
    const target = advance(start, before, cols);
    let out = this.home() + printable(this.prompt) + text.replace(/\n/g, '\r\n');
    // A full row leaves the cursor past its last column, so force it to wrap.
    if (end.col === 0 && end.row > 0 && !text.endsWith('\n')) out += ' \r';
    out += '\x1b[J';
    out += this.move(end, target);
    this.cursor = target;
    return out;
  }

  move(from: Position, to: Position): string {
    let out = '';
    if (to.row < from.row) out += `\x1b[${from.row - to.row}A`;
    if (to.row > from.row) out += `\x1b[${to.row - from.row}B`;
    if (to.col !== from.col) out += to.col === 0 ? '\r' : `\r\x1b[${to.col}C`;
    return out;
  }

  /** Draws a character appended to the line, without a redraw if it fits. */
  append(ch: string): string {
    const text = this.shown(ch);
    const next = advance(this.cursor, text, this.cols);
    const wraps = next.row !== this.cursor.row;
    this.cursor = next;
    return wraps && next.col === 0 ? `${text} \r` : text;
  }

  /**
   * Moves the cursor to the end of the line when editing ends. `blank` in the result is true if that puts the
   * cursor on an empty new row.
   */
  leave(line: string, at: number): { out: string; blank: boolean } {
    const text = this.shown(line.slice(at));
    const end = advance(this.cursor, text, this.cols);
    const out = this.move(this.cursor, end);
    this.cursor = { row: 0, col: 0 };
    return { out, blank: end.row > 0 && end.col === 0 };
  }
}
