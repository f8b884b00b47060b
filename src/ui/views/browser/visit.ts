/**
 * Page loading for the simulated browser. It runs `curl` on a node, so every visit is a request in the cluster.
 * The frame has no network access, so the site's styles, scripts and images are inlined.
 */
import { readContentPolicy } from '../../../host/index.ts';
import { decodeUtf8, encodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import appScript from './frame-app.js?raw';
import scriptText from './frame-script.js?raw';
import scriptUrl from './frame-script.js?url';
import { headerOf, request, requestText } from './request.ts';

/** A URL in the cluster, such as `http://node1:8080/path`. */
export interface Visit {
  readonly address: string;
  /** The body of a submitted form, such as `a=1&b=2`. */
  readonly form?: string | undefined;
}

interface Framed {
  /** The HTML for the frame; '' if the request failed. */
  readonly page: string;
  /** Whether scripts or images were left out, because the Content-Security-Policy blocks them. */
  readonly isIncomplete?: boolean;
}

export interface WebAnswer extends Framed {
  /** The URL after redirects. */
  readonly address: string;
  /** The error message from curl, if the request failed. */
  readonly error: string;
}

const PARTS_MAX = 20;
const POLICY = "default-src 'unsafe-inline' data:; connect-src 'none'";
const INLINE = "'unsafe-inline'";
const SHEET = 'data-drydock-sheet';
const INLINE_ATTRIBUTE = /(?<=\s)(?:style|on[a-z]{3,})(?=\s*=)/gi;
/** Uses of `location`, which can't be redefined. frame-app.js provides a replacement under another name. */
const LOCATION =
  /(?<=\b(?:window\w*|\w+Window|document|globalThis|self)\.)location\b|(?<![\w$.])location(?=\.(?:hostname|origin|protocol|reload)\b)/g;

export async function visit({ address, form }: Visit): Promise<WebAnswer> {
  const answer = await request(new URL(address), {
    // untranslated: an HTTP header
    headers: [['Accept', 'text/html,*/*']],
    ...(form !== undefined && { method: 'POST', body: encodeUtf8(form) }),
  });
  const { url, body, error } = answer;
  if (error !== '') return { address: url, page: '', error };
  const type = headerOf(answer, 'content-type') ?? '';
  return { address: url, ...(await framed(decodeUtf8(body), type, new URL(url))), error };
}

/** Returns the page with its same-site resources inlined. The frame inherits this page's security policy. */
async function framed(body: string, type: string, url: URL): Promise<Framed> {
  const allows = await readContentPolicy();
  const isStrict = !allows('script-src', INLINE) || !allows('style-src', INLINE);
  const parse = (html: string) =>
    new DOMParser().parseFromString(isStrict ? hideInlineCode(html) : html, 'text/html');
  const isHtml = /html/.test(type);
  const page = parse(isHtml ? body : '<pre></pre>');
  if (!isHtml) page.querySelector('pre')!.textContent = body;
  const blocked = [
    ...(isStrict ? page.querySelectorAll('script') : []),
    ...(allows('img-src', 'data:') ? [] : page.querySelectorAll('img')),
  ];
  for (const part of blocked) part.replaceWith(part.getAttribute('alt') ?? '');
  const parts = [...page.querySelectorAll('link[rel~="stylesheet"], script[src], img[src]')];
  for (const part of parts.slice(0, PARTS_MAX)) await embed(part, url, isStrict);
  for (const each of page.querySelectorAll('script'))
    each.text = each.text
      .replace(LOCATION, 'drydockLocation')
      .replace(/<(?=\/script|script)/gi, '\\u003c');
  page.documentElement.dataset['drydockAddress'] = url.href;
  // The script comes first, because the frame's own policy blocks every URL.
  const script = isStrict
    ? `<script src="${new URL(scriptUrl, location.href).href}"></script>`
    : `<script>${scriptText}${appScript}</script>`;
  const head = page.createElement('template');
  head.innerHTML = `${script}<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
  page.head.prepend(head.content);
  const html = `<!doctype html>${page.documentElement.outerHTML}`;
  return { page: html, isIncomplete: blocked.length > 0 };
}

/**
 * Hides inline styles and event handlers from a strict policy, which reports them even in a parser. The frame's
 * script applies the styles. Like `<style>`, `<noframes>` holds raw text and is never displayed.
 */
export function hideInlineCode(html: string): string {
  return html
    .replace(/<style(?=[\s>])/gi, `<noframes ${SHEET}`)
    .replace(/<\/style(?=[\s>])/gi, '</noframes')
    .replace(/<[a-z][^<>]*/gi, (tag) => tag.replace(INLINE_ATTRIBUTE, 'data-drydock-$&'));
}

async function embed(part: Element, site: URL, isStrict: boolean): Promise<void> {
  const name = part.localName === 'link' ? 'href' : 'src';
  const url = new URL(part.getAttribute(name) ?? '', site);
  if (url.protocol === 'data:') return;
  if (url.host !== site.host) return part.remove();
  if (part.localName === 'img') return part.setAttribute('src', await dataUrl(url));
  let text = await requestText(url);
  if (part.localName === 'script') {
    part.removeAttribute('src');
    part.textContent = text;
    // Inline scripts ignore `defer`.
    if (part.hasAttribute('defer')) part.ownerDocument.body.append(part);
    return;
  }
  const assets = isStrict ? [] : [...text.matchAll(/url\(["']?(?!\/\/|#)([^"'():]+)["']?\)/g)];
  for (const [all, path] of assets.slice(0, PARTS_MAX))
    text = text.replace(all, `url("${await dataUrl(new URL(path!, url))}")`);
  const own = part.ownerDocument.createElement(isStrict ? 'noframes' : 'style');
  own.toggleAttribute(SHEET, isStrict);
  own.textContent = text;
  part.replaceWith(own);
}

async function dataUrl(url: URL): Promise<string> {
  const type = url.pathname.endsWith('.svg') ? 'image/svg+xml' : 'image/png';
  return `data:${type};base64,${toBase64((await request(url)).body)}`;
}
