/**
 * Page loading for the simulated browser. It runs `curl` on a node, so every visit also appears in the Request
 * panel. The frame has no network access, so the site's styles, scripts and images are inlined.
 */
import { readContentPolicy } from '../../host';
import { simulated } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { usePage } from '../state/page-store';
import scriptText from './frame-script.js?raw';
import scriptUrl from './frame-script.js?url';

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

const REDIRECTS_MAX = 5;
const PARTS_MAX = 20;
const POLICY = "default-src 'unsafe-inline' data:; connect-src 'none'";
const INLINE = "'unsafe-inline'";
const SHEET = 'data-drydock-sheet';
/** Cookies by host. */
const jar = new Map<string, Map<string, string>>();

const quoted = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`;

interface Answer {
  readonly status: number;
  readonly type: string;
  readonly location: string | undefined;
  readonly body: string;
  readonly error: string;
}

async function curl(url: URL, form?: string, encode = false): Promise<Answer> {
  const cookies = [...(jar.get(url.host) ?? [])].map(([name, value]) => `${name}=${value}`);
  const given = cookies.length > 0 ? `-b ${quoted(cookies.join('; '))} ` : '';
  const sent = form === undefined ? '' : `--data-raw ${quoted(form)} `;
  const line = `curl -sS ${given}${sent}${encode ? '' : '-i '}${quoted(url.href)}${encode ? ' | base64 -w0' : ''}`;
  const { stdout, stderr } = await simulated().exec({ node: clientNodeFor(url), command: line });
  const end = encode ? 0 : stdout.indexOf('\r\n\r\n');
  const head = stdout.slice(0, Math.max(0, end)).split('\r\n');
  const headers = head.slice(1).map((one) => /^([^:]+): *(.*)$/.exec(one) ?? ['', '', '']);
  const header = (name: string) => headers.find(([, n]) => n!.toLowerCase() === name)?.[2];
  for (const [, name, value] of headers) {
    const cookie = name!.toLowerCase() === 'set-cookie' && /^([^=;]+)=([^;]*)/.exec(value!);
    if (!cookie) continue;
    const known = jar.get(url.host) ?? new Map<string, string>();
    jar.set(url.host, known.set(cookie[1]!, cookie[2]!));
  }
  return {
    status: Number(head[0]?.split(' ')[1] ?? 0),
    type: header('content-type') ?? '',
    location: header('location'),
    body: end < 0 ? '' : stdout.slice(encode ? 0 : end + 4),
    error: stdout === '' ? stderr.trim() : '',
  };
}

/** The node that runs curl: the visited node itself, or for other hosts, the node of the active terminal. */
function clientNodeFor({ hostname }: URL): string {
  const isNode = useCluster.getState().nodes.some(({ name }) => name === hostname);
  return isNode ? hostname : usePage.getState().terminal;
}

export async function visit({ address, form }: Visit): Promise<WebAnswer> {
  let url = new URL(address);
  let answer = await curl(url, form);
  for (let i = 0; i < REDIRECTS_MAX && answer.status >= 300 && answer.location; i++) {
    url = new URL(answer.location, url);
    answer = await curl(url);
  }
  const { body, type, error } = answer;
  if (error !== '') return { address: url.href, page: '', error };
  return { address: url.href, ...(await framed(body, type, url)), error: '' };
}

/** Returns the page with its same-site resources inlined. The frame inherits this page's security policy. */
async function framed(body: string, type: string, url: URL): Promise<Framed> {
  const allows = await readContentPolicy();
  const isStrict = !allows('script-src', INLINE) || !allows('style-src', INLINE);
  const parse = (html: string) =>
    new DOMParser().parseFromString(isStrict ? renameStyles(html) : html, 'text/html');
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
  // The script comes first, because the frame's own policy blocks every URL.
  const script = isStrict
    ? `<script src="${new URL(scriptUrl, location.href).href}"></script>`
    : `<script>${scriptText}</script>`;
  const head = page.createElement('template');
  head.innerHTML = `${script}<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
  page.head.prepend(head.content);
  const html = `<!doctype html>${page.documentElement.outerHTML}`;
  return { page: html, isIncomplete: blocked.length > 0 };
}

/**
 * Hides inline styles from a strict policy, which blocks them even in a parser. The frame's script applies them.
 * Like `<style>`, `<noframes>` holds raw text and is never displayed.
 */
function renameStyles(html: string): string {
  return html
    .replace(/<style(?=[\s>])/gi, `<noframes ${SHEET}`)
    .replace(/<\/style(?=[\s>])/gi, '</noframes')
    .replace(/(<[a-z][^<>]*\s)style(?=\s*=)/gi, '$1data-drydock-style');
}

async function embed(part: Element, site: URL, isStrict: boolean): Promise<void> {
  const name = part.localName === 'link' ? 'href' : 'src';
  const url = new URL(part.getAttribute(name) ?? '', site);
  if (url.protocol === 'data:') return;
  if (url.host !== site.host) return part.remove();
  if (part.localName === 'img') {
    const type = url.pathname.endsWith('.svg') ? 'image/svg+xml' : 'image/png';
    part.setAttribute('src', `data:${type};base64,${(await curl(url, undefined, true)).body}`);
    return;
  }
  const sheet = isStrict ? 'noframes' : 'style';
  const own = part.ownerDocument.createElement(part.localName === 'link' ? sheet : 'script');
  own.toggleAttribute(SHEET, isStrict);
  own.textContent = (await curl(url)).body;
  part.replaceWith(own);
}
