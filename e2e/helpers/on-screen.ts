/** The words and controls that a person sees without scrolling. */
import type { Page } from '@playwright/test';

interface OnScreen {
  /** Includes numbers, the labels in pictures, and a text field's value or placeholder. */
  readonly words: string[];
  /** Each control's label. */
  readonly controls: string[];
}

/**
 * Lists what is in the viewport, outside the elements that match the selector `except`. A word or control doesn't
 * count if its center is hidden, clipped or covered, or if it is behind a modal dialog.
 */
export async function onScreen(page: Page, except = ':not(*)'): Promise<OnScreen> {
  await page.evaluate(() => document.fonts.ready);
  return page.evaluate(readScreen, except);
}

/** Runs in the page. */
function readScreen(except: string): OnScreen {
  const CONTROLS = `a[href], button, input, select, textarea, summary, label:has(input.visually-hidden),
    [role=button], [role=link], [role=tab], [role=slider], [role=switch], [role=option], [role^=menuitem]`;
  const FIELDS = 'textarea, input:is(:not([type]), [type=text], [type=search], [type=number])';
  const WORD = /\S*[\p{L}\p{N}]\S*/gu;
  const OPAQUE = /^(?!rgba)[^/]*$/;

  const isRendered = (element: Element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    !element.closest('.visually-hidden');
  const isSeen = (element: Element, boxes = element.getClientRects()) =>
    isRendered(element) &&
    !element.closest(except) &&
    [...boxes].some(({ x, y, width, height }) => {
      const top = document
        .elementsFromPoint(x + width / 2, y + height / 2)
        .find(
          (hit) =>
            element.contains(hit) ||
            (isRendered(hit) && OPAQUE.test(getComputedStyle(hit).backgroundColor)),
        );
      return element.contains(top ?? null);
    });

  // Hit testing would skip labels that ignore the pointer.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { pointer-events: auto !important }');
  document.adoptedStyleSheets.push(sheet);

  const words: string[] = [];
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    let parent = text.parentElement!;
    while (getComputedStyle(parent).display === 'contents') parent = parent.parentElement!;
    for (const { 0: word, index } of text.nodeValue!.matchAll(WORD)) {
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      if (isSeen(parent, range.getClientRects())) words.push(word);
    }
  }
  for (const field of document.querySelectorAll<HTMLInputElement>(FIELDS))
    if (isSeen(field)) words.push(...((field.value || field.placeholder).match(WORD) ?? []));
  const controls = [...document.querySelectorAll(CONTROLS)]
    .filter((control) => isSeen(control))
    .map((control) => control.ariaLabel ?? control.textContent.trim());

  document.adoptedStyleSheets.pop();
  return { words, controls };
}
