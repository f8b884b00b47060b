/**
 * Names that the real Node has and Drydock lacks. Reading one gives undefined, as feature detection expects. The
 * read is remembered, in case the program then fails on that value.
 */
import type { MissingName } from '../names/missing-name.ts';
import { objectFor } from './conversions.ts';
import { get } from './properties.ts';
import { JsFunction, JsMap, JsNative, JsObject, Slot, type Value } from './values.ts';
import type { Vm } from './vm.ts';

/** Stands for the latest computed name, as in `fs[name]`, among the names that reads have missed. */
export const COMPUTED = ']';

/** The name that ends an expression's text. */
const lastName = (text = '') => /(?:[\w$]+|\])$/.exec(text.slice(-100))?.[0];

/** The last name in the expression whose value was undefined. */
function undefinedName(vm: Vm, message: string): string | undefined {
  const [, callee] = /^(.*) is not a (?:function|constructor)/.exec(message.slice(-300)) ?? [];
  if (callee !== undefined && callee !== 'Class extends value undefined') return lastName(callee);
  const frame = vm.frames.findLast(({ code }) => !code.source.isLibrary);
  if (!frame) return undefined;
  const { text } = frame.code.source;
  const before = text.slice(Math.max(0, frame.place - 200), frame.place);
  const after = text.slice(frame.place, frame.place + 200);
  if (message.startsWith('Cannot read properties of undefined'))
    return lastName(before.replace(/[\s.]+$/, ''));
  if (callee !== undefined)
    return lastName(/extends\s+([\w$.]+)|$/.exec(after)![1] ?? before.trim());
  // As in `promisify(fs.opendir)`.
  return message.endsWith('Received undefined')
    ? lastName(/^\w*\(([\w$.]+)/.exec(after)?.[1])
    : undefined;
}

/** A name that an error may be due to, and the value that lacked it, unless it's a global or a module. */
export type Suspect = MissingName | { readonly value: Value; readonly name: string };

/** The frame that raised the error must still be on top. */
export function suspectIn(vm: Vm, message: string): Suspect | undefined {
  const [, global] = /^([\w$]+) is not defined$/.exec(message) ?? [];
  if (global !== undefined) return { owners: [['globalThis', global]], name: global };
  const [, module] =
    /^(?:Cannot find (?:module|package) '|No such built-in module: )([\w:/]+)(?:'|$)/.exec(
      message,
    ) ?? [];
  if (module !== undefined) {
    const name = /^node:(ffi|sea|sqlite|test)\b/.test(module)
      ? module
      : module.replace('node:', '');
    return { owners: [['modules', module]], name };
  }
  return vm.missed.get(undefinedName(vm, message) ?? '');
}

export function missingNameOf(vm: Vm, suspect: Suspect): MissingName {
  if ('owners' in suspect) return suspect;
  const { value, name } = suspect;
  const owners = ownersOf(vm, objectFor(vm, value, name));
  return { owners: owners.map((owner) => [owner, `${owner}.${name}`]), name };
}

/** An object's members that are objects too. Getters don't run. */
const membersOf = (object: JsObject) =>
  [...(object.stored ?? [])].flatMap(([key, property]) => {
    const value = property instanceof Slot ? property.value : property;
    return typeof key === 'string' && value instanceof JsObject ? [[key, value] as const] : [];
  });

/** The names that the lists may have for an object and its prototypes. */
function ownersOf(vm: Vm, start: JsObject): string[] {
  const roots = [['globalThis', vm.realm.global] as const, ...membersOf(vm.realm.global)];
  const modules = vm.held.get('modules') as JsMap;
  for (const { key, value } of modules.entries.values()) {
    const exports = get(vm, value as JsObject, 'exports');
    if (!(exports instanceof JsObject)) continue;
    // Private modules hold globals that load on demand.
    const name = key as string;
    roots.push(...(name.startsWith('_') ? membersOf(exports) : [[name, exports] as const]));
  }
  const paths = [
    ...roots,
    // The standard streams, which are behind getters.
    ...[...vm.held].filter(([name]) => name.startsWith('process.')),
    ...roots.flatMap(([path, root]) =>
      membersOf(root).map(([key, each]) => [`${path}.${key}`, each] as const),
    ),
  ];
  const owners: string[] = [];
  // The namespace of an imported built-in module has the module as its default export.
  const imported = start.proto === null ? start.stored?.get('default') : undefined;
  for (
    let at: JsObject | null = imported instanceof JsObject ? imported : start;
    at;
    at = at.proto
  ) {
    const type = membersOf(at).find(([key]) => key === 'constructor')?.[1];
    const isBuiltIn =
      type instanceof JsNative || (type instanceof JsFunction && type.code.source.isLibrary);
    if (isBuiltIn) owners.push(`${get(vm, type, 'name') as string}.prototype`);
    else owners.push(...paths.filter(([, each]) => each === at).map(([path]) => path));
  }
  return owners;
}
