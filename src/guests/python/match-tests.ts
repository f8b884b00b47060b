/** Built-in functions that patterns of `match` ask; their names cannot be written in Python. */
import { wordTable } from '../../lib/base/index.ts';
import { findAttribute, getAttribute, isWork } from './attributes.ts';
import { isInstance, natives } from './builtins.ts';
import { plain, typeError } from './classes.ts';
import { keyOf } from './keys.ts';
import { PyClass, PyDict, PyList, PyTuple, type Native, type Value } from './values.ts';

/** The attribute that a sub-pattern is for; undefined is the whole, as in `int(x)`. */
function partName(type: Value, which: Value): string | undefined {
  if (typeof which === 'string') return which;
  const { names, order } = type as PyClass;
  const found = [names, ...order.map((each) => each.names)]
    .map((each) => each.get('__match_args__'))
    .find((each) => each !== undefined);
  if (found instanceof PyTuple && (which as number) < found.items.length)
    return found.items[which as number] as string;
  if (Object.isFrozen(type) && which === 0) return undefined;
  const takes = found instanceof PyTuple ? found.items.length : 0;
  const s = takes === 1 ? '' : 's';
  const given = (which as number) + 1;
  throw typeError(
    `${(type as PyClass).name}() accepts ${takes} positional sub-pattern${s} (${given} given)`,
  );
}

const itemsOf = (v: Value): readonly Value[] | undefined => {
  const inner = plain(v);
  return inner instanceof PyList || inner instanceof PyTuple ? inner.items : undefined;
};
const TESTS: Readonly<Record<string, Native>> = wordTable({
  $sequence: (_vm, [of, least, exact]) => {
    const length = itemsOf(of!)?.length ?? -1;
    return exact === true ? length === least : length >= (least as number);
  },
  $rest: (_vm, [of, from, after]) => {
    const items = itemsOf(of!)!;
    return new PyList(items.slice(from as number, items.length - (after as number)));
  },
  $mapping: (_vm, [of, ...keys]) => {
    const inner = plain(of!);
    return inner instanceof PyDict && keys.every((key) => inner.entries.has(keyOf(key)));
  },
  $without: (_vm, [of, ...keys]) => {
    const made = new PyDict();
    const out = new Set(keys.map(keyOf));
    for (const [key, entry] of (plain(of!) as PyDict).entries)
      if (!out.has(key)) made.entries.set(key, [...entry]);
    return made;
  },
  $instance: (vm, [of, type]) => {
    if (!(type instanceof PyClass)) throw typeError('called match pattern must be a type');
    return isInstance(vm, of!, type);
  },
});
const PARTS: Readonly<Record<string, Native>> = wordTable({
  *$has(vm, [of, type, which]) {
    const part = partName(type!, which!);
    if (part === undefined) return true;
    const found = findAttribute(vm, of!, part);
    return (isWork(found) ? yield* found : found) !== undefined;
  },
  *$part(vm, [of, type, which]) {
    const part = partName(type!, which!);
    if (part === undefined) return of!;
    const found = getAttribute(vm, of!, part);
    return isWork(found) ? yield* found : found;
  },
});

export const matchNames = (): [string, Value][] => natives(TESTS, PARTS);
