/** The connections on a host that explain the last command, or a container's failure. */
import type { Dial, Evidence, EvidenceOf, HopRecord, RequestOutcome } from '../../api/index.ts';
import { wasReset } from '../../api/index.ts';
import type { ContainerFacts, NodeFacts } from '../cluster/facts.ts';
import { containerKey, isOneOff, type HostContainer, type HostModel } from './objects.ts';

interface Connection {
  readonly flow: string;
  readonly at: number;
  readonly cause: number;
  readonly outcome: 'answered' | 'refused' | 'no answer' | 'under way';
  readonly hops: readonly (HopRecord & { readonly node: string })[];
}

export interface HostRequest {
  /** The flow's ID or, if that is unknown, the target. */
  readonly id: string;
  /** The key of the container that opened the connection; undefined for any other client. */
  readonly from: string | undefined;
  /** The name of that container, or of another node. Undefined for the user on this host. */
  readonly source: string | undefined;
  /** "curl"; '' if unknown. */
  readonly program: string;
  /** "localhost:8080", or the name that was looked up. */
  readonly target: string;
  readonly publishedPort?: number | undefined;
  /** The key of the container that the connection was for. */
  readonly to?: string | undefined;
  /** "DNS" or a closed port of the host, if the request failed there. */
  readonly deadEnd?: string | undefined;
  /** The closed port of the container `to`, and the sockets that it listened on instead, if those are known. */
  readonly refusal?: { readonly port: number; readonly listening?: readonly string[] } | undefined;
  /** The key of the network at whose edge Docker's isolation dropped the packet. */
  readonly barrier?: string | undefined;
  readonly outcome: RequestOutcome | 'dropped' | 'reset' | 'connected' | 'connecting';
  /** The status of an HTTP error. */
  readonly status?: number | undefined;
}

export const hasFailed = ({ outcome }: HostRequest): boolean =>
  outcome !== 'connected' && outcome !== 'connecting';

/** A request that got an HTTP error did arrive. */
export const wasStopped = (request: HostRequest): boolean =>
  hasFailed(request) && request.outcome !== 'http';

const OUTCOMES = {
  answered: 'connected',
  refused: 'refused',
  'no answer': 'timeout',
  'under way': 'connecting',
} as const;

const MAX_FAILURES = 3;

const isFailure = (entry: Evidence): entry is EvidenceOf<'request-failed'> =>
  entry.fact.kind === 'request-failed';
const isSameDial = (a: Dial | undefined, b: Dial) =>
  a?.host === b.host && a.container === b.container && (a.port === b.port || b.port === 0);

const hasRecovered = (evidence: readonly Evidence[], { at, fact }: EvidenceOf<'request-failed'>) =>
  evidence.some(
    (e) => e.fact.kind === 'request-recovered' && e.at >= at && isSameDial(e.fact.dial, fact.dial),
  );

/** The latest refusal by a container of a client that `matches`. */
function refusalIn(evidence: readonly Evidence[], matches: (dial: Dial | undefined) => boolean) {
  for (const { fact } of evidence.toSorted((a, b) => b.at - a.at)) {
    if (fact.kind !== 'request-stopped' || !matches(fact.dial)) continue;
    if (fact.stop.why !== 'no-listener' || fact.stop.container === undefined) continue;
    const sockets = fact.stop.listening
      // Docker's DNS server listens in every container on a user-defined network.
      .filter(({ address }) => address !== '127.0.0.11')
      .map(({ address, port }) => {
        if (['', '0.0.0.0', '::'].includes(address)) return `${port}`;
        return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
      });
    const refusal = { port: fact.stop.port, listening: [...new Set(sockets)] };
    return { to: containerKey(fact.stop.container), refusal };
  }
  return undefined;
}

