/**
 * Page loading for the simulated browser. It runs `curl` on a node, so every visit is a request in the cluster.
 * The frame has no network access, so the page's styles, scripts and images are inlined.
 */
import { readContentPolicy } from '../../../host/index.ts';
import { t } from '../../../i18n/index.ts';
import { decodeUtf8, encodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import appScript from './frame-app.js?raw';
import consoleScript from './frame-console.js?raw';
import scriptText from './frame-script.js?raw';
import scriptUrl from './frame-script.js?url';
import { request, type Client, type Result } from './request.ts';
import { lineAt, placesIn, type Place, type Script } from './script-places.ts';

export interface Visit {
  /** A URL in the cluster, such as `http://node1:8080/path`. */
  readonly address: string;
  /** The body of a submitted form, such as `a=1&b=2`. */
  readonly form?: string | undefined;
  readonly client: Client;
}

interface Framed {
  /** The HTML for the frame; '' if the request failed. */
  readonly page: string;
  readonly places?: readonly Place[];
  /** Whether scripts or images were left out, because the Content-Security-Policy blocks them. */
  readonly isIncomplete?: boolean;
}

export interface WebAnswer extends Framed {
  /** The URL after redirects. */
  readonly address: string;
  /** Chrome's error code, if the request failed. */
  readonly error: string;
  readonly client: Client;
}

const PARTS_MAX = 20;
const POLICY = "default-src 'unsafe-inline' data:; connect-src 'none'";
const INLINE = "'unsafe-inline'";
const SHEET = 'data-drydock-sheet';
const INLINE_ATTRIBUTE = /(?<=\s)(?:style|on[a-z]{3,})(?=\s*=)/gi;
/** Uses of `location`, which can't be redefined. frame-app.js provides a replacement under another name. */
const LOCATION = /(?<=\b(?:window\w*|\w+Window|document|globalThis|self)\.)location\b/g;
/** These may also be a variable of that name, which frame-app.js leaves as it is. */
const BARE_LOCATION =
  /(?<![\w$./-])location(?=\.(?:href|origin|protocol|host|hostname|port|pathname|search|hash|assign|replace|reload)\b)/g;

export async function visit({ address, form, client }: Visit): Promise<WebAnswer> {
  if (!URL.canParse(address)) return { address, client, page: '', error: 'net::ERR_INVALID_URL' };
  const headers = new Headers({ accept: 'text/html,*/*' });
  if (form !== undefined) headers.set('content-type', 'application/x-www-form-urlencoded');
  const answer = await request(client, {
    url: new URL(address),
    headers,
    ...(form !== undefined && { method: 'POST', body: encodeUtf8(form) }),
  });
  const { url, error } = answer;
  const content = error === '' ? await framed(answer, client) : { page: '' };
  return { address: url.href, client, error, ...content };
}

const typeOf = ({ headers }: Result) => headers.get('content-type')?.split(';')[0] ?? '';
const nameOf = ({ pathname }: URL) => pathname.split('/').at(-1) || '(index)';

/** Returns the page with its resources inlined. The frame inherits this page's security policy. */
async function framed(answer: Result, client: Client): Promise<Framed> {
  const { url } = answer;
  const body = decodeUtf8(answer.body).replace(/\r\n?/g, '\n');
  const allows = await readContentPolicy();
  const isStrict = !allows('script-src', INLINE) || !allows('style-src', INLINE);
  const parse = (html: string) =>
    new DOMParser().parseFromString(isStrict ? hideInlineCode(html) : html, 'text/html');
  const isHtml = /html/.test(typeOf(answer));
  const page = parse(isHtml ? body : '<pre></pre>');
  if (!isHtml) page.querySelector('pre')!.textContent = body;
  const blocked = [
    ...(isStrict ? page.querySelectorAll('script') : []),
    ...(allows('img-src', 'data:') ? [] : page.querySelectorAll('img')),
  ];
  for (const part of blocked) part.replaceWith(part.getAttribute('alt') ?? '');
  const parts = [...page.querySelectorAll('link[rel~="stylesheet"], script[src], img[src]')];
  const files = new Map(parts.map((part) => [part, sourceOf(part, url)]));
  for (const [part, file] of [...files].slice(0, PARTS_MAX))
    if (file && file.protocol !== 'data:') await embed(part, file, { client, site: url, isStrict });
  const scripts = [...page.querySelectorAll('script')].map((each): Script => {
    const file = files.get(each);
    const first = file ? 1 : lineAt(body, body.indexOf(`>${each.text}</`));
    each.text = each.text
      .replace(/\r\n?/g, '\n')
      .replace(LOCATION, 'drydockLocation')
      .replace(BARE_LOCATION, 'drydockSeen(location)')
      .replace(/<(?=\/script|script)/gi, '\\u003c');
    return { text: each.text, file: nameOf(file ?? url), first };
  });
  page.documentElement.dataset['drydockAddress'] = url.href;
  // The script comes first, because the frame's own policy blocks every URL.
  const script = isStrict
    ? `<script src="${new URL(scriptUrl, location.href).href}"></script>`
    : `<script>${scriptText}${appScript}${consoleScript}</script>\n`;
  const head = page.createElement('template');
  head.innerHTML = `${script}<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
  page.head.prepend(head.content);
  const html = `<!doctype html>${page.documentElement.outerHTML}`;
  return { page: html, places: placesIn(html, scripts), isIncomplete: blocked.length > 0 };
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

function sourceOf(part: Element, site: URL): URL | undefined {
  const source = part.getAttribute(part.localName === 'link' ? 'href' : 'src') ?? '';
  return URL.canParse(source, site) ? new URL(source, site) : undefined;
}

/** Resolves to undefined if a part of the page doesn't load. The log says why. */
export async function loadPart(client: Client, url: URL, site: URL): Promise<Result | undefined> {
  const { hostname } = url;
  // A font or a library from the internet would load in a real browser, so it is no error of the page.
  if (/\.(?!localhost$)[a-z]+$/.test(hostname) && hostname !== site.hostname) {
    client.log.message(
      'warn',
      t`${url.href} wasn’t loaded, because this browser has no internet access.`,
    );
    return undefined;
  }
  const answer = await request(client, { url });
  return answer.error === '' && answer.status < 400 ? answer : undefined;
}

interface Embedding {
  readonly client: Client;
  readonly site: URL;
  readonly isStrict: boolean;
}

async function embed(part: Element, url: URL, { client, site, isStrict }: Embedding) {
  const answer = await loadPart(client, url, site);
  if (part.localName === 'img') return part.setAttribute('src', dataUrl(answer));
  if (!answer) return part.remove();
  let text = decodeUtf8(answer.body);
  if (part.localName === 'script') {
    if (part.getAttribute('type') === 'module' && !/(java|ecma)script/.test(typeOf(answer))) {
      // untranslated: Chrome's message
      const error = `Failed to load module script: Expected a JavaScript-or-Wasm module script but the server responded with a MIME type of "${typeOf(answer)}". Strict MIME type checking is enforced for module scripts per HTML spec.`;
      client.log.message('error', error, `${nameOf(url)}:1`);
      return part.remove();
    }
    part.removeAttribute('src');
    part.textContent = text;
    // Inline scripts ignore `defer`.
    if (part.hasAttribute('defer')) part.ownerDocument.body.append(part);
    return;
  }
  const assets = isStrict ? [] : [...text.matchAll(/url\(["']?(?!\/\/|#)([^"'():]+)["']?\)/g)];
  for (const [all, path] of assets.slice(0, PARTS_MAX))
    text = text.replace(
      all,
      `url("${dataUrl(await loadPart(client, new URL(path!, url), site))}")`,
    );
  const own = part.ownerDocument.createElement(isStrict ? 'noframes' : 'style');
  own.toggleAttribute(SHEET, isStrict);
  own.textContent = text;
  part.replaceWith(own);
}

/** Without an answer, it is a broken image. */
export function dataUrl(answer: Result | undefined): string {
  const isSvg = answer && (answer.url.pathname.endsWith('.svg') || typeOf(answer).includes('svg'));
  return `data:image/${isSvg ? 'svg+xml' : 'png'};base64,${answer ? toBase64(answer.body) : ''}`;
}
