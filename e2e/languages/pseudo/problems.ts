/** Detection of untranslated, clipped and overlapping text on a whole page, where parts may scroll. */
import type { Locator } from '@playwright/test';
import { common, contains, hasArea, type Box } from '../../helpers/layout.ts';
import { englishIn } from './names.ts';

/** Terminals, editors and code aren't translated, and may scroll sideways. */
const VERBATIM =
  'code, pre, kbd, samp, textarea, script, noscript, adopted-style, .xterm, .cm-content';

/** Text that is out of sight on purpose. */
const UNSEEN = [
  '.visually-hidden, [cmdk-label], option, title, desc',
  // The cards that a phone isn't showing
  '[data-card=canvas] > :not(.card-canvas), [data-card=terminal] > :not(.card-terminal)',
  // A narrow column has its step's number, and the title as a tooltip.
  '.class-grid table:not([data-detail=words]) .class-steps span',
  // A run is named after a command, which may be of any length.
  '.runs-name',
];

/** All text that is shown or read aloud, each with the class of a nearby element. Runs in the page. */
function textsIn(root: Element, verbatim: string): [text: string, place: string][] {
  const attributes = [
    'title',
    'alt',
    'placeholder',
    'label',
    'aria-label',
    'aria-valuetext',
    'aria-description',
  ];
  return [root, ...root.querySelectorAll('*')].flatMap((element) => {
    const owner = element.closest('select, svg') ?? element;
    if (!owner.checkVisibility() && getComputedStyle(owner).display !== 'contents') return [];
    // An announcement is spoken once, in the language of that moment.
    if (element.closest('.visually-hidden [aria-live]')) return [];
    const isVerbatim = element.closest(`${verbatim}, [translate=no], .notranslate`) !== null;
    const texts = attributes
      .map((name) => element.getAttribute(name) ?? '')
      // A tooltip may repeat a name that is cut off.
      .filter((text) => !isVerbatim || text !== element.textContent);
    if (element === document.body) texts.push(document.title);
    if (!isVerbatim)
      for (const child of element.childNodes) if (child instanceof Text) texts.push(child.data);
    const place = element.closest('[class]')?.classList[0] ?? '';
    return texts
      .filter(Boolean)
      .map((text): [string, string] => [text, `.${place} ${element.localName}`]);
  });
}

interface Line {
  readonly text: string;
  readonly place: string;
  /** Identifies the text node. */
  readonly node: number;
  readonly box: Box;
  /** The area that is visible now. */
  readonly window: Box;
  /** The area that scrolling can reveal, inside the borders around the text. */
  readonly room: Box;
  /** Identifies the opaque panel that the text is on, which may cover other text. */
  readonly layer: number;
}

/** Measures each visible line of text. Runs in the page. */
function linesIn(root: Element, skipped: string): Line[] {
  const layers: (Element | undefined)[] = [];
  const surroundingsOf = (element: Element, text: string) => {
    const window = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
    const room = { left: -Infinity, top: -Infinity, right: Infinity, bottom: Infinity };
    const hasTooltip = element.closest('[title]')?.getAttribute('title')!.includes(text);
    let isFreeX = false;
    let isFreeY = false;
    let panel: Element | undefined;
    const narrow = (area: typeof room, to: Box, x: boolean, y: boolean) => {
      if (x)
        [area.left, area.right] = [Math.max(area.left, to.left), Math.min(area.right, to.right)];
      if (y)
        [area.top, area.bottom] = [Math.max(area.top, to.top), Math.min(area.bottom, to.bottom)];
    };
    let isInFlow = true;
    for (let at: Element | null = element; at; at = at.parentElement) {
      const style: CSSStyleDeclaration = getComputedStyle(at);
      const box = at.getBoundingClientRect();
      if (style.display === 'contents' || (style.display === 'inline' && at.localName !== 'svg'))
        continue;
      const clipsX = style.overflowX !== 'visible';
      const clipsY = style.overflowY !== 'visible';
      const scrolls = /auto|scroll/.test(style.overflow);
      // An ellipsis hides nothing if a tooltip has the whole text.
      const isShortened =
        hasTooltip === true &&
        (style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none');
      isFreeX ||=
        isShortened ||
        (scrolls && (style.scrollSnapType !== 'none' || !!element.closest('table, svg')));
      isFreeY ||= isShortened || scrolls;
      const isFrame =
        isInFlow && (at.localName === 'button' || parseFloat(style.borderBottomWidth) > 0);
      narrow(window, box, clipsX, clipsY);
      narrow(room, box, !isFreeX && (clipsX || isFrame), !isFreeY && (clipsY || isFrame));
      const hasGround = style.backgroundColor !== 'rgba(0, 0, 0, 0)';
      if (!/absolute|fixed|sticky/.test(style.position)) continue;
      isInFlow = false;
      if (style.position === 'fixed' || hasGround || at.matches('.app-corner')) panel ??= at;
      if (style.position === 'fixed') break;
    }
    narrow(room, new DOMRect(0, 0, innerWidth, innerHeight), !isFreeX, !isFreeY);
    if (!layers.includes(panel)) layers.push(panel);
    return { window, room, layer: layers.indexOf(panel) };
  };
  const lines: Line[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const text = node.textContent!.trim();
    const element = node.parentElement!;
    if (text === '' || element.closest(skipped)) continue;
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    const range = document.createRange();
    range.selectNode(node);
    const place = `.${element.closest('[class]')?.classList[0]} ${element.localName}`;
    const around = { node: lines.length, ...surroundingsOf(element, text) };
    for (const { left, top, right, bottom, height } of range.getClientRects()) {
      // A line is taller than its glyphs.
      const box = { left, right, top: top + height / 10, bottom: bottom - height / 10 };
      lines.push({ text, place, box, ...around });
    }
  }
  return lines;
}

export async function untranslatedIn(root: Locator): Promise<string[]> {
  return (await root.evaluate(textsIn, VERBATIM)).flatMap(([text, place]) => {
    const words = englishIn(text);
    return words.length === 0 ? [] : `untranslated (${words.join(' ')}): "${text}" in ${place}`;
  });
}

/** A button that has only an icon can be pushed out of the top bar without clipping any text. */
export const pushedOutIn = (root: Locator): Promise<string[]> =>
  root
    .locator('.bar-row button')
    .evaluateAll((buttons) =>
      buttons
        .filter((button) => button.getBoundingClientRect().right > innerWidth)
        .map((button) => `pushed out: ${button.ariaLabel}`),
    );

export async function clippedIn(root: Locator): Promise<string[]> {
  const lines = await root.evaluate(linesIn, [VERBATIM, ...UNSEEN].join());
  const describe = ({ text, place }: Line) => `"${text}" in ${place}`;
  return lines.flatMap((line, at) => {
    const shown = common(line.box, line.window);
    const under = lines
      .slice(0, at)
      .find(
        ({ node, box, window, layer }) =>
          node !== line.node && layer === line.layer && hasArea(common(shown, common(box, window))),
      );
    if (under) return `overlap: ${describe(line)} and ${describe(under)}`;
    return contains(line.room, line.box) ? [] : `clipped: ${describe(line)}`;
  });
}
