/** The room that the view and the terminals ask for, and the user's choice between them. */
import { useLayoutEffect } from 'react';
import { create } from 'zustand';

/** A program that paints the whole terminal. `watch` runs beside the picture, and the others in its place. */
export type ScreenProgram = 'watch' | 'full';

/** The heights in pixels that the user dragged the divider to. */
export interface Divider {
  readonly terminals: number;
  readonly picture: number;
  /** The height that the view needed then. The user has overruled that much. */
  readonly needed: number;
}

interface RoomState {
  /** The heights below which the visible views are unreadable. */
  readonly needs: readonly { readonly px: number }[];
  readonly timelinePx: number;
  /** The height of a terminal's row, once it is measured. */
  readonly rowPx: number;
  /** By `NODE/SLOT`. */
  readonly programs: Readonly<Record<string, ScreenProgram | undefined>>;
  readonly divider: Divider | undefined;
}

/** The position to which the user dragged the divider above the terminals. */
const KEY = 'drydock.divider';

function storedDivider(): Divider | undefined {
  try {
    const { terminals, picture, needed } = JSON.parse(localStorage.getItem(KEY) ?? '{}') as Divider;
    const divider = { terminals, picture, needed };
    return Object.values(divider).every(Number.isFinite) ? divider : undefined;
  } catch {
    return undefined;
  }
}

export const useRooms = create<RoomState>(() => ({
  needs: [],
  timelinePx: 0,
  rowPx: 17,
  programs: {},
  divider: storedDivider(),
}));

/** Keeps `px` of height for a view that would be unreadable with less. It must not depend on the view's height. */
export function useNeededHeight(px: number): void {
  useLayoutEffect(() => {
    const need = { px };
    useRooms.setState(({ needs }) => ({ needs: [...needs, need] }));
    return () => useRooms.setState(({ needs }) => ({ needs: needs.filter((one) => one !== need) }));
  }, [px]);
}

export const noteTimelineHeight = (timelinePx: number): void => useRooms.setState({ timelinePx });
export const noteRowHeight = (rowPx: number): void => useRooms.setState({ rowPx });
export const noteProgram = (shell: string, program: ScreenProgram | undefined): void =>
  useRooms.setState(({ programs }) => ({ programs: { ...programs, [shell]: program } }));

export function rememberDivider(divider: Divider): void {
  useRooms.setState({ divider });
  try {
    localStorage.setItem(KEY, JSON.stringify(divider));
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}
