/** The cluster's active faults, and lookups by place. */
import { isPartOf, workloadNames, type ActiveFault, type FaultDetail } from '../../api/index.ts';
import type { ClusterReport, LinkState } from '../../host/index.ts';
import type { ClusterModel, ContainerFacts } from './facts.ts';

type Faults = Pick<ClusterModel, 'faults'>;

/** The faults of one direction of a link. */
export const faultsOnLink = ({ faults }: Faults, from: string, to: string): ActiveFault[] =>
  faults.filter(({ place }) => {
    if (place.kind === 'node-links') return place.nodes.includes(from) || place.nodes.includes(to);
    if (place.kind !== 'links') return place.kind === 'all-links';
    const leads = (a: string, b: string) => place.from.includes(a) && place.to.includes(b);
    return leads(from, to) || (!place.isOneWay && leads(to, from));
  });

/** The faults of a container, including those of its task and its service. */
export function faultsOnContainer(
  { faults }: Faults,
  node: string,
  { record }: Pick<ContainerFacts, 'record'>,
): ActiveFault[] {
  return faults.filter(
    ({ place }) =>
      (place.kind === 'service' || place.kind === 'task' || place.kind === 'container') &&
      isPartOf(place, node, workloadNames(record.Names[0] ?? '', record.Labels)),
  );
}

/** An earlier simulator build reports no list, so its nodes and links tell as much as they can. */
export const activeFaultsOf = (report: ClusterReport): readonly ActiveFault[] =>
  report.faults ?? [...olderNodeFaults(report), ...olderLinkFaults(report)];

function olderNodeFaults({ nodes }: ClusterReport): ActiveFault[] {
  const byMend = new Map<string, ActiveFault>();
  for (const { name, power, isHostUp, frozen, faults } of nodes) {
    const add = (detail: FaultDetail, mend: string) => {
      const shared = { kind: mend.startsWith('registry') ? 'registry' : 'cluster' } as const;
      const place = mend.includes(name) ? ({ kind: 'node', node: name } as const) : shared;
      byMend.set(mend, { detail, place, mend });
    };
    // untranslated: a command
    if (frozen) add({ kind: 'frozen' }, `thaw ${name}`);
    // untranslated: a command
    if (power === 'off') add({ kind: isHostUp ? 'docker-stopped' : 'off' }, `start ${name}`);
    for (const { detail, mend } of faults) if (detail) add(detail, mend);
  }
  return [...byMend.values()];
}

/** Links are slower than this only after `chaos delay`. */
const NORMAL_DELAY_US = 200;

function olderDetails({ cut, delayUs, lossPermille }: LinkState): FaultDetail[] {
  const details: FaultDetail[] = cut ? [{ kind: 'cut' }] : [];
  if (delayUs > NORMAL_DELAY_US) details.push({ kind: 'delay', time: `${delayUs / 1000}ms` });
  if (lossPermille > 0) details.push({ kind: 'loss', percent: lossPermille / 10 });
  return details;
}

function olderLinkFaults({ links }: ClusterReport): ActiveFault[] {
  const found = new Map<string, ActiveFault>();
  for (const link of links)
    for (const detail of olderDetails(link)) {
      const [a, b] = [link.from, link.to].sort() as [string, string];
      const key = JSON.stringify([a, b, detail]);
      const isOneWay = !found.has(key);
      const [from, to] = isOneWay ? [link.from, link.to] : [a, b];
      const place = { kind: 'links', from: [from], to: [to], isOneWay } as const;
      // untranslated: a command
      found.set(key, { detail, place, mend: `heal ${from} ${isOneWay ? 'to ' : ''}${to}` });
    }
  return [...found.values()];
}
