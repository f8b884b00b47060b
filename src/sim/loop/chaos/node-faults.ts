/** The faults of nodes, of their containers, and of the settings that all nodes share. */
import { faultLabel } from '../../../api/index.ts';
import type { ActiveFault, FaultDetail, FaultPlace } from '../../../api/index.ts';
import { DOCKER_FANOUT, HEALTHY, SWARM_ELECTION_TICKS, type Condition } from './changes.ts';
import { isRunning } from './verb.ts';
import { formatDelay } from './words.ts';

/** The node state that `chaos` commands need, whether the node is simulated or real. */
export interface ChaosNode {
  readonly config: { readonly name: string; readonly address?: string };
  readonly power: 'on' | 'off';
  /** True for a node that has power, even if `power` is off because Docker is stopped. */
  readonly isHostUp?: boolean;
  readonly frozen: boolean;
  readonly hung?: readonly string[] | undefined;
}

/** A persistent fault, and the command that clears it. */
export interface Fault {
  /** The broken component. */
  readonly of: 'disk' | 'clock' | 'registry' | 'engine' | 'gossip' | 'network';
  /** Earlier simulator builds and attached swarms have only the text. */
  readonly detail?: FaultDetail;
  readonly text: string;
  readonly mend: string;
}

/** The faults that a node feels, including those that all nodes share. */
export function faultsOf(node: string, condition: Condition): (Fault & { detail: FaultDetail })[] {
  const { diskDelayUs, skewUs, electionTicks, fanout, blocked, pathMtu } = condition;
  const faults: ReturnType<typeof faultsOf> = [];
  const add = (of: Fault['of'], detail: FaultDetail, mend: string) =>
    faults.push({ of, detail, text: faultLabel({ detail }), mend });
  if (diskDelayUs !== HEALTHY.diskDelayUs)
    add('disk', { kind: 'slow-disk', time: formatDelay(diskDelayUs) }, `slow-disk ${node} off`);
  if (condition.diskFull) add('disk', { kind: 'disk-full' }, `disk-full ${node} off`);
  if (skewUs !== 0) add('clock', { kind: 'skew', time: formatDelay(skewUs) }, `skew ${node} 0s`);
  if (electionTicks) {
    const mend = `election-timeout ${SWARM_ELECTION_TICKS}s`;
    add('clock', { kind: 'election-timeout', time: `${electionTicks}s` }, mend);
  }
  if (fanout) add('gossip', { kind: 'fanout', peers: fanout }, `fanout ${DOCKER_FANOUT}`);
  for (const traffic of blocked ? blocked.split(' ') : [])
    add('network', { kind: 'block', traffic }, `unblock ${node} ${traffic}`);
  if (pathMtu) add('network', { kind: 'mtu', bytes: pathMtu }, `mtu ${node} off`);
  if (condition.registryDown) add('registry', { kind: 'registry-down' }, 'registry up');
  if (condition.registryLimited) add('registry', { kind: 'registry-limit' }, 'registry up');
  return faults;
}

/** The place of a fault that all nodes share; undefined for a node's own fault. */
function sharedPlace({ of, detail }: Fault): FaultPlace | undefined {
  if (of === 'registry') return { kind: 'registry' };
  return of === 'gossip' || detail?.kind === 'election-timeout' ? { kind: 'cluster' } : undefined;
}

export function ownFaults(node: ChaosNode, condition: Condition): ActiveFault[] {
  const { name } = node.config;
  const place = { kind: 'node', node: name } as const;
  const faults: ActiveFault[] = [];
  if (node.frozen) faults.push({ detail: { kind: 'frozen' }, place, mend: `thaw ${name}` });
  if (!isRunning(node)) {
    const kind = node.isHostUp ? 'docker-stopped' : 'off';
    faults.push({ detail: { kind }, place, mend: `start ${name}` });
  }
  for (const fault of faultsOf(name, condition))
    if (!sharedPlace(fault)) faults.push({ detail: fault.detail, place, mend: fault.mend });
  for (const container of node.hung ?? [])
    faults.push({
      detail: { kind: 'hang' },
      place: { kind: 'container', name: container, nodes: [name] },
      mend: `hang ${container} on ${name} off`,
    });
  return faults;
}

/** The faults that are the same on all nodes, given the condition of any one. */
export function sharedFaults(condition: Condition): ActiveFault[] {
  const faults = faultsOf('', condition).flatMap((fault): ActiveFault[] => {
    const place = sharedPlace(fault);
    return place ? [{ detail: fault.detail, place, mend: fault.mend }] : [];
  });
  if (condition.containerStartUs > 0) {
    const detail = { kind: 'start-time', time: formatDelay(condition.containerStartUs) } as const;
    faults.push({ detail, place: { kind: 'cluster' }, mend: 'start-time off' });
  }
  for (const { workload, delayUs, jitterUs } of condition.delays) {
    const jitter = jitterUs > 0 && { jitter: formatDelay(jitterUs) };
    // Without "on", the name of a node means its links.
    const isReserved = /^(node\d|rack\d|zone-|all$|leader$|message$)/.test(workload.name);
    const nodes = workload.nodes?.join() ?? (isReserved ? 'all' : '');
    faults.push({
      detail: { kind: 'delay', time: formatDelay(delayUs), ...jitter },
      place: workload,
      mend: `delay ${workload.name}${nodes && ` on ${nodes}`} off`,
    });
  }
  for (const { target, delayUs, fails } of condition.placeholderFaults)
    faults.push({
      detail: fails
        ? { kind: 'placeholder-fail' }
        : { kind: 'placeholder-slow', time: formatDelay(delayUs) },
      place: { kind: 'placeholders', name: target },
      mend: `placeholder ok ${target}`.trim(),
    });
  return faults;
}
