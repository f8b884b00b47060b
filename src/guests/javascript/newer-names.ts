/**
 * Built-ins that are newer than an image's Node. The program doesn't see them. Drydock's library and the bundled
 * packages, which serve all versions, still do.
 */
import { lackedBy } from '../names/name-list.ts';
import ADDED from '../names/node-added.json' with { type: 'json' };
import { get } from './properties.ts';
import { JsObject, type Key, type Property, type Value } from './values.ts';
import type { Vm } from './vm.ts';

export const newerModules = (version: string) => lackedBy(ADDED, version)['modules'] ?? [];

/** Hides the newer members of `root`, which is the global object or the module `name`. */
export function hideNewer(vm: Vm, version: string, root: JsObject, name?: string): void {
  const member = (object: Value, key: string) =>
    object instanceof JsObject ? get(vm, object, key) : undefined;
  for (const [owner, names] of Object.entries(lackedBy(ADDED, version))) {
    const path = owner.split('.');
    if (name !== undefined && path.shift() !== name) continue;
    const object = owner === 'globalThis' ? root : path.reduce(member, root);
    if (!(object instanceof JsObject)) continue;
    for (const key of names.filter((each) => object.props.has(each))) {
      if (!vm.newer.has(key)) vm.newer.set(key, new Map());
      vm.newer.get(key)!.set(object, object.props.get(key));
      object.props.delete(key);
    }
  }
}

/** A hidden property of an object or its prototypes, if the running code may see it. */
export function newerProperty(vm: Vm, start: JsObject, key: Key): Property | undefined {
  const owners = vm.newer.get(key);
  if (!owners) return undefined;
  const { isLibrary, file } = vm.frame.code.source;
  if (!isLibrary && !file.includes('/node_modules/')) return undefined;
  for (let at: JsObject | null = start; at; at = at.proto)
    if (owners.has(at)) return owners.get(at);
  return undefined;
}
