/**
 * On the stage a lens is zoomed: the browser then measures in pixels of the window, and draws in the lens's own.
 */

/** Browsers that do not tell it measure in the lens's own. */
// oxlint-disable-next-line no-restricted-properties -- guarded
export const zoomOf = (element: Element): number => element.currentCSSZoom || 1;

export function boxOf(element: Element): DOMRect {
  const { x, y, width, height } = element.getBoundingClientRect();
  const zoom = zoomOf(element);
  return new DOMRect(x / zoom, y / zoom, width / zoom, height / zoom);
}

/** Where the mouse is, from the element's corner. */
export function pointIn(element: Element, mouse: Pick<MouseEvent, 'clientX' | 'clientY'>) {
  const { left, top } = boxOf(element);
  const zoom = zoomOf(element);
  return { x: mouse.clientX / zoom - left, y: mouse.clientY / zoom - top };
}
