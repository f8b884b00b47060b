/**
 * Object lookup by user input (moby `daemon/cluster/helpers.go`): by ID, then by name, then by a unique ID
 * prefix.
 */
import { apiRefusal, type ApiRefusal } from '../../../api/index.ts';
import type { ReadView, StoredTask, Tables } from '../store/index.ts';
import { notFound } from './context.ts';

export type Findable = 'node' | 'service' | 'secret' | 'config' | 'network' | 'task';

export function find<T extends Findable>(
  view: ReadView,
  table: T,
  input: string,
): Tables[T] | ApiRefusal {
  const exact = view.get(table, input);
  if (exact) return exact;
  const all = view.all(table);
  const wanted = input.toLowerCase();
  let matches = all.filter((record) => nameOf(table, record).toLowerCase() === wanted);
  if (matches.length === 0 && input !== '')
    matches = all.filter((record) => record.ID.startsWith(input));
  const [first, second] = matches;
  if (!first) return notFound(table, input);
  if (second)
    return apiRefusal(500, {
      rule: 'ambiguous',
      kind: table,
      name: input,
      count: String(matches.length),
    });
  return first;
}

export function isFound<T extends { readonly ID: string }>(result: T | ApiRefusal): result is T {
  return 'ID' in result;
}

/** The name that lists and lookups use for an object. */
export function nameOf<T extends Findable>(table: T, record: Tables[T]): string {
  if (table === 'node') {
    // Nodes are always identified by hostname, even if an update has set a name in their spec.
    return (record as Tables['node']).Description.Hostname;
  }
  if (table === 'task') return taskName(record as StoredTask);
  return (record as { Spec: { Name?: string } }).Spec.Name ?? '';
}

/** A task's name: SERVICE.SLOT.TASK_ID, with the node ID if there is no slot (swarmkit `naming.Task`). */
export function taskName(task: StoredTask): string {
  const slot = task.Slot ? String(task.Slot) : (task.NodeID ?? '');
  return `${task.ServiceAnnotations.Name}.${slot}.${task.ID}`;
}

/**
 * Whether every requested label is present, with its value if one was given, like `filterMatchLabels` in swarmkit.
 */
export function matchesLabels(
  labels: Readonly<Record<string, string>> | null | undefined,
  wanted: readonly string[],
): boolean {
  return wanted.every((text) => {
    const mark = text.indexOf('=');
    const key = mark < 0 ? text : text.slice(0, mark);
    if (!labels || !Object.hasOwn(labels, key)) return false;
    const value = mark < 0 ? '' : text.slice(mark + 1);
    return value === '' || labels[key] === value;
  });
}

export function hasPrefix(text: string, prefixes: readonly string[] | undefined): boolean {
  if (!prefixes || prefixes.length === 0) return true;
  return prefixes.some((prefix) => text.toLowerCase().startsWith(prefix.toLowerCase()));
}
