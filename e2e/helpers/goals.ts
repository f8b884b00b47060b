/** Checks that a lab's unmet goals can be read beside the picture and the terminal. */
import type { Page } from '@playwright/test';
import { expectNone } from './expect-none.ts';

/** Lists what is cut off or covered. Runs in the page. */
function hiddenParts(): string[] {
  const isHidden = (element: Element) => {
    if (element.matches('.check')) element.scrollIntoView({ block: 'nearest' });
    const { left, width, top, bottom } = element.getBoundingClientRect();
    const isAt = (y: number) => element.contains(document.elementFromPoint(left + width / 4, y));
    return !isAt(top + 2) || !isAt(bottom - 2);
  };
  const goals = [
    ...document.querySelectorAll('.check:not([data-state="done"], [hidden]), .guide-next'),
  ];
  const isLow = (selector: string) => document.querySelector(selector)!.clientHeight < 60;
  return [
    ...goals.filter(isHidden).map(({ textContent }) => textContent),
    ...['.guide-body', '.canvas-view', '.terminals'].filter(isLow),
    ...(innerWidth > 720 || document.querySelector('.xterm-rows > :nth-child(3)')
      ? []
      : ['three terminal rows']),
  ];
}

export async function expectGoalsInView(page: Page, place: string): Promise<void> {
  // A pointer that rests where it last clicked could open a term's tooltip over the goals.
  await page.mouse.move(0, 0);
  await expectNone(() => page.evaluate(hiddenParts), `out of view at ${place}`, 2000);
}
