/** Failed requests, from the client's error to the point where they went wrong. */
import type { DropCause, EvidenceOf, FailedRequest, Stop } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { NodeCommand } from '../chain.ts';
import { because, cause, fixBy, follow, link, open, probedBy, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine, inFolder } from '../recreate.ts';
import { unattended } from '../retry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { silentPeer, withoutTasks } from '../swarm/mesh.ts';
import { timeSpent } from './account.ts';
import { closedInSandbox } from './container-ports.ts';
import { droppedPacket, noForwarding } from './drops.ts';
import { worksProbe } from './fixes.ts';
import { closedOnHost } from './host-ports.ts';
import { errorResponse, outdatedRoute } from './responses.ts';
import { ambiguousNetwork } from './routers.ts';
import { unroutedAt } from './labels.ts';
import { unresolvedName } from './names.ts';
import { misaddressed } from './overlays.ts';
import { about, peerOf, isSame, targetOf, type Peer, type Request, type Failed } from './peers.ts';
import { strandedSidecar } from './sidecars.ts';
import { pausedServer, withoutStop } from './silence.ts';
import { missingSocket } from './startup.ts';
import { sealed, staleAddress, unreachedAddress } from './targets.ts';
export type Stopped = EvidenceOf<'request-stopped'> & { readonly node: string };

/** The longest that a name lookup waits for a DNS server. */
const LOOKUP_US = 5 * SECOND_US;
/** The longest row of proxies that is followed. A proxy may forward to itself. */
const MAX_PROXIES = 4;

/** docker-proxy resets a connection that the container refuses, and a load balancer one that it has forgotten. */
export const isReset = (stop: Stop): boolean =>
  stop.why === 'no-listener' || (stop.why === 'dropped' && stop.drop.by === 'ipvs');

/** Whether the client got through afterward, by another address or on a later try. */
export async function isOvercome(q: Inquiry, entry: Failed): Promise<boolean> {
  const { dial, outcome, status } = entry.fact;
  // A command's failure stays a failure, even if the next command succeeds.
  const isByHand = entry.program !== 'dockerd' && (!dial.container || entry.isByCommand);
  // For these, a later connection counts only if the same script or health check made it.
  const isWait = outcome === 'no-socket' || status === 502 || status === 503;
  const isRetried = (session: number | undefined) =>
    isWait ? session === entry.session || entry.cause === 0 : outcome !== 'http';
  return (await q.evidenceOf(dial.node, 'request-recovered')).some(
    ({ at, pid, container, session, fact }) =>
      at > entry.at &&
      container === entry.container &&
      fact.dial.host === dial.host &&
      (dial.port === 0 || fact.dial.port === dial.port) &&
      (pid === entry.pid || (!isByHand && isRetried(session))),
  );
}

/** All recorded stops, oldest first. A node that only passed a request on says the least, so those come first. */
export async function stopsOf(q: Inquiry): Promise<Stopped[]> {
  const rank = ({ fact }: Stopped) => Number(fact.stop.why !== 'unanswered');
  return (await q.allEvidence('request-stopped')).sort((a, b) => rank(a) - rank(b));
}

async function stopOf(
  q: Inquiry,
  { fact, flow, at, cause: input }: Failed,
): Promise<Stopped | undefined> {
  const isServer = (id: string | undefined) =>
    q.followed?.rows.some(({ to, status }) => to?.container === id && status === fact.status);
  const stops = (await stopsOf(q)).filter(
    (each) =>
      isSame(each.fact.dial, fact.dial) &&
      (each.fact.stop.why === 'http') === (fact.outcome === 'http'),
  );
  const own = stops.findLast(
    ({ fact: { stop } }) => stop.why === 'http' && isServer(stop.container),
  );
  if (own) return own;
  if (!flow) return stops.findLast((each) => Math.abs(each.at - at) <= LOOKUP_US);
  // A repetition replaces an entry's flow with its own.
  const serial = (id = '') => Number(id.split('/').at(-1));
  return stops.findLast(
    (each) =>
      each.flow === flow ||
      (each.cause === input &&
        each.firstAt <= at &&
        each.count > 1 &&
        serial(each.flow) > serial(flow)),
  );
}

/** A command that repeats a request. */
function repetition({ fact: { dial, path, outcome }, program }: Failed, host?: string): string {
  if (outcome === 'no-socket') return commandLine(['ls', '-l', dial.host]);
  if (dial.port === 0)
    return commandLine(
      dial.address ? ['ping', '-c', '1', '-W', '2', dial.host] : ['getent', 'hosts', dial.host],
    );
  if (outcome === 'not-tls') return commandLine(['curl', '-v', `https://${targetOf(dial)}`]);
  if (path === undefined && program !== 'curl' && program !== 'wget')
    return commandLine(['nc', '-zv', '-w', '2', dial.host, String(dial.port)]);
  const url = `http://${targetOf(dial)}${path ?? ''}`;
  const tool = dial.container ? ['wget', '-qO-', '-T', '5'] : ['curl', '-fsS', '-m', '5'];
  return commandLine([...tool, ...(host ? ['--header', `Host: ${host}`] : []), url]);
}

