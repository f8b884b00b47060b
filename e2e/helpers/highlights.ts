/** Checks that the objects that a lab step highlights are fully visible in the picture. */
import type { Page } from '@playwright/test';
import { expectNone } from './expect-none.ts';
import type { LabStep } from '../../src/labs/lab/lab.ts';

const VISIBLE = 'visible';
const ABSENT = 'not drawn';
/** The time for a view to load and for the cluster's state to reach it. */
const START_MS = 1500;
const END_MS = 4000;

/** Returns a status for each highlighted object: that it is visible, or why it isn't. Runs in the page. */
function inspect(objects: readonly string[]): string[] {
  const picture = document.querySelector('.canvas-view')!;
  const problemOf = (element: Element): string | undefined => {
    const { left, top, right, bottom, width, height } = element.getBoundingClientRect();
    if (
      width * height === 0 ||
      !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
    )
      return 'hidden';
    for (let box = element.parentElement; box && picture.contains(box); box = box.parentElement) {
      if (box !== picture && getComputedStyle(box).overflow === 'visible') continue;
      const frame = box.getBoundingClientRect();
      const overhang = Math.max(
        frame.left - left,
        frame.top - top,
        right - frame.right,
        bottom - frame.bottom,
      );
      if (overhang > 1) return `clipped by ${Math.round(overhang)} px in .${box.className}`;
    }
    // Test the element's center and a point near each edge. Skip the corners, which may be rounded.
    const x = left + width / 2;
    const y = top + height / 2;
    const points = [
      [x, y],
      [left + 3, y],
      [right - 3, y],
      [x, top + 3],
      [x, bottom - 3],
    ] as const;
    for (const point of points) {
      const front = document.elementFromPoint(point[0], point[1])!;
      const other = front.closest('[data-object]');
      const inner = other?.getBoundingClientRect();
      // A smaller object drawn on top, such as a port on a node's border, doesn't count as covering this one.
      const isOnIt = inner !== undefined && inner.width * inner.height < width * height;
      const cover = front.closest('[data-object], button, a, aside, dialog, iframe, .corner-note');
      // Buttons can't nest, so a card's own Why? button is its sibling.
      const card = element.closest('.host-slot') ?? element;
      if (cover && !isOnIt && !card.contains(cover) && !cover.contains(element))
        return `covered by ${cover.getAttribute('data-object') ?? `.${cover.className}`}`;
    }
    return undefined;
  };
  return objects.map((object) => {
    const elements = [...picture.querySelectorAll(`[data-highlighted~="${CSS.escape(object)}"]`)];
    const problems = elements.map(problemOf);
    return problems.includes(undefined) ? 'visible' : (problems[0] ?? 'not drawn');
  });
}

/**
 * Checks that each object that a lab step highlights is visible at the step's start or end. An object that is
 * in the diagram at the end must be visible then.
 */
export class HighlightWatch {
  private readonly page: Page;
  private readonly step: LabStep;
  private readonly objects: readonly string[];
  private atStart: readonly string[] = [];

  constructor(page: Page, step: LabStep) {
    this.page = page;
    this.step = step;
    this.objects = step.show?.highlight ?? [];
  }

  /** Waits for the view to draw something, but not for objects that the step has yet to create. */
  async lookAtStart(): Promise<void> {
    if (this.objects.length === 0) return;
    const { page } = this;
    const drawn = page
      .locator('.canvas-view :is([data-object], .lens-empty, .container-facts)')
      .first();
    await drawn.waitFor({ timeout: START_MS }).catch(() => undefined);
    // Wait for the page to highlight new objects, which it does every 100 ms.
    await page.waitForTimeout(200);
    this.atStart = await page.evaluate(inspect, this.objects);
  }

  /** Asserts that those highlighted objects that are drawn now need no scrolling. */
  async expectDrawnInView(place: string): Promise<void> {
    const misses = async () =>
      (await this.page.evaluate(inspect, this.objects)).flatMap((status, i) =>
        status === VISIBLE || status === ABSENT ? [] : `${this.objects[i]} is ${status}`,
      );
    await expectNone(misses, `highlights at ${place}`, END_MS);
  }

  /**
   * Asserts that the step's highlighted objects were visible. A failure doesn't stop the test, so one run
   * reports every step.
   */
  async expectAtEnd(): Promise<void> {
    if (this.objects.length === 0) return;
    // The diagram of a broken run takes the picture's place.
    const isReplaced = await this.page.locator('.broken-run').isVisible();
    const misses = async () => {
      const atEnd = await this.page.evaluate(inspect, this.objects);
      return this.objects.flatMap((object, i) => {
        const start = this.atStart[i];
        const end = atEnd[i];
        const isShown = end === VISIBLE || (start === VISIBLE && (isReplaced || end === ABSENT));
        return isShown ? [] : `${object} is ${start} at the start, and ${end} at the end`;
      });
    };
    await expectNone(misses, `highlights of "${this.step.title}"`, END_MS);
  }
}
