/**
 * The gossip state on which all nodes of a large swarm agree when the run starts. Reaching that state by gossip
 * would take time and memory proportional to the square of the cluster's size. Instead, the nodes share one
 * baseline, and store and send only their differences from it.
 */
import { SharedBase, deepFreeze, oncePer } from '../../lib/base/index.ts';
import type { MemberRecord, NetworkAttachmentRecord, TableEntry } from './messages.ts';
import { memberOf, type Member } from './roster.ts';

/** One node's part of the initial gossip state that all nodes of a large swarm share. */
export interface NodeReport {
  readonly member: MemberRecord;
  /** The node's membership in the ingress network. */
  readonly attachment: NetworkAttachmentRecord;
  /** The table entry that announces the node's address on the ingress network. */
  readonly entry: TableEntry;
}

/**
 * The initial gossip state that all nodes of a large swarm share. A given node has the same index in every
 * table.
 */
export interface Baseline {
  /** The ID of the ingress network. */
  readonly networkId: string;
  readonly members: SharedBase<Member>;
  readonly attachments: SharedBase<readonly NetworkAttachmentRecord[]>;
  readonly entries: SharedBase<TableEntry>;
  /** The values of the NetworkDB table entries by key, for the Docker engine's overlay networking. */
  readonly values: SharedBase<unknown>;
  /** Member names by LAN address. */
  readonly hosts: SharedBase<string>;
}

export function pathOf(entry: Pick<TableEntry, 'networkId' | 'table' | 'key'>): string {
  return `${entry.networkId}/${entry.table}/${entry.key}`;
}

export const baselineOf = oncePer((all: readonly NodeReport[]): Baseline => {
  const networkId = all[0]?.entry.networkId ?? '';
  const reports = all.filter(({ entry }) => entry.networkId === networkId);
  const table = <V>(row: (report: NodeReport) => readonly [string, V]) => {
    const rows = reports.map(row);
    return new SharedBase(
      rows.map(([key]) => key),
      rows.map(([, value]) => deepFreeze(value)),
    );
  };
  return Object.freeze({
    networkId,
    members: table(({ member }) => [member.name, memberOf(member, 0)]),
    attachments: table(({ attachment }) => [attachment.node, [attachment]]),
    entries: table(({ entry }) => [pathOf(entry), entry]),
    values: table(({ entry }) => [entry.key, entry.value]),
    hosts: table(({ member }) => [member.address, member.name]),
  });
});