function probeOf(q: Inquiry, entry: Failed, client: Peer | undefined, again: string): NodeCommand {
  if (client && client.State.Status !== 'running') return worksProbe(client);
  const exec = q
    .commandWith(entry.cause)
    ?.docker.findLast(({ command }) => command.endsWith(' exec'));
  // The cure for a missing socket is not to use it, which only the client itself can show.
  if (exec && entry.fact.outcome === 'no-socket')
    return { node: exec.node, command: inFolder(q.folderOf(exec), unattended(exec)) };
  // The client's image may have no network tools.
  const once = client
    ? `docker run --rm --network container:${client.name} alpine ${again}`
    : again;
  const replicas =
    q.model.services.find(({ ports }) => ports.includes(entry.fact.dial.port))?.desired ?? 1;
  return {
    node: entry.fact.dial.node,
    command:
      replicas > 1 ? `for i in $(seq ${Math.min(replicas, 10)}); do ${once} || exit 1; done` : once,
  };
}

/** The client recorded that its request failed. */
export const failedRequest = rule(
  'client request failed',
  async (q: Inquiry, given: Failed, depth: number = 0): Promise<Finding> => {
    const entry = await overIpv4(q, given);
    const { at, fact } = entry;
    const { dial, outcome, status = 0 } = fact;
    const { node } = dial;
    const client = await peerOf(q, node, dial.container, at);
    const again = repetition(
      entry,
      status === 404 ? (await unroutedAt(q, at))?.fact.host : undefined,
    );
    const request: Request = {
      q,
      dial,
      at,
      entry,
      client,
      probe: probeOf(q, entry, client, again),
    };
    const stop = await stopOf(q, entry);
    const said = {
      kind: 'request-failed',
      client: client?.label ?? entry.program ?? node,
      target: targetOf(dial),
      outcome: outcome === 'closed' && stop && isReset(stop.fact.stop) ? 'reset' : outcome,
      status,
    } as const;
    const inside = client?.State.Status === 'running' ? `docker exec ${client.name} ` : '';
    const symptom = {
      ...(client && !(entry.isByCommand && inside)
        ? about(client, 'logs', said)
        : link(said, node, inside + again)),
      at,
    };
    if (outcome === 'no-socket') return because(symptom, await missingSocket(request));
    const found =
      // A client that is in the wrong place, or has the wrong address, stops somewhere too.
      (outcome === 'http' ? undefined : await strandedSidecar(request, client)) ??
      (await ambiguousNetwork(request, outcome)) ??
      (await (dial.address
        ? firstOf([staleAddress, misaddressed], request)
        : unresolvedName(request))) ??
      (await (stop ? stoppedAt(request, stop, depth) : withoutStop(request, fact)));
    const outside = !found && simulatedInternet(fact, stop);
    if (outside) return follow([symptom], 'evidence', outside);
    // "X answered 502" says all that "curl got 502" does.
    const isRepeated = !client && outcome === 'http' && 'status' in (found?.links[0]?.fact ?? {});
    const finding = found && isRepeated ? found : because(symptom, found);
    return client ? { ...finding, probe: request.probe } : probedBy(request.probe, finding);
  },
);

/** The request left the cluster, or was for a name that only the real internet could resolve. */
const simulatedInternet = rule(
  'request to the internet',
  ({ dial, outcome }: FailedRequest, stop: Stopped | undefined) =>
    stop?.fact.stop.why === 'internet' || (outcome === 'unknown-name' && dial.host.includes('.'))
      ? open(link({ kind: 'internet-simulated' }, dial.node, 'chaos limits'))
      : undefined,
);

/** If a client tried both of localhost's addresses, the IPv4 attempt is the one that matters. */
async function overIpv4(q: Inquiry, entry: Failed): Promise<Failed> {
  const { dial } = entry.fact;
  if (dial.address !== '::1') return entry;
  const twin = (await q.evidenceOf(dial.node, 'request-failed')).findLast(
    ({ pid, fact }) => pid === entry.pid && isSame(fact.dial, { ...dial, address: '127.0.0.1' }),
  );
  return twin ?? entry;
}

