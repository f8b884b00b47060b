/** Layout checks for the picture: no overlap, no clipped text, no small labels and no scrolling. */
import type { Page } from '@playwright/test';
import { expectNone } from './expect-none.ts';

export const SIZES = [
  { width: 1366, height: 657 },
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
] as const;

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}
interface Measured {
  readonly name: string;
  readonly box: Box;
}
interface Label extends Measured {
  /** The font size on screen, after zoom. */
  readonly px: number;
  /** The part of the screen that the label's ancestors leave visible. */
  readonly window: Box;
  /** The label is in a list of details, which may scroll. */
  readonly mayScroll: boolean;
  /** The name of the innermost drawn object that has the label. */
  readonly owner: string | undefined;
}
interface Drawn extends Measured {
  readonly window: Box;
  /** The indexes of the drawn objects that contain this one. */
  readonly inside: readonly number[];
}

/** Measures all visible text and all drawn objects. Runs in the page. */
function measure(root: Element): { labels: Label[]; objects: Drawn[] } {
  const boxOf = ({ left, top, right, bottom }: DOMRect): Box => ({ left, top, right, bottom });
  const windowOf = (from: Element | null): Box => {
    let left = 0;
    let top = 0;
    let right = innerWidth;
    let bottom = innerHeight;
    for (let at = from; at; at = at.parentElement) {
      if (at !== root && getComputedStyle(at).overflow === 'visible') continue;
      const box = at.getBoundingClientRect();
      [left, top] = [Math.max(left, box.left), Math.max(top, box.top)];
      [right, bottom] = [Math.min(right, box.right), Math.min(bottom, box.bottom)];
    }
    return { left, top, right, bottom };
  };
  const zoomOf = (element: Element): number => {
    if (element instanceof SVGGraphicsElement) {
      const { a, b } = element.getScreenCTM()!;
      return Math.hypot(a, b);
    }
    const { width, height } = element.getBoundingClientRect();
    const { offsetWidth, offsetHeight } = element as HTMLElement;
    const zoom = Math.hypot(width, height) / Math.hypot(offsetWidth, offsetHeight);
    // `offsetWidth` is rounded, which makes the zoom of a narrow element imprecise, so use its parent's zoom.
    return offsetWidth < 100 && element !== root ? zoomOf(element.parentElement!) : zoom;
  };
  const isShown = (element: Element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    !element.closest('.visually-hidden, option, title, desc');
  const labels: Label[] = [];
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    const name = text.textContent!.trim();
    const element = text.parentElement!;
    if (name === '' || !isShown(element)) continue;
    const range = document.createRange();
    range.selectNode(text);
    const px = parseFloat(getComputedStyle(element).fontSize) * zoomOf(element);
    const mayScroll = element.closest('[data-scrolls]') !== null;
    const owner = element.closest('[data-object]')?.getAttribute('data-object') ?? undefined;
    for (const line of range.getClientRects())
      labels.push({ name, box: boxOf(line), px, window: windowOf(element), mayScroll, owner });
  }
  const drawn = [...root.querySelectorAll('[data-object]:not([data-scrolls] *)')].filter(isShown);
  const objects = drawn.map((element) => ({
    name: element.getAttribute('data-object')!,
    box: boxOf(element.getBoundingClientRect()),
    window: windowOf(element.parentElement),
    inside: drawn.flatMap((other, at) => (other.contains(element) ? at : [])),
  }));
  return { labels, objects };
}

/** A line of text is taller than its glyphs, so the boxes of adjacent lines may touch by this much. */
const SLACK = 3;
const MIN_PX = 12;
/** The marks of faults and failures may lie on an object's border, but not on any text. */
const isMark = (name: string) => /^(fault|failures):/.test(name);

export const common = (a: Box, b: Box): Box => ({
  left: Math.max(a.left, b.left),
  right: Math.min(a.right, b.right),
  top: Math.max(a.top, b.top),
  bottom: Math.min(a.bottom, b.bottom),
});
export const hasArea = ({ left, top, right, bottom }: Box) =>
  right - left > SLACK && bottom - top > SLACK;
export const contains = (outer: Box, inner: Box) =>
  inner.left >= outer.left - 1 &&
  inner.right <= outer.right + 1 &&
  inner.top >= outer.top - SLACK &&
  inner.bottom <= outer.bottom + SLACK;

/**
 * Describes every layout problem in the element that `selector` matches. If `hasObjects` is false, only the
 * element's text is checked.
 */
export async function layoutProblems(
  page: Page,
  selector = '.canvas',
  { minPx = MIN_PX, hasObjects = true } = {},
): Promise<string[]> {
  const { labels, objects } = await page.locator(selector).evaluate(measure);
  const problems: string[] = [];
  labels.forEach(({ name, box, px, window, mayScroll }, at) => {
    if (px < minPx - 0.15) problems.push(`"${name}" is ${px.toFixed(1)} px`);
    const room = mayScroll ? { ...window, top: -Infinity, bottom: Infinity } : window;
    if (!contains(room, box)) problems.push(`"${name}" is clipped`);
    for (const other of labels.slice(0, at))
      if (hasArea(common(common(box, window), common(other.box, other.window))))
        problems.push(`"${name}" overlaps "${other.name}"`);
  });
  (hasObjects ? objects : []).forEach(({ name, box, window, inside }, at) => {
    if (!contains(window, box)) problems.push(`${name} is out of view`);
    for (const label of isMark(name) ? labels : [])
      if (label.owner !== name && hasArea(common(box, label.box)))
        problems.push(`${name} covers "${label.name}"`);
    objects.slice(0, at).forEach((other, before) => {
      if (isMark(name) !== isMark(other.name)) return;
      // An object entirely inside another, such as a task inside its node, doesn't count as an overlap.
      const isNested =
        inside.includes(before) || contains(other.box, box) || contains(box, other.box);
      if (!isNested && hasArea(common(box, other.box)))
        problems.push(`${name} overlaps ${other.name}`);
    });
  });
  return [...new Set(problems)];
}

/** Checks the layout once transitions have ended. A failure doesn't stop the test, so it reports every view. */
export async function expectToFit(page: Page, what: string, selector?: string): Promise<void> {
  await expectNone(() => layoutProblems(page, selector), what, 2500);
}
