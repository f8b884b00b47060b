/** The work in the terminals that needs more room than they usually have. */
import { usePage } from '../state/page-store.ts';
import { useRooms, type ScreenProgram } from '../state/room-store.ts';
import { idOf } from '../state/shells.ts';
import { useEditor } from './editor/editor-store.ts';

/** The lines of a file that fit beside a small terminal. */
const SHORT_FILE = 4;

/** The program that paints one of the visible terminals. */
export function useProgram(): ScreenProgram | undefined {
  const panes = usePage((s) => s.shells.panes);
  const programs = useRooms((s) => s.programs);
  const visible = panes.map((shell) => programs[idOf(shell)]);
  return visible.includes('full') ? 'full' : visible.find(Boolean);
}

/** Whether the picture folds away in a layout without a divider, as in an embed or on the stage. */
export function useFoldsPicture(): boolean {
  const hasLongFile = useEditor(({ lines }) => lines > SHORT_FILE);
  return useProgram() === 'full' || hasLongFile;
}