/** The connection to show for a command, of those that it caused, which are given newest first. */
function mainRequest(
  connections: readonly Connection[],
  node: NodeFacts,
  evidence: readonly Evidence[],
  model: HostModel,
): HostRequest | undefined {
  const own = connections.flatMap((connection) => {
    const request = requestOf(connection, node, evidence, model);
    const isTyped = connection.hops.some((hop) => hop.step === 'connect' && hop.isByCommand);
    // A health check connects to its own container, and docker-proxy opens a second connection.
    const isProbe = request?.from !== undefined && request.from === request.to && !isTyped;
    return !request || isProbe || request.program === 'docker-proxy' ? [] : request;
  });
  // A web proxy's own requests follow the request that it received, which is the one to show.
  return own.find(({ from }) => from === undefined) ?? own[0];
}

const hasAddress = ({ record }: ContainerFacts, address: string) =>
  Object.values(record.NetworkSettings.Networks ?? {}).some((n) => n.IPAddress === address);

/** With `model`, the sender may be a one-off container that no longer exists. */
export function requestOf(
  connection: Connection,
  node: NodeFacts,
  evidence: readonly Evidence[],
  model?: HostModel,
): HostRequest | undefined {
  const { flow: id, hops } = connection;
  const containers = node.engine?.containers ?? [];
  const named = (name: string | undefined) =>
    containers.find((c) => c.id === name || c.name === name);
  const [first] = hops;
  const here = hops.filter((hop) => hop.node === node.name);
  if (here.length === 0 || (first?.step !== 'connect' && first?.step !== 'dns')) return undefined;
  const isLocal = first.node === node.name;
  const oneOff = model?.containers.find((c) => isOneOff(c) && c.name === first.in);
  const sender = isLocal ? (named(first.in) ?? oneOff) : undefined;
  if (isLocal && !sender && first.in !== node.name && first.in !== '') return undefined;
  const origin = {
    id,
    source: isLocal ? sender?.name : first.node,
    from: sender && containerKey(sender.id),
  };
  const connect = hops.find((hop) => hop.step === 'connect');
  if (!connect) {
    if (first.step !== 'dns' || first.addresses !== undefined) return undefined;
    return { ...origin, program: '', target: first.name, deadEnd: 'DNS', outcome: 'unknown-name' };
  }
  const publishedPort = here.find((hop) => hop.step === 'published-port')?.port;
  const isDirect = publishedPort === undefined;
  const isLoopback = ['127.0.0.1', '::1'].includes(connect.to);
  const receiver =
    here.flatMap((hop) => ('container' in hop && named(hop.container)) || []).at(-1) ??
    containers.find((c) =>
      isDirect ? hasAddress(c, connect.to) : c.ports.some((p) => p.PublicPort === publishedPort),
    ) ??
    (isLoopback && isDirect ? sender : undefined);
  const peer = sender && isDirect && !isLoopback ? receiver?.name : undefined;
  const outcome = wasReset(hops) ? 'reset' : OUTCOMES[connection.outcome];
  const isForHost = (isLoopback || connect.to === node.address) && isDirect && !receiver;
  const request: HostRequest = {
    ...origin,
    publishedPort,
    outcome,
    program: connect.program,
    target: `${first.step === 'dns' ? first.name : (peer ?? connect.to)}:${connect.port}`,
    to: receiver && containerKey(receiver.id),
  };
  if (isForHost && hasFailed(request)) return { ...request, deadEnd: `${connect.port}` };
  const matches = (dial: Dial | undefined) =>
    dial?.port === connect.port && dial.container === sender?.id;
  return withEvidence(request, connection, evidence, matches);
}

/** Adds what the hops don't say: the open ports after a refusal, and a failure after the connection was made. */
function withEvidence(
  request: HostRequest,
  { at, cause, hops }: Connection,
  evidence: readonly Evidence[],
  matches: (dial: Dial | undefined) => boolean,
): HostRequest {
  const since = evidence.filter((entry) => entry.at >= at);
  const closed = hops.findLast((hop) => hop.step === 'refused' && hop.why === 'no-listener');
  if ((request.outcome === 'refused' || request.outcome === 'reset') && closed)
    return { ...request, refusal: { port: closed.port }, ...refusalIn(since, matches) };
  // An older connection must not get the failure of a later one.
  const failure = since
    .filter(isFailure)
    .find((entry) => matches(entry.fact.dial) && entry.cause === cause);
  return failure
    ? { ...request, outcome: failure.fact.outcome, status: failure.fact.status }
    : request;
}

