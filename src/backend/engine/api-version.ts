/**
 * API version fallback. The page uses the Docker 20.10 API. An engine that has dropped that version (29.0 to
 * 29.2, or by configuration) reports the oldest one it supports, and the request is retried with it.
 */
import type { ApiHead, ApiRequest, LookAnswer } from '../../api/index.ts';
import type { ApiExchange, ApiHandlers } from '../../host/index.ts';
import { ask, open } from './exchange.ts';

const TOO_OLD = /is too old\. Minimum supported API version is (\d+\.\d+)/;
const VERSION = /^\/v\d+\.\d+(?=\/)/;
const REFUSED = 400;

function inOldest(call: ApiRequest, refusal: readonly Uint8Array[]): ApiRequest | undefined {
  const oldest = TOO_OLD.exec(Buffer.concat(refusal).toString())?.[1];
  if (oldest === undefined || !VERSION.test(call.path)) return undefined;
  return { ...call, path: call.path.replace(VERSION, `/v${oldest}`) };
}

export async function askAnyEngine(
  socket: string,
  call: ApiRequest,
  timeoutMs: number,
): Promise<LookAnswer> {
  const answer = await ask(socket, call, timeoutMs);
  if (answer.status !== REFUSED) return answer;
  // A HEAD response has no body to carry the error message, so repeat the request as a GET.
  const withBody =
    call.method === 'HEAD' ? ask(socket, { ...call, method: 'GET' }, timeoutMs) : answer;
  const again = inOldest(call, [(await withBody).body]);
  return again ? ask(socket, again, timeoutMs) : answer;
}

export function openAtAnyEngine(
  socket: string,
  call: ApiRequest,
  handlers: ApiHandlers,
): ApiExchange {
  /**
   * The page's actions on this connection, such as writes, from before the engine responded. They are
   * replayed if the request has to be retried with another API version.
   */
  let early: ((exchange: ApiExchange) => void)[] | undefined = [];
  let refusal: { readonly head: ApiHead; readonly parts: Uint8Array[] } | undefined;
  const end = () => {
    if (!refusal) return handlers.end();
    const again = inOldest(call, refusal.parts);
    if (again) {
      current = open(socket, again, handlers);
      for (const act of early ?? []) act(current);
      early = undefined;
      return;
    }
    handlers.head(refusal.head);
    for (const part of refusal.parts) handlers.data(part);
    handlers.end();
  };
  let current = open(socket, call, {
    head: (head) => {
      if (head.status === REFUSED) refusal = { head, parts: [] };
      else {
        early = undefined;
        handlers.head(head);
      }
    },
    data: (bytes) => void (refusal ? refusal.parts.push(bytes) : handlers.data(bytes)),
    end,
  });
  const pass = (act: (exchange: ApiExchange) => void) => {
    early?.push(act);
    act(current);
  };
  return {
    send: (bytes) => pass((exchange) => exchange.send(bytes)),
    closeInput: () => pass((exchange) => exchange.closeInput()),
    hangUp: () => current.hangUp(),
  };
}
