/**
 * Terminal progress writer: one line per event, redrawn ten times a second (docker/compose:
 * pkg/progress/tty.go).
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { humanSize } from '../../../lib/go-compat/index.ts';
import type { Palette } from './colors.ts';
import type { Event, Status } from './event.ts';

const SPINNER = ['⠋', '⠙', '⠹', '⠸', '⠼', '⠴', '⠦', '⠧', '⠇', '⠏'];
/** Glyphs for a layer's progress, from empty to complete. */
const PERCENT = ['⠀', '⡀', '⣀', '⣄', '⣤', '⣦', '⣶', '⣷', '⣿'];
const SPIN_US = 100_000;

export interface Line {
  readonly id: string;
  parent: string;
  text: string;
  status: Status;
  statusText: string;
  current: number;
  total: number;
  percent: number;
  readonly startUs: number;
  endUs: number | undefined;
  /** Index of the next spinner frame. */
  spin: number;
}

/** Adds an event's line, or updates it. */
export function record(lines: Map<string, Line>, event: Event, nowUs: number): void {
  const { id, parent = '', text = '', status, statusText = '' } = event;
  const { current = 0, total = 0, percent = 0 } = event;
  const last = lines.get(id);
  if (!last) {
    const endUs = status === 'done' || status === 'error' ? nowUs : undefined;
    const values = { id, parent, text, status, statusText, current, total, percent };
    lines.set(id, { ...values, startUs: nowUs, endUs, spin: 0 });
    return;
  }
  if (status !== 'working' && last.status !== status) last.endUs = nowUs;
  last.status = status;
  last.text = text;
  last.statusText = statusText;
  last.total = Math.max(last.total, total);
  last.current = Math.max(last.current, current);
  last.percent = Math.max(last.percent, percent);
  if (last.parent === '' || parent === '') last.parent = parent;
}

/** The progress of a running step's children: a glyph for each, and their total size if it is known. */
export function progressOf(children: readonly Line[]): { bars: string; sizes: string } {
  const sum = (of: (line: Line) => number) => children.reduce((all, line) => all + of(line), 0);
  const total = sum((line) => line.total);
  const isKnown = total > 0 && !children.some((one) => one.status === 'working' && one.total === 0);
  const bars = children
    .map(({ percent }) => PERCENT[Math.trunc((8 * Math.min(percent, 100)) / 100)]!)
    .join('');
  const sizes = isKnown
    ? ` ${humanSize(sum((line) => line.current)).padStart(7)} / ${humanSize(total).padEnd(7)}`
    : '';
  return { bars, sizes };
}

export function spinner(line: Line, colors: Palette, nowUs: number): string {
  const { count, success, warning, error } = colors;
  if (line.status === 'done') return success('✔');
  if (line.status === 'warning') return warning('!');
  if (line.status === 'error') return error('✘');
  if (nowUs - line.startUs > SPIN_US) line.spin = (line.spin + 1) % SPINNER.length;
  return count(SPINNER[line.spin]!);
}

export function colored(status: Status, text: string, colors: Palette): string {
  const { success, warning, error } = colors;
  if (status === 'done') return success(text);
  if (status === 'warning') return warning(text);
  return status === 'error' ? error(text) : text;
}

export class TtyWriter {
  private readonly title: string;
  private readonly colors: Palette;
  /** Prefix for each event in a dry run. */
  private readonly prefix: string;
  private readonly lines = new Map<string, Line>();
  private isRepeated = false;
  private lineCount = 0;
  private hidesChildren = false;
  private readonly tail: string[] = [];

  constructor(title: string, colors: Palette, prefix: string) {
    this.title = title;
    this.colors = colors;
    this.prefix = prefix;
  }

  event(event: Event, nowUs: number): void {
    record(this.lines, event, nowUs);
  }

  say(message: string): void {
    this.tail.push(message);
  }

  /** The messages to print after the final frame. */
  ending(): string {
    return this.tail.map((text) => `${text}\n`).join('');
  }

  draw(nowUs: number, width: number, height: number): string {
    const lines = [...this.lines.values()];
    if (lines.length === 0) return '';
    let text = '\x1b[1A'.repeat(this.lineCount + 1);
    if (!this.isRepeated) text += '\x1b[1B';
    this.isRepeated = true;
    text += '\x1b[0G\x1b[?25l';
    const finished = lines.filter(({ status }) => status !== 'working').length;
    const head = `[+] ${this.title} ${finished}/${lines.length}`;
    const isAll = this.lineCount !== 0 && finished === this.lineCount;
    text += `${isAll ? this.colors.done(head) : head}\n`;
    const padding = paddingOf(lines);
    if (lines.length > height - 2) this.hidesChildren = true;
    let count = 0;
    for (const line of lines) {
      if (line.parent !== '') continue;
      text += this.lineText(line, '', width, padding, nowUs);
      count++;
      if (this.hidesChildren) continue;
      for (const child of lines) {
        if (child.parent !== line.id) continue;
        text += this.lineText(child, '  ', width, padding, nowUs);
        count++;
      }
    }
    for (let i = count; i < this.lineCount && count < height - 2; i++, count++)
      text += `${' '.repeat(width)}\n`;
    this.lineCount = count;
    return `${text}\x1b[?25h`;
  }

  private lineText(line: Line, pad: string, width: number, padding: number, nowUs: number): string {
    const { colors } = this;
    const { startUs, status } = line;
    const endUs = status === 'working' ? nowUs : (line.endUs ?? startUs);
    const text = `${line.id} ${this.childrenOf(line)}${line.text}`;
    // Real Compose measures this text in bytes, not characters.
    const length = byteLength(text);
    const longest = width - length - padding - 15;
    const { statusText } = line;
    const shown =
      longest > 0 && statusText.length > longest
        ? `${statusText.slice(0, longest)}...`
        : statusText;
    const left =
      `${pad} ${spinner(line, colors, nowUs)}${this.prefix} ${text}` +
      `${' '.repeat(Math.max(0, padding - length))} ${colored(status, shown, colors)}`;
    const timer = colors.done(`${((endUs - startUs) / 1e6).toFixed(1)}s `);
    const room = width - visibleLength(left) - visibleLength(timer);
    return `${left}${' '.repeat(Math.max(0, room))}${timer}\n`;
  }

  /** Progress of a running step's children, such as `[⣿⣿⠀]  1.2MB / 3MB   `. */
  private childrenOf({ id, status }: Line): string {
    if (status !== 'working') return '';
    const children = [...this.lines.values()].filter(({ parent }) => parent === id);
    if (children.length === 0) return '';
    const { bars, sizes } = progressOf(children);
    return `[${this.colors.success(bars)}]${sizes} `;
  }
}

/**
 * Returns the width of the column that holds each line's ID and text. This is a running maximum over the lines,
 * from which 2 is subtracted after each child line (such as a layer under its service).
 */
function paddingOf(lines: readonly Line[]): number {
  let padding = 0;
  for (const { id, text, parent } of lines) {
    padding = Math.max(padding, byteLength(`${id} ${text}`));
    if (parent !== '') padding -= 2;
  }
  return padding;
}

const byteLength = (text: string) => encodeUtf8(text).length;
// oxlint-disable-next-line no-control-regex
const visibleLength = (text: string) => [...text.replace(/\x1b[^m]*m/g, '')].length;
