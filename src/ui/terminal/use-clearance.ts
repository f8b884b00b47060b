/**
 * Keeps a note that floats over the terminal off the last command's output, and off the editor.
 * Untranslated: selectors.
 */
import { useEffect } from 'react';
import { useShownNote } from '../kit/Note.tsx';
import { observeSize } from '../kit/use-size.ts';
import { useCluster } from '../state/cluster-store.ts';
import { usePage } from '../state/page-store.ts';
import { useIsEditing } from './editor/EditorPlace.tsx';
import { frontTerminal } from './terminal-session.ts';

/** A node's prompt, followed by a command. */
const COMMAND = /^\[[\w.-]+\] .*?[#$] \S/;
const GAP_PX = 4;
const MARGIN_PX = 12;
const LEAST_WIDTH_PX = 220;

function boxOf(selector: string): DOMRect | undefined {
  const box = document.querySelector(selector)?.getBoundingClientRect();
  return box && box.height > 0 && box.x < innerWidth ? box : undefined;
}

/** The top and bottom of the rows in which the last command, or the next one, has text to the right of `x`. */
function outputBeyond(x: number) {
  const { element, cols, rows, buffer } = frontTerminal().terminal;
  const screen = element?.querySelector('.xterm-screen')?.getBoundingClientRect();
  if (!screen) return undefined;
  const { baseY, cursorY, viewportY } = buffer.active;
  const textOf = (row: number, column = 0) =>
    buffer.active
      .getLine(viewportY + row)
      ?.translateToString(true, column)
      .trimEnd() ?? '';
  const all = Array.from({ length: rows }, (_, row) => row);
  const start = all.findLast(
    (row) => row < baseY + cursorY - viewportY && COMMAND.test(textOf(row)),
  );
  const column = Math.max(0, Math.floor(((x - screen.x) / screen.width) * cols));
  const long = all.slice(start).filter((row) => textOf(row, column) !== '');
  if (long.length === 0) return undefined;
  const topOf = (row: number) => screen.y + (row * screen.height) / rows;
  return { top: topOf(long[0]!), bottom: topOf(long.at(-1)! + 1), screen };
}

/** The note's top: where it is, where it usually is, next to the output, or else at the bottom of the picture. */
function topFor({ x, y, height }: DOMRect, usual: number): number {
  const output = outputBeyond(x);
  if (!output) return y;
  const { top, bottom, screen } = output;
  const isClear = (at: number) => at + height <= top || at >= bottom;
  const beside = [bottom + GAP_PX, top - GAP_PX - height].filter(
    (at) => at >= screen.y && at + height <= screen.bottom,
  );
  const floor = (boxOf('.time-note') ?? boxOf('.timeline'))?.y ?? boxOf('.canvas')?.bottom ?? top;
  return [y, usual, ...beside].find(isClear) ?? Math.max(GAP_PX, floor - 2 * GAP_PX - height);
}

function keepClear(place: HTMLElement): () => void {
  let shift = 0;
  let editor: HTMLElement | null = null;
  const update = () => {
    const room = boxOf('.editor-column + .canvas')?.width ?? 0;
    place.style.maxWidth = room >= LEAST_WIDTH_PX ? `${room - 2 * MARGIN_PX}px` : '';
    const box = place.getBoundingClientRect();
    // In a narrow window, the editor has the terminal's place, and gives up its last lines.
    editor = document.querySelector('.cards .editor');
    const covered = editor ? editor.getBoundingClientRect().bottom - box.y + GAP_PX : 0;
    editor?.style.setProperty('padding-bottom', `${box.height > 0 ? Math.max(0, covered) : 0}px`);
    shift = editor || box.height === 0 ? 0 : Math.round(shift + topFor(box, box.y - shift) - box.y);
    place.style.translate = `0 ${shift}px`;
  };
  const drawing = frontTerminal().terminal.onRender(update);
  const stop = observeSize(place, update);
  return () => {
    stop();
    drawing.dispose();
    place.style.translate = place.style.maxWidth = '';
    editor?.style.removeProperty('padding-bottom');
  };
}

/** `place` is the element that positions the note, or null while there is none. */
export function useClearance(place: HTMLElement | null | undefined): void {
  const shells = usePage((s) => s.shells);
  const card = usePage((s) => s.card);
  const isReady = useCluster((s) => s.model.nodes.length > 0);
  const isEditing = useIsEditing();
  const note = useShownNote();
  useEffect(
    () => (place && isReady ? keepClear(place) : undefined),
    [place, isReady, shells, card, isEditing, note],
  );
}
