/** `Proxy`: get, set, has, deleteProperty, ownKeys and apply. Other traps go to the target. */
import type { Sys } from '../../linux/kernel/index.ts';
import { ABSENT } from './absent.ts';
import { fail } from './fault.ts';
import { arrayOf } from './iteration.ts';
import { get, ownProperty } from './properties.ts';
import { JsArray, JsObject, JsProxy, TAIL, isCallable, type Key, type Value } from './values.ts';
import type { Vm } from './vm.ts';

function proxyOf(v: JsObject): JsProxy {
  for (let o: JsObject | null = v; o; o = o.proto) if (o instanceof JsProxy) return o;
  return fail('TypeError', 'not a proxy');
}

function trapOf(vm: Vm, { handler }: JsProxy, name: string): JsObject | undefined {
  const found = get(vm, handler, name);
  return isCallable(found) ? found : undefined;
}

export function* proxyGet(vm: Vm, v: JsObject, key: Key, receiver: Value): Sys<Value> {
  if (!(v instanceof JsProxy) && ownProperty(vm, v, key) !== ABSENT) return get(vm, v, key);
  const proxy = proxyOf(v);
  const trap = trapOf(vm, proxy, 'get');
  if (trap) return yield* vm.call(trap, proxy.handler, [proxy.target, key, receiver]);
  return yield* vm.within(vm.get(proxy.target, key));
}

export function* proxySet(vm: Vm, proxy: JsProxy, key: Key, value: Value): Sys<typeof TAIL> {
  const trap = trapOf(vm, proxy, 'set');
  if (!trap) yield* vm.within(vm.set(proxy.target, key, value));
  else if (!(yield* vm.call(trap, proxy.handler, [proxy.target, key, value, proxy])))
    fail('TypeError', `'set' on proxy: trap returned falsish for property '${String(key)}'`);
  return TAIL;
}

export function* proxyHas(vm: Vm, proxy: JsProxy, key: Key): Sys<boolean> {
  const trap = trapOf(vm, proxy, 'has');
  if (trap) return Boolean(yield* vm.call(trap, proxy.handler, [proxy.target, key]));
  return yield* vm.within(vm.has(proxy.target, key));
}

export function* proxyDelete(vm: Vm, proxy: JsProxy, key: Key): Sys<boolean | undefined> {
  const trap = trapOf(vm, proxy, 'deleteProperty');
  if (!trap) return undefined;
  return Boolean(yield* vm.call(trap, proxy.handler, [proxy.target, key]));
}

export function* proxyKeys(vm: Vm, proxy: JsProxy): Sys<Key[] | undefined> {
  const trap = trapOf(vm, proxy, 'ownKeys');
  if (!trap) return undefined;
  const made = yield* vm.call(trap, proxy.handler, [proxy.target]);
  return made instanceof JsArray ? (made.items as Key[]) : [];
}

export function* proxyCall(
  vm: Vm,
  proxy: JsProxy,
  self: Value,
  args: readonly Value[],
): Sys<Value> {
  const trap = trapOf(vm, proxy, 'apply');
  if (!trap) return yield* vm.call(proxy.target, self, args);
  return yield* vm.call(trap, proxy.handler, [proxy.target, self, arrayOf(vm, [...args])]);
}
