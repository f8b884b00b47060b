/** HTTP requests of the simulated browser. Each one runs `curl` on a node, so none can leave the cluster. */
import { t } from '../../../i18n/index.ts';
import { LOOPBACK } from '../../terminal/web/open-link.ts';
import { decodeUtf8, toBase64, singleQuote } from '../../../lib/base/index.ts';
import { simulated } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';

type Header = [name: string, value: string];

interface Sent {
  readonly method?: string;
  readonly headers?: readonly Header[];
  readonly body?: Uint8Array;
}

export interface Answer {
  /** The URL after redirects. */
  readonly url: string;
  readonly status: number;
  /** Names are in lowercase. */
  readonly headers: readonly Header[];
  readonly body: Uint8Array;
  /** The error message from curl; '' if there is a response. */
  readonly error: string;
}

const REDIRECTS_MAX = 5;
const PENDING_MAX = 50;
let pending = 0;
/** Cookies by host. */
const jar = new Map<string, Map<string, string>>();

const bytesOf = (binary: string) => Uint8Array.from(binary, (each) => each.charCodeAt(0));
export const headerOf = ({ headers }: Answer, name: string) =>
  headers.find(([key]) => key === name)?.[1];

async function curl(
  url: URL,
  node: string,
  { method = 'GET', headers = [], body }: Sent,
): Promise<Answer> {
  if (!/^https?:$/.test(url.protocol)) throw new Error(t`${url.protocol} URLs are not supported`);
  const known = jar.get(url.host) ?? new Map<string, string>();
  // untranslated: a command
  const args = [
    ...(method === 'HEAD' ? ['-I'] : ['-i', '-X', method]),
    ...(known.size > 0 ? ['-b', [...known].map((cookie) => cookie.join('=')).join('; ')] : []),
    ...headers.flatMap((header) => ['-H', header.join(': ')]),
    ...(body ? ['-H', 'Expect:', '--data-binary', '@-'] : []),
    url.href,
  ];
  const command = `${body ? 'base64 -d | ' : ''}curl -sSg ${args.map(singleQuote).join(' ')} | base64 -w0`;
  const { stdout, stderr } = await simulated().exec({
    node,
    command,
    stdin: body ? toBase64(body) : '',
  });
  const [head = '', rest = ''] = atob(stdout).split(/\r\n\r\n(.*)/s);
  const got = [...head.matchAll(/^([\w-]+): *(.*)/gm)].map(([, name, value]): Header => [
    name!.toLowerCase(),
    value!,
  ]);
  for (const [name, value] of got) {
    const cookie = name === 'set-cookie' && /^([^=;]+)=([^;]*)/.exec(value);
    if (cookie) jar.set(url.host, known.set(cookie[1]!, cookie[2]!));
  }
  const error = head === '' ? stderr.trim() || t`No response` : '';
  return {
    url: url.href,
    status: parseInt(head.split(' ')[1] ?? '0'),
    headers: got,
    body: bytesOf(rest),
    error,
  };
}

/** The node that runs curl: the visited node itself, or for other hosts, the node of the active terminal. */
function clientNodeFor({ hostname }: URL): string {
  const isNode = currentModel().nodes.some(({ name }) => name === hostname);
  return isNode ? hostname : usePage.getState().terminal;
}

/** Sends a request and follows redirects. `localhost` is the node that served `page`. */
export async function request(
  url: URL,
  sent: Sent = {},
  page = url,
  redirects = 0,
): Promise<Answer> {
  const answer = await curl(url, clientNodeFor(page), sent);
  const location = headerOf(answer, 'location');
  if (answer.status < 300 || !location || redirects === REDIRECTS_MAX) return answer;
  const next = answer.status >= 307 ? sent : { headers: sent.headers ?? [] };
  return request(new URL(location, url), next, page, redirects + 1);
}

export const requestText = async (url: URL) => decodeUtf8((await request(url)).body);

/** Performs a page's `fetch` (frame-app.js), and throws if it fails. The message is untrusted. */
export async function fetchFor(page: URL, message: unknown): Promise<Answer> {
  const { clock, knownUntil = 0 } = useCluster.getState();
  // A request is an input, so a page that polls would branch the run after every rewind.
  if (knownUntil > clock.now)
    throw new Error(t`Scripts can’t send requests while the timeline is in the past.`);
  if (pending >= PENDING_MAX) throw new Error(t`The page has too many pending requests.`);
  const { url: address, body, mode, ...given } = message as Record<string, unknown>;
  const url = new URL(String(address), page);
  const { method } = new Request(url, { method: String(given['method']) });
  const headers = new Headers(given['headers'] as Header[]);
  // An app that calls localhost expects to be opened at localhost.
  const from = new URL(page);
  if (LOOPBACK.test(url.hostname)) from.hostname = 'localhost';
  const isCors = url.origin !== from.origin && mode !== 'no-cors';
  if (isCors) headers.set('origin', from.origin);
  const hasBody = body instanceof ArrayBuffer && !/^(GET|HEAD)$/.test(method);
  const sent = { method, headers: [...headers], ...(hasBody && { body: new Uint8Array(body) }) };
  pending++;
  const answer = await request(url, sent, page).finally(() => pending--);
  if (answer.error !== '') throw new Error(`${url.href}: ${answer.error}`);
  if (isCors && !['*', from.origin].includes(headerOf(answer, 'access-control-allow-origin') ?? ''))
    throw new Error(
      t`${url.href}: blocked by CORS. The server doesn’t allow the origin ${from.origin}.`,
    );
  return answer;
}
