/** Map, Set and their weak ones (ECMA-262, 24), the weak ones holding on to what is in them. */
import type { Sys } from '../../../linux/kernel/index.ts';
import { fail } from '../fault.ts';
import { collect } from '../iteration.ts';
import { defineHidden, get } from '../properties.ts';
import { install, native, natives, needNew, protoFor, tag, type } from '../realm.ts';
import { JsIterator, JsMap, JsObject, MapEntry, type Native, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

type Kind = JsMap['kind'];

function mapOf(v: Value, name: string): JsMap {
  if (v instanceof JsMap) return v;
  return fail('TypeError', `Method ${name} called on incompatible receiver ${String(v)}`);
}
/** -0 and 0 are one key. */
const keyOf = (v: Value): Value => (v === 0 ? 0 : v);

export function setEntry(map: JsMap, key: Value, value: Value): void {
  const found = map.entries.get(keyOf(key));
  if (found) {
    found.value = value;
    return;
  }
  const entry = new MapEntry(keyOf(key), value, map.last);
  map.last.next = entry;
  map.last = entry;
  map.entries.set(entry.key, entry);
}

function removeEntry(map: JsMap, key: Value): boolean {
  const found = map.entries.get(keyOf(key));
  if (!found) return false;
  map.entries.delete(found.key);
  found.removed = true;
  const previous = found.previous!;
  previous.next = found.next;
  if (found.next) found.next.previous = previous;
  else map.last = previous;
  return true;
}

const SHARED = natives({
  'has/1': (_vm, self, [key]) => mapOf(self, 'has').entries.has(keyOf(key)),
  'delete/1': (_vm, self, [key]) => removeEntry(mapOf(self, 'delete'), key),
});
const STRONG = natives({
  'clear/0': (_vm, self) => {
    const map = mapOf(self, 'clear');
    for (const entry of map.entries.values()) {
      entry.removed = true;
      entry.previous = map.head;
    }
    map.entries.clear();
    map.head.next = undefined;
    map.last = map.head;
    return undefined;
  },
  'get size/0': (_vm, self) => mapOf(self, 'get size').entries.size,
  'keys/0': (vm, self) => iterator(vm, self, 'keys'),
  'values/0': (vm, self) => iterator(vm, self, 'items'),
  'entries/0': (vm, self) => iterator(vm, self, 'entries'),
});
const iterator = (vm: Vm, self: Value, kind: JsIterator['kind']) =>
  new JsIterator(vm.realm.protos['Iterator']!, mapOf(self, 'iterator'), kind);

const KEYED = natives({
  'get/1': (_vm, self, [key]) => mapOf(self, 'get').entries.get(keyOf(key))?.value,
  'set/2': (vm, self, [key, value]) => {
    const map = mapOf(self, 'set');
    if (map.kind === 'WeakMap' && !(key instanceof JsObject))
      fail('TypeError', `Invalid value used as weak map key`);
    vm.pace.count(1);
    setEntry(map, key, value);
    return self;
  },
});
const UNKEYED = natives({
  'add/1': (vm, self, [key]) => {
    const set = mapOf(self, 'add');
    if (set.kind === 'WeakSet' && !(key instanceof JsObject))
      fail('TypeError', 'Invalid value used in weak set');
    vm.pace.count(1);
    setEntry(set, key, key);
    return self;
  },
});

function maker(kind: Kind): Native {
  const isKeyed = kind === 'Map' || kind === 'WeakMap';
  function* make(vm: Vm, _self: Value, [from]: readonly Value[], newTarget?: JsObject): Sys<Value> {
    const made = new JsMap(protoFor(vm, needNew(newTarget, kind), kind), kind);
    if (from === undefined || from === null) return made;
    for (const item of yield* collect(vm, from)) {
      if (!isKeyed) {
        setEntry(made, item, item);
        continue;
      }
      if (!(item instanceof JsObject))
        fail('TypeError', `Iterator value ${String(item)} is not an entry object`);
      setEntry(made, yield* vm.get(item, '0'), yield* vm.get(item, '1'));
    }
    return made;
  }
  return native(kind, 0, make, true, true);
}
const MAKERS = (['Map', 'Set', 'WeakMap', 'WeakSet'] as const).map(maker);

const WEAK_REF = native(
  'WeakRef',
  1,
  (vm, _self, [target], newTarget) => {
    const made = new JsObject(protoFor(vm, needNew(newTarget, 'WeakRef'), 'WeakRef'));
    made.props.set('\0target', target);
    return made;
  },
  false,
  true,
);
const DEREF = natives({
  'deref/0': (_vm, self) =>
    self instanceof JsObject && self.props.has('\0target')
      ? (self.props.get('\0target') as Value)
      : fail(
          'TypeError',
          `Method WeakRef.prototype.deref called on incompatible receiver ${String(self)}`,
        ),
});

export function installMaps(vm: Vm): void {
  const { protos } = vm.realm;
  for (const make of MAKERS) {
    type(vm, make);
    tag(vm, make.name);
    const proto = protos[make.name]!;
    install(vm, proto, SHARED);
    install(vm, proto, make.name.endsWith('Map') ? KEYED : UNKEYED);
    if (make.name.startsWith('Weak')) continue;
    install(vm, proto, STRONG);
    const standard = make.name === 'Map' ? 'entries' : 'values';
    defineHidden(proto, Symbol.iterator, get(vm, proto, standard));
  }
  type(vm, WEAK_REF);
  tag(vm, 'WeakRef');
  install(vm, protos['WeakRef']!, DEREF);
}
