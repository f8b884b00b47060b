/** A terminal's size: fitted to its pane, told to its node, and changed for a moment to draw what doesn't fit. */
import { FitAddon } from '@xterm/addon-fit';
import type { Terminal } from '@xterm/xterm';
import type { TerminalSize } from '../../host/index.ts';
import { useCluster } from '../state/cluster-store.ts';
import { noteRowHeight } from '../state/room-store.ts';
import { useSeek } from '../state/seek.ts';

// eslint-disable-next-line no-control-regex
const CURSOR_UP = /\x1b\[(\d+)A/g;
/** The most progress rows that are updated in the scrollback. */
const MAX_PROGRESS_ROWS = 200;
/** The time that the page takes to make room for a full-screen program. */
const LAYOUT_MS = 150;

const isReplaying = () =>
  useSeek.getState().underway || useCluster.getState().knownUntil !== undefined;

export class TerminalSizer {
  private readonly terminal: Terminal;
  private readonly tellNode: (size: TerminalSize) => void;
  private readonly addon = new FitAddon();
  /** The number of writes that need another size than the pane's. */
  private borrowed = 0;
  /** The size in the pane, while another is borrowed. */
  private own: TerminalSize;
  /** Whether the node may know another size. */
  private isUntold = false;
  private isGone = false;
  private readonly stops: (() => void)[];

  constructor(terminal: Terminal, tellNode: (size: TerminalSize) => void) {
    this.terminal = terminal;
    this.tellNode = tellNode;
    this.own = { cols: terminal.cols, rows: terminal.rows };
    terminal.loadAddon(this.addon);
    const catchUp = () => this.isUntold && !isReplaying() && this.tell();
    this.stops = [useSeek.subscribe(catchUp), useCluster.subscribe(catchUp)];
  }

  get size(): TerminalSize {
    return this.own;
  }

  /** Fits the terminal to its pane. With `keepsRows`, only its width. */
  fit(keepsRows = false): void {
    // A new pane has no width at first. Fitting to it would cut the prompt and overflow the scrollback.
    const wanted =
      this.terminal.element?.parentElement?.clientWidth && this.addon.proposeDimensions();
    if (!wanted || !wanted.cols || !wanted.rows) return;
    const { cols } = wanted;
    const rows = keepsRows ? this.own.rows : wanted.rows;
    if (cols === this.own.cols && rows === this.own.rows) return;
    this.own = { cols, rows };
    if (this.borrowed === 0) this.terminal.resize(cols, rows);
    this.isUntold = true;
    // A replay keeps the sizes that it recorded: at another size, the same keys can edit another line.
    if (!isReplaying()) this.tell();
  }

  /** Tells the node a size that was held back. */
  tell(): void {
    if (!this.isUntold) return;
    this.isUntold = false;
    this.tellNode(this.own);
  }

  /** Reports the height of a row to the layout. It depends on the font, the browser and the zoom. */
  measure(): void {
    const screen = this.terminal.element?.querySelector<HTMLElement>('.xterm-screen');
    // The style's height is rounded. The computed one would lag behind it during a transition.
    const height = parseFloat(screen?.style.height ?? '');
    if (height) noteRowHeight(Math.ceil((height - 0.5) / this.terminal.rows));
  }

  /**
   * Writes output. Progress bars move the cursor up to their row, and stop at the top of the screen. They get a
   * taller screen for that write, or those in the scrollback would stay blank.
   */
  write(text: string, done: () => void): void {
    const rows = rowsOfProgress(text);
    if (rows <= this.own.rows) this.terminal.write(text, done);
    else this.writeAt({ ...this.own, rows }, text, (giveBack) => (giveBack(), done()));
  }

  /** Writes a replay's output at the size that it was printed for. xterm rewraps it afterward. */
  rewrite(text: string, recorded: TerminalSize | undefined, hasProgram: () => boolean): void {
    const { cols, rows } = recorded ?? this.own;
    this.isUntold = cols !== this.own.cols || rows !== this.own.rows;
    // A full-screen program doesn't repaint in the past, so it must not lose rows before its pane has grown.
    this.writeAt({ cols, rows: Math.max(rows, rowsOfProgress(text)) }, text, (giveBack) =>
      hasProgram() ? setTimeout(giveBack, LAYOUT_MS) : giveBack(),
    );
    if (!isReplaying()) this.tell();
  }

  private writeAt(size: TerminalSize, text: string, then: (giveBack: () => void) => unknown): void {
    // Earlier output may still be waiting, and is meant for the earlier size.
    this.terminal.write('', () => {
      this.borrowed++;
      if (!this.isGone) this.terminal.resize(size.cols, size.rows);
    });
    this.terminal.write(text, () =>
      then(() => {
        if (--this.borrowed === 0 && !this.isGone)
          this.terminal.resize(this.own.cols, this.own.rows);
      }),
    );
  }

  dispose(): void {
    this.isGone = true;
    for (const stop of this.stops) stop();
  }
}

function rowsOfProgress(text: string): number {
  let rows = 0;
  for (const [, up] of text.matchAll(CURSOR_UP))
    if (Number(up) < MAX_PROGRESS_ROWS) rows = Math.max(rows, Number(up) + 1);
  return rows;
}
