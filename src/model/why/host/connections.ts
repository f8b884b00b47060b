/** Connections that broke after they had been set up. A client records no failed request for those. */
import type { Evidence } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { because, cause, follow, open, type Finding } from '../finding.ts';
import { about, peersOf, sharedNetworks } from '../net/peers.ts';
import { rule, type Answer } from '../rule.ts';
import type { Site } from './site.ts';

const NETWORK_ERROR = new RegExp(
  'reset by peer|ECONNRESET|EPIPE|broken pipe|timed out|ETIMEDOUT|hang up|gone away|' +
    'lost connection|connection (was )?(closed|lost|terminated)|closed the connection',
  'i',
);
/** The longest that a client is taken to wait on a dead connection. */
const PATIENCE_US = 300 * SECOND_US;

/** The point at which the network stopped a connection of a client that then failed with `error`. */
export async function explainBrokenConnection(
  { q, node }: Site,
  failure: Pick<Evidence, 'at' | 'cause' | 'container'>,
  error: string,
): Answer {
  const since = failure.at - (NETWORK_ERROR.test(error) ? PATIENCE_US : SECOND_US / 10);
  const entry = (await q.allEvidence('request-stopped')).findLast(
    ({ fact: { dial, stop }, at, firstAt, cause: input }) =>
      (stop.why === 'dropped' || stop.why === 'hung') &&
      dial?.node === node &&
      dial.port > 0 &&
      dial.container === failure.container &&
      (dial.container !== undefined || input === failure.cause) &&
      firstAt <= failure.at &&
      at >= since,
  );
  return entry && q.explainEvidence(entry.node, entry);
}

/** The error is about a connection, and a server on a shared network stopped while the client ran. */
export const withStoppedServer = rule(
  'server ended during a connection',
  async (site: Site, found: Finding, error: string): Answer => {
    const { q, container, at = 0 } = site;
    if (!container || !NETWORK_ERROR.test(error)) return undefined;
    const peers = await q.onAll((node) => peersOf({ q, at }, node));
    const since = peers.find(({ Id }) => Id === container.Id)?.sandbox?.since ?? at;
    const [last] = peers
      .filter((peer) => peer.Id !== container.Id)
      .filter((peer) =>
        sharedNetworks(peer, container).some(
          (name) => name !== 'ingress' && (name !== 'bridge' || peer.node === site.node),
        ),
      )
      .flatMap((peer) =>
        peer.runs
          .filter(({ listening }) => listening.some(({ address }) => !address.startsWith('127.')))
          .map(({ until = Infinity }) => ({ peer, until })),
      )
      // A server's sockets close shortly before its namespace is deleted.
      .filter(({ until }) => since < until && until < at + SECOND_US)
      .sort((a, b) => b.until - a.until);
    if (!last) return undefined;
    const { peer, until } = last;
    const stopped = about(peer, 'state', { kind: 'server-ended', server: peer.label });
    if (at - until > PATIENCE_US) return follow(found.links, 'evidence', open(stopped));
    const deeper = await q.explain({ type: 'container', name: peer.Id, node: peer.node });
    return follow(found.links, 'after', { ...because(cause(stopped), deeper), fixes: [] });
  },
);
