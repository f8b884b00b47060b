/**
 * Moves a note that floats over the terminal off the last lines of output, which hold the error that it
 * explains.
 */
import { useEffect } from 'react';
import { observeSize } from '../../kit/use-size.ts';
import { frontTerminal } from '../../terminal/terminal-session.ts';

/** The rows above the cursor that count as the end of the output. */
const LAST_ROWS = 4;
const GAP_PX = 2;

/** The note's distance from its usual place: none, below the output if there is room, or else above it. */
function shiftOf(note: HTMLElement, shift: number): number {
  const { element, cols, rows, buffer } = frontTerminal().terminal;
  const screen = element?.querySelector('.xterm-screen')?.getBoundingClientRect();
  if (!screen) return 0;
  const { x, y, height } = note.getBoundingClientRect();
  const { baseY, cursorY } = buffer.active;
  const column = Math.floor(((x - screen.x) / screen.width) * cols);
  const long = Array.from({ length: LAST_ROWS }, (_, i) => cursorY - LAST_ROWS + i).filter(
    (row) =>
      row >= 0 &&
      buffer.active
        .getLine(baseY + row)
        ?.translateToString(true, column)
        .trim(),
  );
  if (long.length === 0) return 0;
  const topOf = (row: number) => screen.y + (row * screen.height) / rows;
  const usual = y - shift;
  const above = topOf(long[0]!) - GAP_PX - height;
  const below = topOf(long.at(-1)! + 1) + GAP_PX;
  if (above >= usual) return 0;
  return (below + height <= screen.bottom ? below : above) - usual;
}

export function useClearance(note: HTMLElement | null): void {
  useEffect(() => {
    const place = note?.closest<HTMLElement>('.app-terminals .adviser-place');
    if (!note || !place) return undefined;
    let shift = 0;
    const stop = observeSize(note, () => {
      shift = Math.round(shiftOf(note, shift));
      place.style.translate = `0 ${shift}px`;
    });
    return () => {
      stop();
      place.style.translate = '';
    };
  }, [note]);
}
