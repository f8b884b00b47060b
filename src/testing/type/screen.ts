/**
 * What a terminal shows, drawn by xterm's headless emulator, so that what was rewritten in place is read as it
 * stands. The shell tells of each prompt, and how the command before it ended, by the sequence that
 * terminals know for this (OSC 133 D).
 */
import xterm from '@xterm/headless';

const SCROLLBACK = 50_000;

/** Makes bash tell of its prompts; read by every login shell. */
export const TELLING_PROFILE = `PROMPT_COMMAND='printf "\\e]133;D;%s\\a" $?'\n`;
const TOLD = '\u001b]133;D;';

interface Spot {
  readonly row: number;
  readonly column: number;
}

export class Screen {
  private readonly terminal: InstanceType<typeof xterm.Terminal>;
  private mark: ReturnType<InstanceType<typeof xterm.Terminal>['registerMarker']> | undefined;
  /** Where the cursor stood at the mark. */
  private column = 0;
  /** Where the last prompt began, if one came since the mark. */
  private prompt: Spot | undefined;
  /** How the last command ended, if a prompt came since the mark. */
  exitCode: number | undefined;

  /** `answer`: what the terminal itself says when a program asks it something. */
  constructor(columns: number, rows: number, answer: (data: string) => void) {
    this.terminal = new xterm.Terminal({
      cols: columns,
      rows,
      scrollback: SCROLLBACK,
      allowProposedApi: true,
    });
    this.terminal.onData(answer);
    this.terminal.parser.registerOscHandler(133, (data) => {
      if (!data.startsWith('D;')) return false;
      this.exitCode = Number(data.slice(2));
      this.prompt = this.cursor();
      return true;
    });
  }

  static tellsPrompt(text: string, from: number): boolean {
    return text.includes(TOLD, from);
  }

  write(text: string): Promise<void> {
    return new Promise((done) => this.terminal.write(text, done));
  }

  /** From here on the lines are new. Those below a program that has the whole screen wait for its end. */
  begin(): void {
    if (this.terminal.buffer.active.type === 'normal') {
      this.mark?.dispose();
      this.mark = this.terminal.registerMarker(0);
    }
    this.column = this.cursor().column;
    this.prompt = undefined;
    this.exitCode = undefined;
  }

  /**
   * The lines since the mark, without blanks at their ends and the prompt that waits now, nor the one that was
   * typed. A program that took the whole screen shows all of it.
   */
  lines(typed?: string): string[] {
    const { active } = this.terminal.buffer;
    if (active.type === 'alternate') return this.read({ row: 0, column: 0 }, undefined);
    const start = this.mark && !this.mark.isDisposed ? this.mark.line : Infinity;
    // A screen that was cleared begins anew.
    const isCleared = start > this.cursor().row;
    let row = isCleared ? active.baseY : start;
    if (typed !== undefined && !isCleared) {
      const end = this.column + typed.length;
      // A line that fills its last row leaves the cursor on the next, where the answer then begins.
      if (end % this.terminal.cols === 0) row += end / this.terminal.cols;
      else {
        do row++;
        while (active.getLine(row)?.isWrapped);
      }
    }
    return this.read({ row, column: 0 }, this.prompt);
  }

  private cursor(): Spot {
    const { active } = this.terminal.buffer;
    return { row: active.baseY + active.cursorY, column: active.cursorX };
  }

  /** Lines that were too long for the screen are whole again. */
  private read(from: Spot, to: Spot | undefined): string[] {
    const { active } = this.terminal.buffer;
    const lines: string[] = [];
    const last = to?.row ?? active.length - 1;
    for (let row = from.row; row <= last; row++) {
      const line = active.getLine(row);
      if (!line || (row === to?.row && to.column === 0)) break;
      const text = line.translateToString(false, 0, row === to?.row ? to.column : undefined);
      if (line.isWrapped && lines.length > 0) lines.push(lines.pop()! + text);
      else lines.push(text);
    }
    const trimmed = lines.map((line) => line.trimEnd());
    while (trimmed.at(-1) === '') trimmed.pop();
    return trimmed;
  }
}
