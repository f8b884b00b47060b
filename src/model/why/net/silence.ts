/** Failed requests for which no node recorded a stop. */
import type { FailedRequest } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { cause, fixBy, link } from '../finding.ts';
import { explainAnswer } from '../host/answers.ts';
import { diedServing } from '../host/deaths.ts';
import { isDialed } from '../overload.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { silentPeer } from '../swarm/mesh.ts';
import { timeSpent } from './account.ts';
import { deletedMeshRule } from './drops.ts';
import { failedCall } from './last-call.ts';
import {
  targetOf,
  NOT_HTTP,
  about,
  isLoopback,
  isOnHostNetwork,
  mappingsOf,
  peersOf,
  type Peer,
  type Request,
} from './peers.ts';

export async function withoutStop(request: Request, failed: FailedRequest): Answer {
  // The client's own error decides the first two.
  const found = await firstOf([meshOverIpv6, plainHttp, busyServer], request, failed);
  return found?.isCause
    ? found
    : ((await atServer(request, failed)) ?? found ?? (await failedBelow(request)));
}

/** The client dialed an IPv6 address of its own node, at a port of the routing mesh. */
const meshOverIpv6 = rule('routing mesh over IPv6', ({ q, dial, client }: Request) => {
  const isOnHost = !client || isOnHostNetwork(client);
  const isMesh = nodeNamed(q.model, dial.node)?.meshPorts.includes(dial.port);
  if (!dial.address.includes(':') || !isOnHost || !isMesh) return undefined;
  return cause(link({ kind: 'mesh-ipv4-only', port: dial.port }, dial.node, 'ss -ltnp'));
});

/** The client's TLS handshake got an answer that isn't TLS. */
const plainHttp = rule('HTTPS to a plain port', ({ dial }: Request, { outcome }: FailedRequest) =>
  outcome === 'not-tls'
    ? cause(
        link(
          { kind: 'plain-http', port: dial.port },
          dial.node,
          `curl -i http://${targetOf(dial)}`,
        ),
      )
    : undefined,
);

async function busyServer({ q, dial, at, entry }: Request, { outcome }: FailedRequest): Answer {
  if (outcome !== 'silent' && outcome !== 'timeout') return undefined;
  return timeSpent(q, entry?.flow, at, (container) => isDialed(q, dial, container));
}

/** A server may close the connection after a call of its own has failed. */
async function failedBelow({ q, dial, entry }: Request): Answer {
  const call = (q.followed ?? (await q.request(entry?.flow ?? '')))?.account.cause?.call;
  return call?.from && call.from.container !== dial.container ? failedCall(q, call) : undefined;
}

async function atServer(request: Request, { outcome, path }: FailedRequest): Answer {
  const { q, dial, at, probe } = request;
  const host =
    isLoopback(dial.address) && !dial.container
      ? dial.node
      : q.model.nodes.find(({ address }) => address === dial.address)?.name;
  const portIn = (peer: Peer) =>
    host
      ? mappingsOf(peer).find(({ outer }) => outer === dial.port)?.inner
      : peer.sandbox?.addresses.includes(dial.address) && dial.port;
  const server = (await peersOf(request, host ?? dial.node)).find(
    (peer) => peer.wasRunning && portIn(peer),
  );
  if (!server) {
    if (outcome === 'closed') return diedServing(request);
    if (!host) return undefined;
    return (
      (await deletedMeshRule(q, host, dial.port, probe)) ??
      silentPeer(request, dial.node, dial.address)
    );
  }
  const paused = pausedServer(request, server);
  if (paused || outcome !== 'closed') return paused;
  const { node, Id, sandbox } = server;
  if ((sandbox?.until ?? Infinity) - at < SECOND_US)
    return q.explain({ type: 'container', name: Id, node });
  const socket = sandbox?.listening.find(({ port }) => port === portIn(server));
  const other = path && socket ? otherProtocol(request, server, socket.program) : undefined;
  return other ?? (await diedServing(request)) ?? explainAnswer(q, server, { status: 500, at });
}

/** The container that has the port is paused. */
export const pausedServer = rule('server is paused', ({ probe }: Request, server: Peer) => {
  const { node, name, label, State } = server;
  if (State.Status !== 'paused') return undefined;
  return cause(
    about(server, 'state', { kind: 'target-paused', server: label }),
    fixBy(probe, node, `docker unpause ${name}`),
  );
});

/** An HTTP request was closed by a server that is known to speak another protocol. */
const otherProtocol = rule(
  'HTTP to a database',
  ({ dial }: Request, server: Peer, program: string) =>
    NOT_HTTP.has(program)
      ? cause(about(server, 'logs', { kind: 'not-http', program, port: dial.port }))
      : undefined,
);
