/** A moment of a message diagram: the state of each replica then, from the trial's recording alone. */
import { formatList, t } from '../../../i18n/index.ts';
import type { Diagram, Fault } from './diagram.ts';

export interface ReplicaState {
  readonly lane: number;
  readonly name: string;
  /** Its file, or else the last value that reached it. */
  readonly entry: string;
  readonly isFile: boolean;
  /** The fault that takes it out of the store, or ''. */
  readonly outage: string;
}

function outageOf({ kind }: Fault): string[] {
  if (kind === 'crash') return [t`no power`];
  if (kind === 'freeze') return [t`frozen`];
  if (kind === 'replace') return [t`restarting`];
  return kind === 'isolate' ? [t`cut off`] : [];
}

const faultsAt = ({ faults }: Diagram, at: number) =>
  faults.filter(({ from, until }) => from <= at && at < until);

export function replicasAt(diagram: Diagram, at: number): ReplicaState[] {
  const { lanes, saves, arrows } = diagram;
  const received = (lane: number) => {
    const value = arrows
      .filter((arrow) => arrow.to === lane && arrow.carried && !arrow.isLost && arrow.endedAt <= at)
      .sort((a, b) => a.endedAt - b.endedAt)
      .at(-1)?.carried;
    // translators: The last value that was sent to a replica.
    return value ? t`got ${value}` : t`got nothing`;
  };
  return lanes.flatMap(({ name, isClient }, lane) => {
    if (isClient) return [];
    const file = saves.findLast((save) => save.lane === lane && save.at <= at)?.label;
    const entry = file ?? (saves.length > 0 ? t`no entry` : received(lane));
    const [outage = ''] = faultsAt(diagram, at)
      .filter((fault) => fault.lane === lane)
      .flatMap(outageOf);
    return { lane, name, entry, isFile: file !== undefined, outage };
  });
}

/** Which replicas can form the store's majority. Empty if all can, or if a single link's cut leaves that open. */
export function majorityText(diagram: Diagram, at: number): string {
  const replicas = replicasAt(diagram, at);
  const names = replicas.filter(({ outage }) => outage === '').map(({ name }) => name);
  if (2 * names.length <= replicas.length) return t`No side has a majority.`;
  const hasCut = faultsAt(diagram, at).some(({ kind }) => kind === 'cut');
  if (hasCut || names.length === replicas.length) return '';
  return t`${formatList(names)} are the majority.`;
}
