/** Exception groups (`Objects/exceptions.c`), and how `except*` takes them apart. */
import { wordTable } from '../../lib/base/index.ts';
import { natives } from './builtins.ts';
import {
  BASE_EXCEPTION,
  EXCEPTION,
  GROUP,
  define,
  exceptionType,
  makeException,
  typeError,
  typeOf,
  valueError,
} from './classes.ts';
import { itemsOf } from './iteration.ts';
import {
  PyClass,
  PyList,
  PyObject,
  PyTuple,
  isSubclass,
  tuple,
  type Native,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

const partsOf = (v: Value): readonly PyObject[] => {
  const found = v instanceof PyObject ? v.names.get('exceptions') : undefined;
  return found instanceof PyTuple ? (found.items as PyObject[]) : [];
};
const isGroup = (v: Value): v is PyObject => v instanceof PyObject && isSubclass(v.type, GROUP);

function fill(made: PyObject, message: string, parts: readonly Value[]): void {
  const { names } = made;
  names.set('message', message);
  names.set('exceptions', new PyTuple(parts));
  names.set('args', tuple(message, new PyList([...parts])));
  names.set('$text', `${message} (${parts.length} sub-exception${parts.length === 1 ? '' : 's'})`);
}

function begin(self: PyObject, [message, given]: readonly Value[]): void {
  if (typeof message !== 'string')
    throw typeError(`argument 1 must be str, not ${typeOf(message ?? null).name}`);
  const parts = itemsOf(given ?? null);
  if (!parts) throw typeError('second argument (exceptions) must be a sequence');
  if (parts.length === 0)
    throw valueError('second argument (exceptions) must be a non-empty sequence');
  for (const [i, each] of parts.entries())
    if (!(each instanceof PyObject && isSubclass(each.type, BASE_EXCEPTION)))
      throw valueError(`Item ${i} of second argument (exceptions) is not an exception`);
  fill(self, message, parts);
}

/** The same group with other parts; undefined without any. */
function derived(vm: Vm, from: PyObject, parts: readonly PyObject[]): PyObject | null {
  if (parts.length === 0) return null;
  const own = from.type.names.get('derive');
  const made =
    own === undefined
      ? makeException(
          parts.every((each) => isSubclass(each.type, EXCEPTION))
            ? exceptionType('ExceptionGroup')
            : GROUP,
        )
      : (vm.callNow(own, [from, new PyList([...parts])]) as PyObject);
  if (own === undefined) fill(made, from.names.get('message') as string, parts);
  made.trace = from.trace && [...from.trace];
  for (const name of ['__cause__', '__context__', '__notes__']) {
    const value = from.names.get(name);
    if (value !== undefined) made.names.set(name, value);
  }
  return made;
}

function matches(vm: Vm, error: PyObject, wanted: Value): boolean {
  if (wanted instanceof PyTuple) return wanted.items.some((each) => matches(vm, error, each));
  if (wanted instanceof PyClass) return isSubclass(error.type, wanted);
  return vm.callNow(wanted, [error]) === true;
}

type Halves = readonly [PyObject | null, PyObject | null];
function split(vm: Vm, group: PyObject, wanted: Value): Halves {
  if (matches(vm, group, wanted)) return [group, null];
  const yes: PyObject[] = [];
  const no: PyObject[] = [];
  for (const each of partsOf(group)) {
    const halves: Halves = isGroup(each)
      ? split(vm, each, wanted)
      : matches(vm, each, wanted)
        ? [each, null]
        : [null, each];
    if (halves[0]) yes.push(halves[0]);
    if (halves[1]) no.push(halves[1]);
  }
  return [
    derived(vm, group, yes),
    no.length === partsOf(group).length && yes.length === 0 ? group : derived(vm, group, no),
  ];
}

define(GROUP, {
  __init__: (_vm, [self, ...args]) => {
    begin(self as PyObject, args);
    return null;
  },
  split: (vm, [self, wanted]) => tuple(...split(vm, self as PyObject, wanted!)),
  subgroup: (vm, [self, wanted]) => split(vm, self as PyObject, wanted!)[0],
});
define(BASE_EXCEPTION, {
  add_note: (_vm, [self, note]) => {
    if (typeof note !== 'string')
      throw typeError(`note must be a str, not '${typeOf(note ?? null).name}'`);
    const { names } = self as PyObject;
    const notes = names.get('__notes__');
    if (notes instanceof PyList) notes.items.push(note);
    else names.set('__notes__', new PyList([note]));
    return null;
  },
});

const SPLIT: Readonly<Record<string, Native>> = wordTable({
  /** What an `except*` takes, as a group, and what it leaves. */
  $split: (vm, [rest, wanted]) => {
    if (!(rest instanceof PyObject)) return tuple(null, null);
    const types = wanted instanceof PyTuple ? wanted.items : [wanted!];
    if (types.some((each) => each instanceof PyClass && isSubclass(each, GROUP)))
      throw typeError('catching ExceptionGroup with except* is not allowed. Use except instead.');
    if (isGroup(rest)) return tuple(...split(vm, rest, wanted!));
    if (!matches(vm, rest, wanted!)) return tuple(null, rest);
    const made = makeException(exceptionType('ExceptionGroup'));
    fill(made, '', [rest]);
    return tuple(made, null);
  },
});
export const groupNames = (): [string, Value][] => natives(SPLIT);