export async function stoppedAt(request: Request, stopped: Stopped, depth = 0): Answer {
  const { q, dial, client, probe } = request;
  const { node } = stopped;
  const { stop } = stopped.fact;
  const then = { ...request, at: Math.min(request.at, stopped.at) };
  switch (stop.why) {
    case 'no-listener':
      return stop.container ? closedInSandbox(then, node, stop) : closedOnHost(then, node, stop);
    case 'no-neighbor':
      // An address counts as unused only if no container has it, or had it.
      return firstOf(
        [emptyService, outdatedRoute, unreachedAddress, unusedAddress],
        then,
        node,
        stop.address,
      );
    case 'isolated':
    case 'no-route':
      return (await unreachedAddress(then, node, stop.address)) ?? sealed(request, client);
    case 'no-icc':
      return noIcc(node);
    case 'no-masquerade':
      return noMasquerade(request, node);
    case 'no-forwarding':
      return noForwarding(node, stop, probe);
    case 'no-dns-server':
      return silentDns(request, node, stop.server);
    case 'no-task': {
      const service = q.model.services.find(({ name }) => name === stop.service);
      return service && withoutTasks(then, service, true);
    }
    case 'hung':
      return hungServer(then, node, stop.container);
    case 'unanswered':
      return silentPeer(request, node, stop.peer, stop.isTunnel);
    case 'dropped': {
      const { drop } = stop;
      if (drop.by === 'backlog') return fullBacklog(then, node, drop);
      // Docker's own rules keep bridge networks apart.
      const apart = drop.by === 'iptables' && (await unreachedAddress(then, node, dial.address));
      const found =
        apart ||
        (await droppedPacket(q, node, drop, probe, client?.node === node ? client : undefined));
      return blockedOverlay(node, drop, found) ?? found;
    }
    case 'http': {
      const explainUpstream = (failed: Failed) => failedRequest(q, failed, depth + 1);
      return errorResponse(then, node, stop, depth < MAX_PROXIES ? explainUpstream : undefined);
    }
    case 'internet':
      return undefined;
  }
}

/** A service's virtual IP answers only while it has tasks. */
async function emptyService(request: Request, _: string, address: string): Answer {
  const service = request.q.model.services.find(({ record }) =>
    record.Endpoint?.VirtualIPs?.some(({ Addr }) => Addr?.startsWith(`${address}/`)),
  );
  return service && withoutTasks(request, service);
}

/** Nothing on the network answered for the address. */
const unusedAddress = rule('nobody has the address', (_: Request, node: string, address: string) =>
  cause(
    link(
      { kind: 'address-unused', address },
      node,
      'docker network inspect $(docker network ls -q)',
    ),
  ),
);

/** The bridge dropped the packet because communication between its containers is off. */
const noIcc = rule('containers kept apart by icc', (node: string) =>
  cause(link({ kind: 'no-icc' }, node, 'iptables -S')),
);

/** The packet left the node with its container's address. */
const noMasquerade = rule('masquerading rule missing', ({ client, probe }: Request, node: string) =>
  cause(
    link({ kind: 'no-masquerade', node }, node, 'iptables -t nat -S POSTROUTING'),
    fixBy(
      probe,
      node,
      'systemctl restart docker',
      ...(client ? [`docker start ${client.name}`] : []),
    ),
  ),
);

/** The client's DNS server didn't answer the lookup. */
const silentDns = rule(
  'no answer from DNS',
  ({ client }: Request, node: string, server: string) => {
    const inside = client ? `docker exec ${client.name} ` : '';
    return cause(
      link({ kind: 'dns-server-silent', server }, node, `${inside}cat /etc/resolv.conf`),
    );
  },
);

/** The request reached a container that `chaos` made hang. */
const hungServer = rule(
  'server made to hang',
  async ({ q, at }: Request, node: string, id: string | undefined) => {
    const server = await peerOf(q, node, id, at);
    return server && cause(about(server, 'state', { kind: 'target-hung', server: server.label }));
  },
);

/** The dropped packet was VXLAN or ESP, which carry overlay networks. */
const blockedOverlay = rule(
  'overlay traffic dropped',
  (node: string, drop: DropCause, found: Finding) =>
    'traffic' in drop && ['4789/udp', 'esp'].includes(drop.traffic)
      ? because(
          link({ kind: 'overlay-blocked', node, traffic: drop.traffic }, node, 'ss -lun'),
          found,
        )
      : undefined,
);

/** The kernel dropped the connection because the container's listen queue was full. */
const fullBacklog = rule(
  'listen queue full',
  async (request: Request, node: string, drop: DropCause & { by: 'backlog' }): Answer => {
    const { q, at, probe } = request;
    const server = await peerOf(q, node, drop.container, at);
    if (!server) return droppedPacket(q, node, drop, probe);
    const full = about(server, 'sockets', {
      kind: 'backlog-full',
      server: server.label,
      limit: drop.limit,
    });
    return because(
      full,
      pausedServer(request, server) ??
        (await timeSpent(q, request.entry?.flow, at, ({ Id }) => Id === server.Id)),
    );
  },
);
