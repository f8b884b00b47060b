/** The text about a connection: its result, and a label for each hop. */
import { localized, t, translated } from '../../../i18n/index.ts';
import { dropText, wasReset } from '../../../api/index.ts';
import type { Faults } from '../../../model/index.ts';
import { lookupResult } from '../../state/hop-words.ts';
import type { ChosenRequest, PathFailure } from './chosen.ts';
import { targetOf, type Hop } from './flows.ts';

export type Status = 'ok' | 'failed' | 'pending';

const isLookup = ({ hops }: ChosenRequest) => hops.every(({ step }) => step === 'dns');

export function statusOf(request: ChosenRequest): Status {
  if (request.failure) return 'failed';
  return request.outcome === 'answered' || isLookup(request) ? 'ok' : 'pending';
}

/** The result in a word or two, for the list of requests. */
export function resultOf(request: ChosenRequest): string {
  const { failure, hops } = request;
  const hop = failure && hops[failure.hop];
  if (hop?.step === 'refused' && hop.why !== 'no-destination' && !wasReset(hops)) return t`refused`;
  if (failure) return translated(failure.label);
  if (isLookup(request)) return t`DNS lookup`;
  return request.outcome === 'answered' ? t`answered` : t`connecting`;
}

/** A headline, and a sentence that explains a failure or names the client. */
export function verdictOf(request: ChosenRequest, faults: Faults) {
  const { hops, failure, to } = request;
  if (failure)
    return {
      title: capitalize(translated(failure.label)),
      reason: explain(request, failure, faults),
    };
  const reason = originOf(request);
  if (isLookup(request)) return { title: t`DNS lookup`, reason };
  const isAnswered = hops.some(({ step }) => step === 'answer');
  const accept = hops.findLast(({ step }) => step === 'accept');
  if (!accept) return { title: isAnswered ? t`Answered` : t`Connecting…`, reason };
  const server = to?.name ?? t`a program`;
  const node = accept.node;
  const title = isAnswered
    ? t`Answered by ${server} on ${node}`
    : t`Accepted by ${server} on ${node}`;
  return { title, reason };
}

function originOf(request: ChosenRequest): string {
  const { hops, from } = request;
  const program = hops.find((hop) => hop.step === 'connect')?.program || t`A program`;
  const container = from?.name;
  const node = hops[0]!.node;
  const target = targetOf(request);
  if (isLookup(request))
    return from
      ? t`${program} in ${container} looked up ${target}.`
      : t`${program} on ${node} looked up ${target}.`;
  return from
    ? t`${program} in ${container} sent a request to ${target}.`
    : t`${program} on ${node} sent a request to ${target}.`;
}

function explain({ hops, to, port }: ChosenRequest, failure: PathFailure, faults: Faults): string {
  const hop = hops[failure.hop]!;
  if (hop.step === 'dns') return t`The DNS server at ${hop.server} doesn't know ${hop.name}.`;
  if (hop.step === 'dropped') {
    const reason = translated(dropText(hop));
    return t`On ${hop.node}, ${reason}.`;
  }
  if (hop.step !== 'refused') return explainTimeout(failure, faults);
  if (hop.why === 'no-destination') return t`The load balancer has no task to send the request to.`;
  if (to)
    return t`The request reached ${to.name} on ${to.node}, but nothing is listening on port ${hop.port}.`;
  const address = `${hop.to}:${hop.port}`;
  if (port)
    return t`Nothing is listening on ${address}. The container hasn't started yet, or has stopped.`;
  const connect = hops.find((each) => each.step === 'connect');
  const isOnNode = hops[0]!.node !== hop.node || connect?.in === hop.node;
  return isOnNode
    ? t`Nothing is listening on ${address}. The port isn't published there.`
    : t`Nothing is listening on ${address}.`;
}

/** Names the fault between the two nodes, if there was one when the request timed out. */
function explainTimeout({ node: from, lostTo: to }: PathFailure, { nodes, cuts }: Faults): string {
  if (to === undefined || to === from)
    return t`No response arrived. The destination may be down, or on a network that is unreachable.`;
  const node = nodes.find(({ name }) => name === to);
  if (node?.power === 'off') return t`${from} sent the request to ${to}, which was powered off.`;
  if (node?.power === 'frozen') return t`${from} sent the request to ${to}, which was frozen.`;
  const isCut = (a: string, b: string) => cuts.some((l) => l.from === a && l.to === b);
  if (isCut(from, to)) return t`${from} sent the request to ${to}, but that link was cut.`;
  if (isCut(to, from)) return t`${from} sent the request to ${to}, but the link back was cut.`;
  return t`${from} sent the request to ${to}, but no response arrived.`;
}

export const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** The most important value of a hop, short enough to share a line with the hop's name. */
export function hopValue(hop: Hop): string {
  switch (hop.step) {
    case 'dns':
      return `${hop.name}: ${lookupResult(hop)}`;
    case 'published-port':
      return `${hop.port} → ${hop.to}:${hop.toPort}`;
    case 'ingress-sandbox':
      return t`port ${hop.port}`;
    case 'ipvs':
      return t`${hop.to}, 1 of ${hop.of}`;
    case 'vxlan':
      return t`to ${hop.via}`;
    case 'bridge':
      return t`to ${hop.into}`;
    case 'refused':
      return hop.why === 'no-listener' ? `${hop.to}:${hop.port}` : t`no running task`;
    case 'dropped':
      if (hop.by === 'ipvs') return t`idle timeout`;
      if (hop.by === 'backlog') return t`backlog full`;
      return hop.by === 'mtu' ? `MTU ${hop.mtu}` : hop.traffic;
    default:
      return `${hop.to}:${hop.port}`;
  }
}

/** Each kind of hop, with its name and an explanation. */
export const STEPS: Readonly<Record<Hop['step'], readonly [name: string, meaning: string]>> =
  localized(() => ({
    dns: ['DNS', t`A DNS server resolves the name. Docker's embedded server is at 127.0.0.11.`],
    connect: [t`Connect`, t`A program opens a TCP connection.`],
    'published-port': [t`Published port`, t`An iptables rule or docker-proxy forwards the port.`],
    'ingress-sandbox': [
      t`Ingress sandbox`,
      t`Every node has a network namespace that receives traffic for the routing mesh.`,
    ],
    ipvs: [
      t`Load balancer`,
      t`IPVS, the kernel's load balancer, picks one of the service's tasks.`,
    ],
    vxlan: [t`Overlay`, t`The packet travels to another node inside a UDP packet.`],
    bridge: [t`Bridge`, t`A Linux bridge passes the packet to a container.`],
    accept: [t`Accept`, t`The server accepts the connection.`],
    refused: [t`Refused`, t`The kernel rejects the connection.`],
    dropped: [t`Dropped`, t`A firewall, an MTU or an idle timeout stops the packet.`],
    timeout: [t`Timed out`, t`No response arrived in time.`],
    answer: [t`Response`, t`The first bytes of the response arrive.`],
  }));
