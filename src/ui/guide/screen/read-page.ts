/** A web page for the picture's small browser, requested on a copy of the cluster. */
import { t } from '../../../i18n/index.ts';
import { readContentPolicy } from '../../../host/index.ts';
import { decodeUtf8, singleQuote } from '../../../lib/base/index.ts';
import type { DrawnPage } from '../../state/screen-store.ts';
import { hideInlineCode } from '../../views/browser/visit.ts';
import { tryScript } from '../checks/hidden-shell.ts';

const MAX_LENGTH = 200;
const COULD_NOT_CONNECT = 7;
/** Each stylesheet and image takes a copy of the cluster. */
const MAX_PARTS = 6;
// untranslated: a CSS selector
const ACTIVE = 'script, meta, base, iframe, frame, object, embed';
// untranslated: a security policy
const POLICY = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:">`;

/** A new container's server needs a moment before it listens. */
// untranslated: a command
const curl = (url: URL) => `sleep 1; curl -sgL -m 2 ${singleQuote(url.href)}`;

export async function readPage(node: string, port: number): Promise<DrawnPage> {
  const site = new URL(`http://localhost:${port}/`);
  const { exitCode, stdout } = await tryScript({ node, text: curl(site) });
  if (exitCode !== 0) {
    const error = exitCode === COULD_NOT_CONNECT ? t`Connection refused` : t`No response`;
    return { node, port, text: error, isError: true };
  }
  const page = new DOMParser().parseFromString(hideInlineCode(stdout), 'text/html');
  for (const part of page.querySelectorAll(ACTIVE)) part.remove();
  const text = gistOf(page);
  for (const [i, part] of [...page.querySelectorAll('link, img')].entries())
    if (i >= MAX_PARTS || !(await inline(part, node, site)))
      part.replaceWith(part.getAttribute('alt') ?? '');
  page.head.insertAdjacentHTML('afterbegin', POLICY);
  // The page is only to look at, so its links and forms do nothing.
  page.body.inert = true;
  return {
    node,
    port,
    text,
    html: `<!doctype html>${page.documentElement.outerHTML}`,
    isError: false,
  };
}

function gistOf(page: Document): string {
  const body = page.body.cloneNode(true) as HTMLElement;
  for (const sheet of body.querySelectorAll('noframes')) sheet.remove();
  return (body.querySelector('h1') ?? body).textContent.trim().slice(0, MAX_LENGTH);
}

/** Puts a stylesheet or an image of the same site into the page. Returns false for anything else. */
async function inline(part: Element, node: string, site: URL): Promise<boolean> {
  const isImage = part.localName === 'img';
  // untranslated: a CSS selector
  const isAllowed = isImage
    ? (await readContentPolicy())('img-src', 'data:')
    : part.matches('[rel~="stylesheet"]');
  const address = part.getAttribute(isImage ? 'src' : 'href') ?? '';
  if (!isAllowed || !URL.canParse(address, site)) return false;
  const url = new URL(address, site);
  if (url.origin !== site.origin) return isImage && url.protocol === 'data:';
  // untranslated: a command
  const { stdout } = await tryScript({ node, text: `${curl(url)} -f | base64 -w0` });
  const data = stdout.trim();
  if (!/^[\w+/]+=*$/.test(data)) return false;
  if (isImage) {
    const type = url.pathname.endsWith('.svg') ? 'image/svg+xml' : 'image/png';
    part.setAttribute('src', `data:${type};base64,${data}`);
    return true;
  }
  const sheet = part.ownerDocument.createElement('noframes');
  sheet.toggleAttribute('data-drydock-sheet');
  const css = decodeUtf8(Uint8Array.from(atob(data), (each) => each.charCodeAt(0)));
  // The sheet's text must not be able to close its element.
  sheet.textContent = css.replaceAll('</', '<\\/');
  part.replaceWith(sheet);
  return true;
}