/** The last ping of a command, if it got no reply. A ping has no hops, so only evidence tells of it. */
function failedPing(
  { containers }: HostModel,
  node: NodeFacts,
  evidence: readonly Evidence[],
  command: number | undefined,
): HostRequest | undefined {
  const found = evidence
    .filter(isFailure)
    .findLast(({ fact: { dial }, cause }) => cause === command && dial.address && !dial.port);
  if (!found) return undefined;
  const { dial, outcome } = found.fact;
  const sender = containers.find(({ id }) => id === dial.container);
  if ((dial.container && !sender) || hasRecovered(evidence, found)) return undefined;
  const receiver = node.engine?.containers.find((each) => hasAddress(each, dial.address));
  return {
    id: found.flow ?? dial.host,
    from: sender?.key,
    source: sender?.label,
    program: found.program ?? '',
    target: dial.host,
    to: receiver && containerKey(receiver.id),
    outcome,
  };
}

/** Adds the network that a failed request wasn't let into. */
function withBarrier(request: HostRequest, node: NodeFacts, evidence: readonly Evidence[]) {
  const [address] = evidence.flatMap(({ fact, flow }) =>
    flow === request.id && fact.kind === 'request-stopped' && fact.stop.why === 'isolated'
      ? fact.stop.address
      : [],
  );
  const [name] =
    node.engine?.containers
      .flatMap(({ record }) => Object.entries(record.NetworkSettings.Networks ?? {}))
      .find(([, { IPAddress }]) => IPAddress === address) ?? [];
  return address && name && request.outcome !== 'connected'
    ? ({ ...request, outcome: 'dropped', barrier: `network:${name}` } as const)
    : request;
}

interface CommandContext {
  /** The command's ID, and its connections, newest first. */
  readonly command: number | undefined;
  readonly connections: readonly Connection[];
  /** Whether the picture may show why a packet was lost. */
  readonly hasReasons: boolean;
}

/** The request or ping to show for a command. */
export function commandRequest(
  model: HostModel,
  node: NodeFacts,
  evidence: readonly Evidence[],
  { command, connections, hasReasons }: CommandContext,
): HostRequest | undefined {
  const request =
    failedPing(model, node, evidence, command) ?? mainRequest(connections, node, evidence, model);
  return request && hasReasons ? withBarrier(request, node, evidence) : request;
}

/**
 * The containers' connections that still fail: those since the time `since`, and a broken container's last one.
 */
export function failedConnections(
  { containers }: HostModel,
  evidence: readonly Evidence[],
  since: number,
): HostRequest[] {
  const latest = new Map<HostContainer, HostRequest>();
  for (const entry of evidence.filter(isFailure).sort((a, b) => a.at - b.at)) {
    const { fact, at, program = '' } = entry;
    const { dial, outcome, status } = fact;
    const sender = containers.find(({ id }) => id === dial.container);
    const isBroken = sender?.tone === 'broken' || sender?.state.kind === 'restarting';
    if (!sender || outcome === 'http' || (at < since && !isBroken)) continue;
    if (hasRecovered(evidence, entry)) continue;
    const refused =
      outcome === 'refused' ? refusalIn(evidence, (other) => isSameDial(other, dial)) : undefined;
    const to =
      refused?.to ??
      containers.find(
        (c) => c.name === dial.host || (c.group === sender.group && c.label === dial.host),
      )?.key;
    // A health probe may be refused while its server starts.
    if (to === undefined || (to === sender.key && !isBroken)) continue;
    const target = dial.port === 0 ? dial.host : `${dial.host}:${dial.port}`;
    latest.set(sender, {
      id: target,
      from: sender.key,
      source: sender.label,
      program,
      target,
      to,
      outcome,
      status,
      refusal: refused?.refusal,
    });
  }
  return [...latest.values()].slice(-MAX_FAILURES);
}
