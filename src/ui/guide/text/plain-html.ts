/**
 * Sanitizes the HTML of an external lab. Only text, structure and, if asked for, links to public sites remain: no
 * images or styles. Any other element is replaced by its text.
 */
import { decodeComponent } from '../../../api/index.ts';
import { outsideLink } from './outside-link.ts';

const KEPT = new Set([
  ...'P EM STRONG CODE PRE UL OL LI BLOCKQUOTE H1 H2 H3 H4 H5 H6 HR BR BODY'.split(' '),
  ...'TABLE THEAD TBODY TR TH TD'.split(' '),
]);
const KEPT_ATTRIBUTE =
  /^(A href|IMG alt|OL start|TABLE tabindex|T[HD] class|\w+ (translate|lang))$/;

export function plainHtml(html: string, hasLinks = false): string {
  // A parsed document that isn't displayed loads and runs nothing.
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  for (const element of Array.from(body.querySelectorAll('*'))) {
    for (const { name } of Array.from(element.attributes))
      if (!KEPT_ATTRIBUTE.test(`${element.tagName} ${name}`)) element.removeAttribute(name);
    const isKept = KEPT.has(element.tagName) || (hasLinks && leadOutside(element));
    if (!isKept) element.replaceWith(...textOf(element, body.ownerDocument));
  }
  return body.innerHTML;
}

/** Makes a link to a public site open in a new tab. Returns false for any other element. */
function leadOutside(element: Element): boolean {
  const link = outsideLink(element.getAttribute('href') ?? '', element.textContent);
  if (!link) return false;
  element.setAttribute('href', link.href);
  element.setAttribute('target', '_blank');
  // untranslated: HTML
  element.setAttribute('rel', 'noopener noreferrer');
  if (!link.host) return true;
  const host = element.appendChild(element.ownerDocument.createElement('small'));
  host.setAttribute('translate', 'no');
  host.textContent = ` (${link.host})`;
  return true;
}

/** A link becomes its text and URL. An image becomes its alt text. */
function textOf(element: Element, made: Document): (Node | string)[] {
  if (element.tagName === 'IMG') return [`[${element.getAttribute('alt') || 'image'}]`];
  const address = element.getAttribute('href');
  const inside = [...element.childNodes];
  if (address === null || decodeComponent(address) === decodeComponent(element.textContent))
    return inside;
  const code = made.createElement('code');
  code.translate = false;
  code.textContent = address;
  return [...inside, ' (', code, ')'];
}
