/** Changes to the keys of a service in a Compose or stack file. */
import { differences } from '../../lib/base/index.ts';
import type { EditValue, StackEdit } from '../stack/plan.ts';
import type { Edit } from './chain.ts';
import type { Inquiry, Inspected } from './inquiry.ts';
import { projectOf } from './recreate.ts';
import { serviceKey, type Place } from './settings.ts';

export type Verb = 'add' | 'rm' | undefined;
/** Sets a key such as `deploy.replicas`, or adds or removes items. Undefined removes the key. */
export type KeyChange = readonly [key: string, value: EditValue | undefined, verb?: Verb];

/** `place` is any line of the file. There are no edits if the file already has the changes. */
export async function editService(
  q: Inquiry,
  { node, path }: Place,
  service: string,
  changes: readonly KeyChange[],
): Promise<Edit[]> {
  const { editStack, valueAt } = await import('../stack/edit.ts');
  let text = (await q.file(node, path))!;
  const old = text.split('\n');
  for (const [key, value, verb] of changes) {
    const keys = ['services', service, ...key.split('.')];
    if (!verb) text = editStack(text, [{ path: keys, value }]);
    for (const item of verb ? [value as string].flat() : [])
      text = editStack(text, [itemEdit(keys, valueAt(text, keys), item, verb === 'add')]);
  }
  const now = text.split('\n');
  return differences(old, now).map(({ fromA, toA, fromB, toB }) => {
    const before = old.slice(fromA, toA);
    return { node, path, line: fromA + 1, before, after: now.slice(fromB, toB) };
  });
}

function itemEdit(path: string[], old: unknown, item: string, adds: boolean): StackEdit {
  const key = path.at(-1);
  const [name = '', value] = item.split(/=(.*)/s);
  if (key === 'environment' || key === 'labels') return { path: [...path, name], value };
  if (old instanceof Object && !Array.isArray(old)) return { path: [...path, item], value: {} };
  const items = [old ?? (key === 'networks' ? 'default' : [])].flat() as string[];
  // A port is removed by its target, and a constraint whatever its spaces.
  const isIt = (each: string) =>
    `:${each}`.replaceAll(' ', '').endsWith(`:${item.replaceAll(' ', '')}`);
  return { path, value: adds ? [...new Set([...items, item])] : items.filter((x) => !isIt(x)) };
}

/** Changes a key of a container's Compose service, in the last file that has the key or else the service. */
export async function editKey(q: Inquiry, container: Inspected, change: KeyChange) {
  const found = (await serviceKey(q, container, change[0])) ?? (await serviceKey(q, container, ''));
  return found ? editService(q, found.lines[0]!, projectOf(container)!.service, [change]) : [];
}
