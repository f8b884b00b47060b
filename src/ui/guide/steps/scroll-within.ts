/** Scrolling inside one pane. `scrollIntoView` would also switch a phone's card, and shift clipped scenes. */

/** Leaves room for an outline. */
const MARGIN = 6;

/** The distance to scroll so that a span is inside a window. If it doesn't fit, its start is. */
function overhang(start: number, end: number, from: number, to: number): number {
  return Math.min(start - MARGIN - from, Math.max(0, end + MARGIN - to));
}

/** Scrolls the scroll boxes from `element` up to `pane`, just enough to show the element. */
export function scrollWithin(element: Element, pane: Element): void {
  for (let box = element.parentElement; box && pane.contains(box); box = box.parentElement) {
    if (!/auto|scroll/.test(getComputedStyle(box).overflow)) continue;
    const inner = element.getBoundingClientRect();
    const outer = box.getBoundingClientRect();
    box.scrollBy(
      overhang(inner.left, inner.right, outer.left, outer.right),
      overhang(inner.top, inner.bottom, outer.top, outer.bottom),
    );
  }
}
