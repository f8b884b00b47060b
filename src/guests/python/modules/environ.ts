/** `os.environ` (`Lib/os.py`, `_Environ`): a dict of strings that child processes get. */
import { DICT, define, plain, raised, typeError, typeOf } from '../classes.ts';
import { dictOf, getItem, setItem } from '../keys.ts';
import { repr } from '../text.ts';
import { PyClass, PyDict, PyObject, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

const ENVIRON = new PyClass('_Environ', [DICT]);
ENVIRON.module = 'os';

function stringOf(value: Value): string {
  if (typeof value === 'string') return value;
  throw typeError(`str expected, not ${typeOf(value).name}`);
}

define(
  ENVIRON,
  {
    __getitem__: (vm, [self, key]) => {
      const found = getItem(plain(self!) as PyDict, stringOf(key!));
      if (found !== undefined) return found;
      const error = raised('KeyError', key as string);
      const file = `${vm.library}/os.py`;
      const text = 'raise KeyError(key) from None';
      error.value.trace = [{ file, line: 679, name: '__getitem__', text }];
      throw error;
    },
    __setitem__: (_vm, [self, key, value]) => {
      setItem(plain(self!) as PyDict, stringOf(key!), stringOf(value!));
      return null;
    },
  },
  {
    *__repr__(vm, [self]) {
      return `environ(${yield* repr(vm, plain(self!))})`;
    },
  },
);
Object.freeze(ENVIRON);

export function makeEnviron(vm: Vm): PyObject {
  const made = new PyObject(ENVIRON);
  made.inner = dictOf(Object.entries(vm.environment));
  return made;
}

/** What a child gets: the program may have changed it. */
export function environmentOf(vm: Vm): Readonly<Record<string, string>> {
  const known = vm.modules.get('os')?.names.get('environ');
  const dict = known === undefined ? undefined : plain(known);
  if (!(dict instanceof PyDict)) return vm.environment;
  return Object.fromEntries([...dict.entries.values()].map(([k, v]) => [k as string, v as string]));
}
