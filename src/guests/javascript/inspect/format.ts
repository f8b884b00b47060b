/** `util.format`: the text that `console.log` writes. */
import type { Sys } from '../../../linux/kernel/index.ts';
import { textOf } from '../conversions.ts';
import { findProperty, get, ownProperty } from '../properties.ts';
import { ABSENT } from '../absent.ts';
import { JsError, JsFunction, JsObject, Slot, isCallable, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';
import { inspect, newContext, primitiveText } from './inspect.ts';
import { DEFAULTS, type InspectOptions } from './style.ts';

export function* format(
  vm: Vm,
  args: readonly Value[],
  options: InspectOptions = DEFAULTS,
): Sys<string> {
  const [first] = args;
  if (args.length === 1 && typeof first === 'string') return first;
  let used = 0;
  let text = '';
  if (typeof first === 'string') {
    used = 1;
    let last = 0;
    for (const found of first.matchAll(/%([sjdOoifc%])/g)) {
      const [, kind] = found;
      if (kind !== '%' && used >= args.length) continue;
      text += first.slice(last, found.index);
      last = found.index + 2;
      text += kind === '%' ? '%' : yield* placed(vm, kind!, args[used++], options);
    }
    text += first.slice(last);
  }
  const parts = used === 0 ? [] : [text];
  for (const arg of args.slice(used))
    parts.push(typeof arg === 'string' ? arg : yield* inspect(vm, newContext(options), arg));
  return parts.join(' ');
}

const PLAIN = newContext(DEFAULTS);

function* placed(vm: Vm, kind: string, v: Value, options: InspectOptions): Sys<string> {
  switch (kind) {
    case 's':
      return yield* asText(vm, v, options);
    case 'd':
      if (typeof v === 'bigint') return `${v}n`;
      if (v instanceof JsObject) return 'NaN';
      return typeof v === 'symbol' ? 'NaN' : primitiveText(PLAIN, Number(v));
    case 'i':
      if (typeof v === 'bigint') return `${v}n`;
      return typeof v === 'symbol' ? 'NaN' : primitiveText(PLAIN, parseInt(yield* textOf(vm, v)));
    case 'f':
      return typeof v === 'symbol' ? 'NaN' : primitiveText(PLAIN, parseFloat(yield* textOf(vm, v)));
    case 'c':
      return '';
    case 'j': {
      const json = get(vm, vm.realm.global, 'JSON') as JsObject;
      const made = yield* vm.call(get(vm, json, 'stringify'), json, [v]);
      return String(made);
    }
    default:
      return yield* inspect(
        vm,
        newContext(kind === 'o' ? { ...options, showHidden: true, depth: 4 } : options),
        v,
      );
  }
}

/** `%s`: an object's own words if it has any. */
function* asText(vm: Vm, v: Value, options: InspectOptions): Sys<string> {
  if (typeof v === 'number' || typeof v === 'bigint') return primitiveText(PLAIN, v);
  if (typeof v === 'symbol') return v.toString();
  if (!(v instanceof JsObject) || isCallable(v)) return yield* textOf(vm, v);
  if (!(v instanceof JsError) && hasOwnText(vm, v)) return yield* textOf(vm, v);
  return yield* inspect(vm, newContext({ ...options, colors: false, depth: 0 }), v);
}

function hasOwnText(vm: Vm, v: JsObject): boolean {
  for (let o: JsObject | null = v; o; o = o.proto) {
    if (ownProperty(vm, o, 'toString') === ABSENT) continue;
    if (o === v) return true;
    const made = findProperty(vm, o, 'constructor');
    return (made instanceof Slot ? made.value : made) instanceof JsFunction;
  }
  return false;
}
