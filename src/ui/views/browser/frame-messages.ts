/** The requests and console messages that a page's frame sends to the browser. All of them are untrusted. */
import { t } from '../../../i18n/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { request } from './request.ts';
import { placeOf } from './script-places.ts';
import { dataUrl, loadPart, type WebAnswer } from './visit.ts';

export type FrameMessage = Readonly<Record<string, unknown>>;

const PENDING_MAX = 50;
const BATCH_MAX = 101;
let pending = 0;

async function fetchFor({ address, client }: WebAnswer, message: FrameMessage) {
  const site = new URL(address);
  const { image, body, kind, mode, credentials } = message;
  if (typeof image === 'string') return dataUrl(await loadPart(client, new URL(image), site));
  const url = new URL(String(message['url']), site);
  const { method } = new Request('http://localhost/', { method: String(message['method']) });
  const hasBody = body instanceof ArrayBuffer && !/^(GET|HEAD)$/.test(method);
  const result = await request(client, {
    url,
    method,
    headers: new Headers(message['headers'] as [string, string][]),
    body: hasBody ? new Uint8Array(body) : undefined,
    script: {
      kind: kind === 'fetch' ? kind : 'XMLHttpRequest',
      origin: site.origin,
      mode: String(mode),
      credentials: String(credentials),
    },
  });
  if (result.error !== '') return undefined;
  const { status, headers } = result;
  return { url: result.url.href, status, headers: [...headers], body: result.body };
}

/** Performs a page's request (frame-app.js). Resolves to undefined if it fails. */
export async function answerFrame(page: WebAnswer, message: FrameMessage): Promise<unknown> {
  const { clock, knownUntil = 0 } = useCluster.getState();
  pending++;
  try {
    // A request is an input, so a page that polls would branch the run after every rewind.
    if (knownUntil > clock.now)
      throw new Error(t`Scripts can’t send requests while the timeline is in the past.`);
    if (pending > PENDING_MAX) throw new Error(t`The page has too many pending requests.`);
    return await fetchFor(page, message);
  } catch (error) {
    page.client.log.message('error', (error as Error).message);
    return undefined;
  } finally {
    pending--;
  }
}

/** Logs what frame-console.js reports. */
export function logFromFrame({ client: { log }, places = [] }: WebAnswer, message: FrameMessage) {
  const { console: batch, isCut, blocked } = message;
  for (const each of Array.isArray(batch) ? batch.slice(0, BATCH_MAX) : []) {
    const { level, text, stack } = Object(each) as FrameMessage;
    const known = level === 'warn' || level === 'error' ? level : 'log';
    log.message(known, String(text), placeOf(String(stack), places));
  }
  if (isCut)
    log.message('warn', t`The page logged too much at once, so some messages are missing.`);
  if (blocked === 'connect-src')
    log.message('warn', t`WebSockets and event streams aren’t simulated.`);
  if (blocked === 'script-src-elem')
    log.message('warn', t`Scripts that load other scripts aren’t simulated.`);
}
