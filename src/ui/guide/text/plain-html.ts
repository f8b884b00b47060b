/**
 * Sanitizes the HTML of an external lab. Only text and structure remain: no images, links or styles. Any other
 * element is replaced by its text.
 */
const KEPT = new Set(
  'P EM STRONG CODE PRE UL OL LI BLOCKQUOTE H1 H2 H3 H4 H5 H6 HR BR BODY'.split(' '),
);

export function plainHtml(html: string): string {
  // A parsed document that isn't displayed loads and runs nothing.
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  for (const element of Array.from(body.querySelectorAll('*'))) {
    for (const { name } of Array.from(element.attributes)) {
      if (element.tagName === 'A' && name === 'href') continue;
      if (element.tagName === 'IMG' && name === 'alt') continue;
      if (element.tagName === 'OL' && name === 'start') continue;
      if (name === 'translate' || name === 'lang') continue;
      element.removeAttribute(name);
    }
    if (!KEPT.has(element.tagName)) element.replaceWith(...textOf(element, body.ownerDocument));
  }
  return body.innerHTML;
}

/** A link becomes its text and URL. An image becomes its alt text. */
function textOf(element: Element, made: Document): (Node | string)[] {
  if (element.tagName === 'IMG') return [`[${element.getAttribute('alt') || 'image'}]`];
  const address = element.getAttribute('href');
  const inside = [...element.childNodes];
  if (address === null || address === element.textContent) return inside;
  const code = made.createElement('code');
  code.translate = false;
  code.textContent = address;
  return [...inside, ' (', code, ')'];
}
