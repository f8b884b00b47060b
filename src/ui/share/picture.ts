/**
 * Pictures of a part of the page, drawn by the browser itself: a copy of its elements with the page's style sheets,
 * as an SVG image. That asks for no permission and no secure address, as a capture of the screen would.
 */
import { toBase64 } from '../../lib/base';

/** An image has no time of its own: what moves would stand at its beginning. */
const STILL = '*, ::before, ::after { animation: none !important; transition: none !important }';
/** Of the fonts' subsets the one with the Latin letters. */
const LATIN = /unicode-range:\s*U\+(0+-0*FF|0*\?\?)(?![\w?])/i;
const FONT = /@font-face\s*\{[^}]*\}/g;

/** `change` may alter each copy before it is drawn. */
export async function makeCamera(
  part: HTMLElement,
  change: (copy: HTMLElement) => void,
): Promise<() => Promise<HTMLImageElement>> {
  const sheets = await Promise.all([...document.styleSheets].map(rulesOf));
  const style = document.createElement('style');
  style.textContent = [...sheets, STILL].join('\n');
  const styleText = encodeURIComponent(asXml(style));
  return async () => {
    const copy = copyOf(part);
    change(copy);
    const size = `width="${part.offsetWidth}" height="${part.offsetHeight}"`;
    const { theme } = document.documentElement.dataset;
    const begin =
      `<svg xmlns="http://www.w3.org/2000/svg" ${size} data-theme="${theme}">` +
      `<foreignObject ${size}><body xmlns="http://www.w3.org/1999/xhtml">`;
    const end = `${asXml(copy)}</body></foreignObject></svg>`;
    const image = new Image();
    image.src = `data:image/svg+xml,${encodeURIComponent(begin)}${styleText}${encodeURIComponent(end)}`;
    await image.decode();
    return image;
  };
}

/** Programs print signs that neither XML nor an address may hold. */
function asXml(element: Element): string {
  const text = new XMLSerializer().serializeToString(element);
  return text.replace(/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '');
}

/** With what a clone leaves behind: what canvases show, what is chosen, how far things are scrolled. */
function copyOf(part: HTMLElement): HTMLElement {
  const copy = part.cloneNode(true) as HTMLElement;
  const copies = [...copy.querySelectorAll<HTMLElement>('*')];
  for (const [i, element] of part.querySelectorAll('*').entries()) {
    const twin = copies[i]!;
    if (element instanceof HTMLCanvasElement && !element.closest('.xterm')) {
      const image = document.createElement('img');
      for (const { name, value } of twin.attributes) image.setAttribute(name, value);
      image.src = element.toDataURL();
      twin.replaceWith(image);
    } else if (element instanceof HTMLOptionElement) {
      twin.toggleAttribute('selected', element.selected);
    } else if (element.scrollTop > 0 || element.scrollLeft > 0) {
      for (const child of twin.children as HTMLCollectionOf<HTMLElement>)
        child.style.translate = `${-element.scrollLeft}px ${-element.scrollTop}px`;
    }
  }
  return copy;
}

/** As it was written: the browser's own text of its rules loses shorthands with variables in them. */
async function rulesOf({ href, ownerNode }: CSSStyleSheet): Promise<string> {
  // Extensions of the browser add their own.
  if (href !== null && new URL(href).origin !== location.origin) return '';
  const text = href === null ? (ownerNode?.textContent ?? '') : await (await fetch(href)).text();
  const fonts = (text.match(FONT) ?? []).map((rule) => fontOf(rule, href ?? location.href));
  return [...(await Promise.all(fonts)), text.replace(FONT, '')].join('\n');
}

/** An image fetches nothing: its fonts stand in it. Without them it has the system's. */
async function fontOf(rule: string, base: string): Promise<string> {
  const [, address] = /url\(["']?(.*?)["']?\)/.exec(rule) ?? [];
  if (address === undefined || !LATIN.test(rule)) return '';
  const answer = await fetch(new URL(address, base)).catch(() => undefined);
  if (!answer?.ok) return '';
  const font = toBase64(new Uint8Array(await answer.arrayBuffer()));
  return rule.replace(address, `data:font/woff2;base64,${font}`);
}
