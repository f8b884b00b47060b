/** The scene's context menu: whether it is open, where, and for which object. */
import { create } from 'zustand';
import type { Selection } from '../../state/page-store';
import type { Point } from './layout';

export interface OpenMenu {
  /** Undefined for the whole cluster. */
  readonly target: Selection;
  readonly at: Point;
}

export const useMenu = create<{ readonly menu: OpenMenu | undefined }>(() => ({ menu: undefined }));

export function openMenu(event: MouseEvent | React.MouseEvent, target: Selection): void {
  event.preventDefault();
  event.stopPropagation();
  useMenu.setState({ menu: { target, at: { x: event.clientX, y: event.clientY } } });
}

export const closeMenu = (): void => useMenu.setState({ menu: undefined });
