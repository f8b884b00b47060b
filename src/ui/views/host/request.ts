/** The latest connection that a command opened on a host, reduced to what the scene draws. */
import type { ContainerSummary } from '../../../api';
import type { XrayEvent } from '../../../host';
import { containerName } from '../../state/words';
import { flowsOf, type Flow } from '../request/flows';

export interface HostRequest {
  readonly flow: string;
  /** The container that opened the connection; undefined for a program on the host. */
  readonly from: string | undefined;
  /** "curl"; '' if unknown. */
  readonly program: string;
  /** "localhost:8080", or the name that was looked up. */
  readonly target: string;
  /** The destination; undefined if its name wasn't found. */
  readonly address: string | undefined;
  readonly port: number | undefined;
  readonly isPublished: boolean;
  /** The container that the connection reached. */
  readonly to: string | undefined;
  readonly hasFailed: boolean;
  readonly outcome: string;
}

const OUTCOMES: Readonly<Record<Flow['outcome'], string>> = {
  answered: 'connected',
  refused: 'connection refused',
  'no answer': 'timed out',
  'under way': 'connecting',
};

export function requestOf(
  hops: readonly XrayEvent[],
  cause: number,
  node: string,
  containers: readonly ContainerSummary[],
): HostRequest | undefined {
  const own = hops.filter((event) => event.cause === cause && event.node === node);
  const all = flowsOf(own).flatMap((flow) => describe(flow, node, containers) ?? []);
  // A health check connects to its own container, and docker-proxy opens a second connection.
  const shown = all.filter((r) => r.program !== 'docker-proxy' && !(r.from && r.from === r.to));
  return shown[0];
}

function describe(
  { flow, hops, outcome }: Flow,
  node: string,
  containers: readonly ContainerSummary[],
): HostRequest | undefined {
  const find = (name: string | undefined) =>
    containers.find(({ Id, Names }) => Id === name || containerName(Names[0]) === name)?.Id;
  const first = hops[0]!;
  if (first.step !== 'connect' && first.step !== 'dns') return undefined;
  const from = find(first.in);
  if (from === undefined && first.in !== node && first.in !== '') return undefined;
  const connect = hops.find((hop) => hop.step === 'connect');
  if (!connect) {
    if (first.step !== 'dns' || first.addresses !== undefined) return undefined;
    const unknown = {
      address: undefined,
      port: undefined,
      isPublished: false,
      to: undefined,
      program: '',
    };
    return {
      ...unknown,
      flow,
      from,
      target: first.name,
      hasFailed: true,
      outcome: 'name not found',
    };
  }
  const published = hops.find((hop) => hop.step === 'published-port');
  const reached = hops.findLast((hop) => 'container' in hop && hop.container !== undefined);
  const publisher = containers.find(({ Ports }) =>
    Ports?.some(({ PublicPort }) => PublicPort !== undefined && PublicPort === published?.port),
  );
  return {
    flow,
    from,
    program: connect.program,
    target: `${first.step === 'dns' ? first.name : connect.to}:${connect.port}`,
    address: connect.to,
    port: connect.port,
    isPublished: published !== undefined,
    to: (reached && 'container' in reached ? find(reached.container) : undefined) ?? publisher?.Id,
    hasFailed: outcome === 'refused' || outcome === 'no answer',
    outcome: OUTCOMES[outcome],
  };
}
