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
  const { asJson, editStack, valueAt } = await import('../stack/edit.ts');
  const text = (await q.file(node, path))!;
  const edits = new Map<string, StackEdit>();
  for (const [key, value, verb] of changes) {
    const keys = ['services', service, ...key.split('.')];
    const whole = Array.isArray(value) ? asJson(value) : value;
    for (const item of verb ? [value as string].flat() : ['']) {
      const old = edits.get(keys.join())?.value ?? valueAt(text, keys);
      const edit = verb ? itemEdit(keys, old, item, verb === 'add') : { path: keys, value: whole };
      edits.set(edit.path.join(), edit);
    }
  }
  const all = [...edits.values()].map(({ path, value }) => {
    return { path, value: path.at(-1) === 'ports' ? [value].flat().map(asJson) : value };
  });
  const old = text.split('\n');
  const now = editStack(text, all).split('\n');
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
