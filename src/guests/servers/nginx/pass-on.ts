/** A request that an upstream or the cache answers, and how nginx passes the answer on. */
import type { Sys } from '../../../linux/kernel/index.ts';
import { keepsAlive, type HttpResponse, type Memory } from '../http-server.ts';
import { keepInCache, lookInCache } from './cache.ts';
import { errorPage, head, originOf } from './pages.ts';
import { framed, type Answered } from '../upstream.ts';
import { proxyRequest, targetOf, type ErrorLog } from './proxy.ts';
import type { Proxy } from './settings.ts';
import { fillIn, type Visit } from './visit.ts';
import type { Kept, Made, Worker } from './worker-state.ts';

export function* passOn(
  visit: Visit,
  proxy: Proxy,
  config: Worker,
  kept: Memory<Kept>,
  log: ErrorLog,
): Sys<Made> {
  const failed = (status: number) => ({
    response: errorPage(visit, config, status),
    isOwn: true,
  });
  const target = yield* targetOf(visit, proxy, kept);
  if (typeof target === 'string') {
    const status = target.startsWith('invalid') ? 500 : 502;
    yield* log(target);
    return failed(status);
  }
  visit.proxyHost = target.host;
  const rules = /^(GET|HEAD)$/.test(visit.request.method) ? proxy.cache : undefined;
  const found = rules && lookInCache(kept.value.cache, rules, visit);
  const page = (answer: Answered): Made => {
    visit.upstreamLines = answer.lines;
    const { status } = answer;
    if (proxy.interceptsErrors && status >= 300 && visit.location.errorPages.has(status))
      return failed(status);
    return { response: proxyPage(visit, config, proxy, answer), isOwn: false };
  };
  visit.cacheStatus = found?.status ?? '';
  if (found?.status === 'HIT') return page(found.kept!);
  const { answer, status } = yield* proxyRequest(visit, proxy, target, kept, log);
  const why = answer ? `http_${status}` : status === 504 ? 'timeout' : 'error';
  const isStale =
    found?.kept &&
    (rules!.useStale.includes(why) ||
      (rules!.inBackground && rules!.useStale.includes('updating')));
  if (answer && rules && answer.cut === undefined)
    kept.value = { ...kept.value, cache: keepInCache(kept.value.cache, rules, visit, answer) };
  if (isStale) {
    visit.cacheStatus = 'STALE';
    return page(found.kept!);
  }
  return answer ? page(answer) : failed(status);
}

/** Headers that nginx writes itself, or that belong to the upstream's connection. */
const OWN_HEADERS =
  /^(server|date|connection|keep-alive|transfer-encoding|content-length|content-type|x-accel-[a-z-]+|x-pad):/i;

function proxyPage(visit: Visit, config: Worker, proxy: Proxy, answer: Answered): HttpResponse {
  const { first, status, headers, lines, cut } = answer;
  const { request } = visit;
  const type = headers['content-type'];
  const { line: length, body } = framed(answer);
  const own = [
    ...(type === undefined ? [] : [`Content-Type: ${type}`]),
    request.method === 'HEAD' ? `Content-Length: ${headers['content-length'] ?? '0'}` : length,
  ];
  const passed = lines
    .filter((line) => !OWN_HEADERS.test(line))
    .filter((line) => !proxy.hidden.includes(line.slice(0, line.indexOf(':')).toLowerCase()))
    .map((line) => redirected(line, proxy, visit));
  const [, ...fields] = head(visit, config, status, own).split('\r\n');
  const reason = first.replace(/^HTTP\/\d\.\d/, 'HTTP/1.1');
  const close = cut !== undefined || !keepsAlive(request);
  return { head: [reason, ...fields, ...passed].join('\r\n'), body, close };
}

/** `proxy_redirect`: clients are led to nginx, not to the upstream. */
function redirected(line: string, { redirects }: Proxy, visit: Visit): string {
  const [, name, place] = /^(location: *)(.*)$/i.exec(line) ?? [];
  if (name === undefined) return line;
  for (const [from, to] of redirects) {
    const start = fillIn(from, visit);
    if (place!.startsWith(start)) {
      const moved = fillIn(to, visit) + place!.slice(start.length);
      return name + (moved.startsWith('/') ? `${originOf(visit)}${moved}` : moved);
    }
  }
  return line;
}
