/** Detection of a full-screen program. It reads the screen, so it works over ssh and in replays. */
import type { Terminal } from '@xterm/xterm';
import type { ScreenProgram } from '../state/room-store.ts';

const WATCH_HEADER = /^Every [\d.]+s: /;
/** `top` and BusyBox's `watch` paint over the normal screen. Only their header sets them apart from `clear`. */
const TOP_HEADER = /^(top - \d|Mem: \d+K used)/;
const PROMPT = /[#$] /;

/** Reports each change. `typed` returns the last line that was entered. */
export function followProgram(
  terminal: Terminal,
  typed: () => string,
  report: (program: ScreenProgram | undefined) => void,
) {
  let program: ScreenProgram | undefined;
  /** Whether `program` is on the normal screen. */
  let isPainted = false;
  let wentHome = false;
  terminal.parser.registerCsiHandler({ final: 'H' }, ([row = 1]) => {
    wentHome ||= Number(row) <= 1;
    return false;
  });

  function onScreen(): ScreenProgram | undefined {
    const { active } = terminal.buffer;
    const rowAt = (y: number) => active.getLine(active.baseY + y);
    const header = rowAt(0)?.translateToString(true) ?? '';
    const isWatch = WATCH_HEADER.test(header);
    if (active.type === 'alternate')
      return isWatch ? 'watch' : (program ?? (/\bwatch\s/.test(typed()) ? 'watch' : 'full'));
    const beforeCursor = rowAt(active.cursorY)?.translateToString(false, 0, active.cursorX) ?? '';
    if (PROMPT.test(beforeCursor)) return undefined;
    if (wentHome) return isWatch ? 'watch' : TOP_HEADER.test(header) ? 'full' : undefined;
    return isPainted ? program : undefined;
  }

  function look(): void {
    const now = onScreen();
    isPainted = now !== undefined && terminal.buffer.active.type === 'normal';
    wentHome = false;
    if (now !== program) report((program = now));
  }
  terminal.onWriteParsed(look);
  return {
    /** Whether a program has the screen, after all that has been parsed so far. */
    isRunning: (): boolean => {
      look();
      return program !== undefined;
    },
  };
}
