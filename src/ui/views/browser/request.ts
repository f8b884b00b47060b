/** A request of the built-in browser, with its preflight and redirects. Each exchange gets a row in the log. */
import type { BrowserRequest } from '../../../model/why/index.ts';
import { blockedText, exposedHeaders, preflightOf, preflightRefusalOf, refusalOf } from './cors.ts';
import type { Refusal } from './cors.ts';
import type { Answer, Sent } from './curl.ts';
import type { PageLog } from './page-log.ts';

/** The browser, while it shows one page. */
export interface Client {
  /** The node that it runs on, and that `localhost` means. */
  readonly node: string;
  readonly log: PageLog;
  readonly send: (node: string, sent: Sent) => Promise<Answer>;
}

export interface Wanted extends Partial<Omit<Sent, 'hasCookies'>> {
  readonly url: URL;
  /** Set if a script sends the request, and so the rules of CORS apply. */
  readonly script?: {
    readonly kind: 'fetch' | 'XMLHttpRequest';
    readonly origin: string;
    readonly mode: string;
    readonly credentials: string;
  };
}

export interface Result extends Pick<Answer, 'status' | 'headers' | 'body' | 'error'> {
  /** The URL after redirects. */
  readonly url: URL;
}

const MAX_REDIRECTS = 20;
const REDIRECTS = [301, 302, 303, 307, 308];

/** A request after any number of redirects. */
interface Hop extends Sent {
  readonly redirects: number;
  /** Whether it has left the page's origin. */
  readonly isForeign: boolean;
  /** It is `null` after a redirect from one foreign origin to another. */
  readonly origin: string;
}

const empty = (url: URL, error: string): Result => ({
  url,
  status: 0,
  headers: new Headers(),
  body: new Uint8Array(),
  error,
});

/** Chrome's error code, if it wouldn't send the request. */
function unsent({ url, redirects, isForeign }: Hop, { script }: Wanted): string | undefined {
  if (!/^https?:$/.test(url.protocol)) return 'net::ERR_UNKNOWN_URL_SCHEME';
  if (redirects > MAX_REDIRECTS) return 'net::ERR_TOO_MANY_REDIRECTS';
  return isForeign && script?.mode === 'same-origin' ? 'net::ERR_FAILED' : undefined;
}

/** Adds what depends on the page's origin. */
function from({ script }: Wanted, hop: Hop): Hop {
  if (!script) return hop;
  const isForeign = hop.isForeign || hop.url.origin !== script.origin;
  const headers = new Headers(hop.headers);
  if ((isForeign && script.mode === 'cors') || !/^(GET|HEAD)$/.test(hop.method))
    headers.set('origin', hop.origin);
  const hasCookies =
    script.credentials === 'include' || (script.credentials !== 'omit' && !isForeign);
  return { ...hop, isForeign, headers, hasCookies };
}

function redirected(hop: Hop, { status, headers: got }: Answer): Hop | undefined {
  const location = got.get('location');
  if (!REDIRECTS.includes(status) || location === null || !URL.canParse(location, hop.url))
    return undefined;
  const url = new URL(location, hop.url);
  const isElsewhere = url.origin !== hop.url.origin;
  const becomesGet = status === 303 ? hop.method !== 'HEAD' : status < 307 && hop.method === 'POST';
  const headers = new Headers(hop.headers);
  headers.delete('origin');
  if (becomesGet) headers.delete('content-type');
  if (isElsewhere) headers.delete('authorization');
  return {
    ...hop,
    ...(becomesGet && { method: 'GET', body: undefined }),
    url,
    headers,
    redirects: hop.redirects + 1,
    origin: isElsewhere && hop.isForeign ? 'null' : hop.origin,
  };
}

/** The facts from which Why? starts. */
function questionOf(node: string, sent: Sent, answer: Answer, refusal?: Refusal): BrowserRequest {
  const { status, startedAt, endedAt } = answer;
  const headers = [...sent.headers].filter(([name]) => /^(origin|access-control-)/.test(name));
  const cors = refusal && { cors: { headers, need: refusal.need } };
  return { node, url: sent.url.href, method: sent.method, status, startedAt, endedAt, ...cors };
}

async function follow(client: Client, wanted: Wanted, hop: Hop): Promise<Result> {
  const { node, log, send } = client;
  const { url, method, isForeign } = hop;
  const { script } = wanted;
  const isCors = isForeign && script?.mode === 'cors';
  const error = unsent(hop, wanted);
  if (error) {
    log.request(method, url)({ error });
    return empty(url, error);
  }
  const failure = (sent: Sent, answer: Answer, refusal: Refusal | undefined) => ({
    error: refusal ? blockedText(script!.kind, hop, wanted.url, refusal) : answer.error,
    question: questionOf(node, sent, answer, refusal),
  });
  const preflight = isCors && preflightOf(hop);
  if (preflight) {
    const settle = log.request(preflight.method, url, true);
    const answer = await send(node, preflight);
    settle({ status: answer.status });
    const refusal = answer.error ? undefined : preflightRefusalOf(hop, answer);
    if (answer.error || refusal) {
      log.request(method, url)(failure(preflight, answer, refusal));
      return empty(url, answer.error || 'net::ERR_FAILED');
    }
  }
  const settle = log.request(method, url);
  const answer = await send(node, hop);
  const { status } = answer;
  const refusal = isCors && !answer.error ? refusalOf(hop, answer) : undefined;
  const isLost = answer.error !== '' || refusal !== undefined;
  settle({ status, ...((isLost || status >= 400) && failure(hop, answer, refusal)) });
  if (isLost) return empty(url, answer.error || 'net::ERR_FAILED');
  const next = redirected(hop, answer);
  if (next) return follow(client, wanted, from(wanted, next));
  // In `no-cors` mode, a page learns nothing about a foreign response.
  if (isForeign && !isCors) return empty(url, '');
  return { ...answer, url, headers: isCors ? exposedHeaders(hop, answer) : answer.headers };
}

export function request(client: Client, wanted: Wanted): Promise<Result> {
  const { url, method = 'GET', headers = new Headers(), body, script } = wanted;
  const first = { url, method, headers, body, hasCookies: true, redirects: 0, isForeign: false };
  return follow(client, wanted, from(wanted, { ...first, origin: script?.origin ?? '' }));
}
