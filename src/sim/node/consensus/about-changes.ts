/** The contents of a transaction that the swarm made by itself: its tasks by state, or else its first record. */
import type { EntryChange, NodeRole, SwarmWrite } from '../../../api/index.ts';
import { oncePer } from '../../../lib/base/index.ts';
import type { Proposal, StoreChange } from '../../../cluster/swarm/index.ts';
import { clientWrite } from './client-writes.ts';

/** The fields of a swarm store object, of any type, that are needed to summarize a change to it. */
interface Named {
  readonly ID: string;
  readonly Spec?: { readonly Name?: string; readonly Annotations?: { readonly Name?: string } };
  readonly ServiceAnnotations?: { readonly Name: string };
  readonly Role?: NodeRole;
  readonly Slot?: number;
  readonly NodeID?: string;
  readonly DesiredState?: string;
  readonly Status?: { readonly State: string };
  readonly Description?: { readonly Hostname?: string };
}

const DONE = { create: 'created', update: 'changed', remove: 'removed' } as const;
/** Terminal task states, in which nothing more is expected of the task. */
const ENDED = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

export function aboutChanges(
  changes: readonly StoreChange[],
  nameOf: (nodeId: string) => string,
): SwarmWrite {
  const { counts, service, lone } = taskSummary(changes);
  if (lone && service !== '') {
    const node = lone.NodeID === undefined ? '' : nameOf(lone.NodeID);
    return { kind: 'task', name: `${service}.${lone.Slot ?? node}`, state: counts[0]![0] };
  }
  const [first] = changes;
  if (counts.length > 0 || !first) return { kind: 'tasks', service, counts };
  const record = first.object as Named;
  const more = changes.length - 1;
  if (first.table === 'node') {
    const name = nameOf(record.ID);
    if (first.op === 'create') return { kind: 'joins', name, role: record.Role! };
    const state = first.op === 'remove' ? DONE.remove : (record.Status?.State ?? DONE.update);
    return { kind: 'record', name, state, more };
  }
  const own = record.Spec?.Name ?? record.Spec?.Annotations?.Name ?? '';
  const name = first.table === 'cluster' ? 'swarm' : own || first.table;
  return { kind: 'record', name, state: DONE[first.op], more };
}

/** The contents of a transaction, if they can be told only when it is proposed. */
export function proposedChange(
  changes: readonly StoreChange[],
  { isByClient, store }: Proposal,
): EntryChange | undefined {
  const main = changes.find(({ table }) => table !== 'task' && table !== 'cluster') ?? changes[0];
  if (!main) return undefined;
  const before: unknown = store.get(main.table, main.object.ID);
  const write = isByClient && clientWrite(main, before);
  if (write) return { ...write, isByClient };
  const { Role: role, Description, ID } = main.object as Named;
  if (!role || !before || role === (before as Named).Role) return undefined;
  return { kind: 'becomes', name: Description?.Hostname ?? ID, role };
}

/** Cached, because every update of the page summarizes the same log entries, each with up to 200 changes. */
const taskSummary = oncePer((all: readonly StoreChange[]) => {
  const changes = all.filter((change) => change.table === 'task');
  const counts = new Map<string, number>();
  const names = new Set<string>();
  for (const { op, object } of changes) {
    const task = object as Named;
    const state = op === 'remove' ? 'deleted' : stateOf(task);
    counts.set(state, (counts.get(state) ?? 0) + 1);
    names.add(task.ServiceAnnotations?.Name ?? '');
  }
  const lone = changes.length === 1 ? (changes[0]!.object as Named) : undefined;
  const [name = ''] = names;
  return { counts: [...counts], service: names.size > 1 ? '' : name, lone };
});

function stateOf(task: Named): string {
  const state = task.Status?.State ?? 'new';
  return task.DesiredState === 'shutdown' && !ENDED.has(state) ? 'stopping' : state;
}
