/** Failed requests of the built-in browser. */
import type { BrowserRequest } from '../chain.ts';
import { because, cause, follow, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import type { Failed } from './peers.ts';
import { failedRequest } from './requests.ts';

/** The node's record of the request. If it has dropped that one, the latest that failed in the same way. */
function recordOf(request: BrowserRequest, failed: readonly Failed[]): Failed | undefined {
  const { hostname, pathname, port, protocol } = new URL(request.url);
  const alike = failed.filter(
    ({ fact: { dial, status = 0, path = pathname } }) =>
      dial.node === request.node &&
      !dial.container &&
      (dial.host === hostname || hostname.endsWith(`.${dial.host}`)) &&
      [0, Number(port || (protocol === 'https:' ? 443 : 80))].includes(dial.port) &&
      status === request.status &&
      path === pathname,
  );
  return (
    alike.findLast(({ at, firstAt }) => at >= request.startedAt && firstAt <= request.endedAt) ??
    alike.at(-1)
  );
}

/** The user didn't run the `curl` that the node recorded. */
function inBrowser(fact: Fact, i: number): Fact {
  if (i === 0 && fact.kind === 'request-failed') return { ...fact, client: 'browser' };
  return i === 1 && fact.kind === 'name-from-host' ? { ...fact, kind: 'name-in-page' } : fact;
}

/** The browser reported that it refused a response, and which header it missed. */
const blockedByCors = rule(
  'blocked by CORS',
  ({ node, method, url, status, cors }: BrowserRequest, server: Finding | undefined): Finding => {
    const { headers, need } = cors!;
    const flags = headers.flatMap((header) => ['-H', header.join(': ')]);
    const again = commandLine(['curl', '-i', '-X', method, ...flags, url]);
    const sent = new Map(headers);
    const origins = { origin: sent.get('origin') ?? '', target: new URL(url).origin };
    const kind = sent.has('access-control-request-method') ? 'preflight-header' : 'cors-header';
    const reason: Fact = need ? { kind, ...need } : { kind: 'preflight-status', status };
    const found = because(
      link({ kind: 'cors-blocked', ...origins }, node, again),
      cause(link(reason, node, again)),
    );
    // The error page of a server or a proxy often lacks the header, which hides the error from the page.
    return server ? follow(found.links, 'and', server) : found;
  },
);

export async function browserRequest(
  q: Inquiry,
  request: BrowserRequest,
  failed: readonly Failed[],
): Answer {
  const record = request.cors && request.status < 500 ? undefined : recordOf(request, failed);
  const found = record && (await failedRequest(q, record));
  const own = found && {
    ...found,
    links: found.links.map((each, i) => ({ ...each, fact: inBrowser(each.fact, i) })),
  };
  return request.cors ? blockedByCors(request, own) : own;
}
