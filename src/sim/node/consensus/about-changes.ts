/**
 * Summary of a transaction in the swarm's Raft log, short enough for one cell of the page's Raft view. It
 * lists the changed tasks by state or, if there are none, names the first changed record. Real Docker stores
 * the same changes but no such summary.
 */
import { oncePer } from '../../../lib/base';
import type { StoreChange } from '../../../cluster/swarm';

/** The fields of a swarm store object, of any type, that are needed to summarize a change to it. */
interface Named {
  readonly ID: string;
  readonly Spec?: { readonly Name?: string; readonly Annotations?: { readonly Name?: string } };
  readonly ServiceAnnotations?: { readonly Name: string };
  readonly Slot?: number;
  readonly NodeID?: string;
  readonly DesiredState?: string;
  readonly Status?: { readonly State: string };
  readonly Description?: { readonly Hostname?: string };
}

const DONE = { create: 'made', update: 'changed', remove: 'removed' } as const;
/** Terminal task states, in which nothing more is expected of the task. */
const ENDED = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

export function aboutChanges(
  changes: readonly StoreChange[],
  nameOf: (nodeId: string) => string,
): { readonly about?: string; readonly of?: string } {
  const { about, service, lone } = taskSummary(changes);
  if (about !== '') {
    if (service === '') return { about };
    if (!lone) return { about, of: service };
    const node = lone.NodeID === undefined ? '' : nameOf(lone.NodeID);
    return { about, of: `${service}.${lone.Slot ?? node}` };
  }
  const [first] = changes;
  if (!first) return {};
  const record = first.object as Named;
  const more = changes.length > 1 ? ` and ${changes.length - 1} more` : '';
  if (first.table === 'node') {
    const name = nameOf(record.ID);
    const state = first.op === 'remove' ? 'removed' : (record.Status?.State ?? '');
    return { about: `${name} ${state}${more}`.trim() };
  }
  const name = record.Spec?.Name ?? record.Spec?.Annotations?.Name ?? '';
  const what = first.table === 'cluster' ? 'swarm' : name || first.table;
  return { about: `${what} ${DONE[first.op]}${more}` };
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
  const about = lone
    ? [...counts.keys()][0]!
    : [...counts].map(([state, count]) => `${count} ${state}`).join(', ');
  const [name = ''] = names;
  return { about, service: names.size > 1 ? '' : name, lone };
});

function stateOf(task: Named): string {
  const state = task.Status?.State ?? 'new';
  return task.DesiredState === 'shutdown' && !ENDED.has(state) ? 'to stop' : state;
}
