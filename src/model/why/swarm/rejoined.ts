/** The entries that nodes left behind when they joined the swarm again. */
import { nodeNamed } from '../../cluster/find.ts';
import { cause, fixBy, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule } from '../rule.ts';
import { listed } from './listed.ts';

export function oldEntries({ model }: Inquiry, records = model.records) {
  return (records?.nodes ?? []).flatMap((record) => {
    const node = record.Description.Hostname ?? '';
    const now = nodeNamed(model, node)?.record;
    const isReplaced =
      now && now.ID !== record.ID && records?.nodes.some(({ ID }) => ID === now.ID);
    return isReplaced ? [{ node, record, isManager: record.Spec.Role === 'manager' }] : [];
  });
}

type OldEntry = ReturnType<typeof oldEntries>[number];

/** These commands need a quorum. */
export const removalOf = ({ record: { ID }, isManager }: OldEntry): string[] => [
  ...(isManager ? [`docker node demote ${ID}`] : []),
  `docker node rm ${ID}`,
];

/** The swarm lists the hostname under its present ID and under another one. */
export const oldEntry = rule(
  'entry from before a rejoin',
  (manager: string, entry: OldEntry): Finding => {
    const { node, record, isManager } = entry;
    const id = record.ID;
    return cause(
      listed(manager, { kind: isManager ? 'old-entry-counts' : 'node-rejoined', node, id }),
      fixBy(
        { node: manager, command: `docker node ls && ! docker node inspect ${id}` },
        manager,
        ...removalOf(entry),
      ),
    );
  },
);

/** The old entry of a node, by the node's name or the entry's ID. */
export function rejoinedNode(q: Inquiry, manager: string, name: string): Finding | undefined {
  const entry = oldEntries(q).find(({ node, record }) => name === node || name === record.ID);
  return entry && oldEntry(manager, entry);
}
