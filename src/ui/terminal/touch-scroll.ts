/** Scrolling with a finger, which xterm 6.0.0 lacks. The `touch-action` in terminal.css leaves the swipe to us. */
import type { Terminal } from '@xterm/xterm';

/** Uses pointer events, because touch events stop when the row under the finger is redrawn. */
export function scrollByTouch(terminal: Terminal, element: HTMLElement): void {
  let anchorY = 0;
  const isFinger = ({ pointerType, isPrimary }: PointerEvent) =>
    pointerType === 'touch' && isPrimary;
  element.addEventListener('pointerdown', (event) => {
    if (isFinger(event)) anchorY = event.clientY;
  });
  element.addEventListener('pointermove', (event) => {
    // xterm's scrollbar handles its own drags.
    if (!isFinger(event) || (event.target as Element).closest('.scrollbar')) return;
    const rowHeight = element.querySelector('.xterm-screen')!.clientHeight / terminal.rows;
    const rows = Math.trunc((anchorY - event.clientY) / rowHeight);
    if (!rows) return;
    // Not before the first row, so that a tap still reaches links.
    element.setPointerCapture(event.pointerId);
    anchorY -= rows * rowHeight;
    terminal.scrollLines(rows);
  });
}
