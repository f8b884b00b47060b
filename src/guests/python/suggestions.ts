/** "Did you mean" behind errors about names (`Python/suggestions.c`). */
import { isLibraryModule } from './importing.ts';
import { raised, typeOf } from './classes.ts';
import { PyClass, PyFunction, PyModule, PyObject, type Value } from './values.ts';
import type { Vm } from './vm.ts';

const MOVE_COST = 2;
const CASE_COST = 1;
const NAME_MAX = 40;

function cost(a: string, b: string): number {
  if (a === b) return 0;
  return a.toLowerCase() === b.toLowerCase() ? CASE_COST : MOVE_COST;
}

function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_each, i) => i * MOVE_COST);
  for (let i = 1; i <= a.length; i++) {
    const next = [i * MOVE_COST];
    for (let j = 1; j <= b.length; j++)
      next.push(
        Math.min(
          row[j - 1]! + cost(a[i - 1]!, b[j - 1]!),
          row[j]! + MOVE_COST,
          next[j - 1]! + MOVE_COST,
        ),
      );
    row = next;
  }
  return row[b.length]!;
}

/** The nearest of those names, if one is near enough. */
function nearest(name: string, names: Iterable<string>): string | undefined {
  let found: string | undefined;
  let best = Infinity;
  if (name.length > NAME_MAX) return undefined;
  for (const each of names) {
    if (each === name || each.length > NAME_MAX || each.startsWith('$')) continue;
    const most = Math.min(Math.floor(((name.length + each.length + 3) * MOVE_COST) / 6), best - 1);
    const far = distance(name, each);
    if (far > most) continue;
    found = each;
    best = far;
  }
  return found;
}

/** A name that nobody knows, with the nearest of those that can be seen from here. */
export function notDefined(vm: Vm, name: string): Error {
  const { frame, builtins } = vm;
  const error = raised('NameError', `name '${name}' is not defined`);
  error.value.names.set('name', name);
  const isNew = vm.minor >= 12;
  const self = frame.visible().get('self');
  const isOfSelf = isNew && self instanceof PyObject && attributeNames(self).includes(name);
  if (isNew && isLibraryModule(name)) error.value.names.set('$module', name);
  const near =
    (isOfSelf ? `self.${name}` : undefined) ??
    nearest(name, frame.visible().keys()) ??
    nearest(name, frame.globals.keys()) ??
    nearest(name, builtins.keys());
  if (near !== undefined) error.value.names.set('$near', near);
  return error;
}

/** What may have been meant by an attribute that is not there. */
export function nearestAttribute(self: Value, name: string): string | undefined {
  return nearest(name, attributeNames(self));
}

/** Names of an object, in the order of `dir()`. */
function attributeNames(self: Value): readonly string[] {
  const names = new Set<string>();
  const holds = self instanceof PyObject || self instanceof PyModule || self instanceof PyFunction;
  if (holds) for (const name of self.names.keys()) names.add(name);
  for (const type of self instanceof PyClass ? self.order : typeOf(self).order)
    for (const name of type.names.keys()) names.add(name);
  return [...names].sort();
}
