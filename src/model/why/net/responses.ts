/** Error responses of servers, and of the proxies in front of them. */
import { splitVersion, withoutDigest, type Stop } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { Link } from '../chain.ts';
import { because, cause, follow, link, open, type Finding } from '../finding.ts';
import { explainAnswer } from '../host/answers.ts';
import type { Inquiry } from '../inquiry.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { cutBetween, nodeOutage } from '../swarm/nodes.ts';
import type { Fact } from '../words.ts';
import { unreadLabels } from './labels.ts';
import { lastCall } from './last-call.ts';
import {
  isSame,
  targetOf,
  about,
  peerOf,
  peersOf,
  type Failed,
  type Peer,
  type Request,
} from './peers.ts';

type Response = Stop & { why: 'http' };

/** Explains a proxy's own request. Undefined if the proxy is the last one to follow. */
type ExplainUpstream = ((failed: Failed) => Promise<Finding>) | undefined;

/** A server recorded that it answered with an error status. */
export const errorResponse = rule(
  'error status from a server',
  async (
    request: Request,
    node: string,
    response: Response,
    explainUpstream: ExplainUpstream,
  ): Answer => {
    const { q, at, probe } = request;
    const { container, status } = response;
    const server = await peerOf(q, node, container, at);
    const said = { kind: 'server-answered', server: server?.label ?? node, status } as const;
    const answered = {
      ...(server ? about(server, 'logs', said) : link(said, node, 'ss -ltnp')),
      at,
    };
    const failed = explainUpstream && (await upstreamOf(request, node, response));
    if (failed) {
      const found = await explainUpstream(failed);
      const isRelayed = (status >= 502 && status <= 504) || status === failed.fact.status;
      if (!isRelayed) return follow([answered], 'after', found);
      const relay = { answered, said, failed, found };
      return (
        (await firstOf([forwardedPath, stoppedUpstream], relay)) ??
        follow([answered], 'because', found)
      );
    }
    if (!server) return open(answered);
    const own =
      brokenVersion(server) ??
      (status === 404 ? await firstOf([droppedRoute, unreadLabels], request, server) : undefined);
    if (own) return because(answered, own);
    const found = await explainAnswer(q, server, { status, at, probe: probe.command });
    if (status < 500) return follow([answered], 'because', found);
    // An exception often only passes on what a call has met.
    const isOpen = !found?.isCause || found.links.at(-1)?.fact.kind === 'uncaught';
    const call = isOpen ? await lastCall(request, server, status) : undefined;
    const raised = found?.links.filter(({ fact }) => fact.kind === 'uncaught') ?? [];
    return follow(
      [answered],
      'after',
      call && raised[0] ? follow(raised, 'after', call) : (call ?? found),
    );
  },
);

/** The server's own request that failed for this response. */
async function upstreamOf(
  { q, at }: Request,
  node: string,
  { container, status, upstream }: Response,
) {
  // The network never sees a request to a Unix socket, so `upstream` doesn't name one.
  const isLocal = (each: Failed) =>
    status >= 500 &&
    each.fact.outcome === 'no-socket' &&
    each.container === container &&
    at - each.at < SECOND_US / 10;
  return (await q.evidenceOf(node, 'request-failed')).findLast(
    (each) => each.firstAt <= at && (upstream ? isSame(each.fact, upstream) : isLocal(each)),
  );
}

/** A proxy's response that passes on the failure of its own request. */
interface Relay {
  readonly answered: Link<Fact>;
  readonly said: { readonly server: string; readonly status: number };
  readonly failed: Failed;
  readonly found: Finding;
}

/** The proxy's 404 is the one that its upstream gave for a path. */
const forwardedPath = rule(
  'proxy forwards the path',
  ({ answered, said, failed, found }: Relay) => {
    const { dial, path } = failed.fact;
    if (said.status !== 404 || !path) return undefined;
    const fact = {
      kind: 'path-forwarded',
      proxy: said.server,
      target: targetOf(dial),
      path,
    } as const;
    return because(answered, { ...found, links: found.links.with(0, { ...answered, fact }) });
  },
);

/** The proxy's request failed because its upstream was stopped, which one link can say. */
const stoppedUpstream = rule(
  'upstream of a proxy stopped',
  ({ answered, said, found }: Relay): Finding | undefined => {
    const [, second, ...rest] = found.links;
    if (second?.fact.kind !== 'target-stopped') return undefined;
    const fact = { ...said, kind: 'upstream-stopped', upstream: second.fact.server } as const;
    return { ...found, links: [{ ...answered, fact }, ...rest] };
  },
);

/** The server's image has a tag that ends in `-drydock-500`, the version that fails on purpose. */
const brokenVersion = rule('version that always fails', (server: Peer) => {
  const image = withoutDigest(server.Config.Image);
  if (splitVersion(image).version !== '500') return undefined;
  return cause(about(server, 'state', { kind: 'broken-version', server: server.label, image }));
});

/** The proxy recorded that it had dropped the route of a service at the time of the request. */
const droppedRoute = rule(
  'proxy dropped the route',
  async ({ q, at }: Request, proxy: Peer): Answer => {
    const entry = (await q.evidenceOf(proxy.node, 'route-dropped')).findLast(
      (each) => each.container === proxy.Id && each.firstAt <= at && at - each.at < SECOND_US / 100,
    );
    const service = q.model.services.find(({ name }) => name === entry?.fact.service);
    if (!entry || !service) return undefined;
    const dropped = about(proxy, 'state', { ...entry.fact, proxy: proxy.label });
    if (service.running === 0)
      return because(dropped, await q.explain({ type: 'service', name: service.name }));
    const polls = await pollingOf(q, proxy);
    return follow([dropped], 'and', polls && cause(polls));
  },
);

/** A proxy that polls for tasks sent the request to one that has stopped, or whose node is lost. */
export const outdatedRoute = rule(
  'proxy has an old task',
  async ({ q, client, at }: Request, _: string, address: string): Answer => {
    const polls = client && (await pollingOf(q, client));
    if (!polls) return undefined;
    const task = q.model.services
      .flatMap(({ history }) => history)
      .find(({ record }) =>
        record.NetworksAttachments?.some(({ Addresses }) =>
          Addresses?.[0]?.startsWith(`${address}/`),
        ),
      );
    const lost = task?.node && (nodeOutage(q, task.node) ?? cutBetween(q, client.node, task.node));
    if (lost) return follow([polls], 'and', lost);
    return firstFor(q.nodes, async (node) => {
      const former = (await peersOf({ q, at }, node)).find(({ runs }) =>
        runs.at(-1)?.addresses.includes(address),
      );
      if (!former || former.wasRunning) return undefined;
      const stopped = about(former, 'state', { kind: 'target-stopped', server: former.label });
      return follow([stopped], 'and', cause(polls));
    });
  },
);

async function pollingOf(q: Inquiry, proxy: Peer) {
  const entry = (await q.evidenceOf(proxy.node, 'proxy-polls')).find(
    ({ container }) => container === proxy.Id,
  );
  return entry && about(proxy, 'state', { ...entry.fact, proxy: proxy.label });
}
