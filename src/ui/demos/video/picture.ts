/**
 * Screenshots of an element, made by rendering a copy of it with the page's style sheets as an SVG image. Unlike
 * screen capture, this needs no permission and no secure context.
 */
import { t } from '../../../i18n/index.ts';
import { readContentPolicy } from '../../../host/index.ts';
import { toBase64 } from '../../../lib/base/index.ts';

/** Animations don't run in an image, and would show their first frame. */
// untranslated: CSS
const STILL = '*, ::before, ::after { animation: none !important; transition: none !important }';
/** Matches the subset of a font that has ASCII. */
const LATIN = /unicode-range:[^;}]*U\+20-7E/i;
const FONT = /@font-face\s*\{[^}]*\}/g;

/** `change` may alter each copy before it is drawn. If nothing has changed, the camera returns its last image. */
export async function makeCamera(
  part: HTMLElement,
  change: (copy: HTMLElement) => void,
): Promise<() => Promise<HTMLCanvasElement>> {
  if (!(await readContentPolicy())('img-src', 'data:'))
    throw new Error(t`this site's Content-Security-Policy doesn't allow img-src data:`);
  const sheets = await Promise.all([...document.styleSheets].map(rulesOf));
  const style = document.createElement('style');
  const adopted = document.adoptedStyleSheets.flatMap(({ cssRules }) => [...cssRules]);
  style.textContent = [...sheets, ...adopted.map((rule) => rule.cssText), STILL].join('\n');
  const styleText = encodeURIComponent(asXml(style));
  let last: { readonly text: string; readonly picture: HTMLCanvasElement } | undefined;
  return async () => {
    const copy = copyOf(part);
    change(copy);
    const size = `width="${part.offsetWidth}" height="${part.offsetHeight}"`;
    // The language selects the system font for Chinese.
    const { lang, dir, dataset } = document.documentElement;
    // untranslated: markup
    const begin =
      `<svg xmlns="http://www.w3.org/2000/svg" ${size} xml:lang="${lang}" data-theme="${dataset['theme']}">` +
      `<foreignObject ${size}><body xmlns="http://www.w3.org/1999/xhtml" dir="${dir}">`;
    const end = `${asXml(copy)}</body></foreignObject></svg>`;
    if (last?.text === begin + end) return last.picture;
    const image = new Image();
    image.src = `data:image/svg+xml,${encodeURIComponent(begin)}${styleText}${encodeURIComponent(end)}`;
    await image.decode();
    last = { text: begin + end, picture: pixelsOf(image) };
    return last.picture;
  };
}

/** Draws the image at its own size. At any other, Chromium misplaces the SVG elements of a zoomed stage. */
function pixelsOf(image: HTMLImageElement): HTMLCanvasElement {
  const { width, height } = image;
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  canvas.getContext('2d')!.drawImage(image, 0, 0);
  return canvas;
}

/** Strips characters that programs can print but that XML and URLs don't allow. */
function asXml(element: Element): string {
  const text = new XMLSerializer().serializeToString(element);
  return text.replace(/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '');
}

/** A deep copy, including what `cloneNode` omits: canvas contents, selected options and scroll positions. */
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

/** The style sheet's source. The browser's own serialization loses shorthands that contain variables. */
async function rulesOf({ href, ownerNode }: CSSStyleSheet): Promise<string> {
  // Skip style sheets added by browser extensions.
  if (href !== null && new URL(href).origin !== location.origin) return '';
  const text = href === null ? (ownerNode?.textContent ?? '') : await (await fetch(href)).text();
  const fonts = (text.match(FONT) ?? []).map((rule) => fontOf(rule, href ?? location.href));
  return [...(await Promise.all(fonts)), text.replace(FONT, '')].join('\n');
}

/** Inlines a font, because an image can't load anything. On failure, system fonts are used. */
async function fontOf(rule: string, base: string): Promise<string> {
  const [, address] = /url\(["']?(.*?)["']?\)/.exec(rule) ?? [];
  if (address === undefined || !LATIN.test(rule)) return '';
  const answer = await fetch(new URL(address, base)).catch(() => undefined);
  if (!answer?.ok) return '';
  const font = toBase64(new Uint8Array(await answer.arrayBuffer()));
  return rule.replace(address, `data:font/woff2;base64,${font}`);
}
