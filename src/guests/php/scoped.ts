/** Functions that see the variables of their caller; and what `++` makes of a value. */
import type { Sys } from '../../linux/kernel/index.ts';
import type { Interpreter } from './interpreter.ts';
import type { Scope } from './scope.ts';
import {
  arrayOf,
  Float,
  fitted,
  isInt,
  isNumeric,
  kept,
  leading,
  PhpArray,
  PhpObject,
  textOf,
  type Value,
} from './values.ts';

export function stepped(value: Value, by: number): Value {
  if (value === null) return by > 0 ? 1 : null;
  if (typeof value === 'string') {
    const n = isNumeric(value) ? leading(value) : undefined;
    if (n !== undefined) return stepped(n, by);
    return by > 0 ? nextText(value) : value;
  }
  if (value instanceof Float) return new Float(value.n + by);
  if (typeof value === 'number' && Number.isSafeInteger(value + by)) return value + by;
  return isInt(value) ? fitted(BigInt(value) + BigInt(by)) : value;
}
/** "Az" becomes "Ba". */
function nextText(text: string): string {
  if (text === '') return '1';
  const letters = [...text];
  for (let i = letters.length - 1; i >= 0; i--) {
    const letter = letters[i]!;
    if (!/[a-zA-Z0-9]/.test(letter)) break;
    if (!'zZ9'.includes(letter)) {
      letters[i] = String.fromCharCode(letter.charCodeAt(0) + 1);
      break;
    }
    letters[i] = letter === '9' ? '0' : letter === 'z' ? 'a' : 'A';
    if (i === 0) letters.unshift(letter === '9' ? '1' : letters[0]!);
  }
  return letters.join('');
}

/** Functions that see the variables of their caller. */
export const SCOPED = new Map<
  string,
  (php: Interpreter, args: Value[], scope: Scope) => Sys<Value>
>([
  [
    'compact',
    function* (php, args, scope) {
      const found = new PhpArray();
      const add = (name: Value) => {
        if (name instanceof PhpArray) for (const each of name.values()) add(each);
        else {
          const ref = scope.vars.get(textOf(name));
          if (ref) found.set(textOf(name), kept(ref.v));
          else php.complain('Warning', `compact(): Undefined variable $${textOf(name)}`);
        }
      };
      args.forEach(add);
      return found;
    },
  ],
  [
    'extract',
    function* (php, [array], scope) {
      if (array instanceof PhpArray)
        for (const key of array.entries.keys())
          if (typeof key === 'string') php.place(scope, key).v = kept(array.get(key)!);
      return array instanceof PhpArray ? array.size : 0;
    },
  ],
  [
    'get_defined_vars',
    function* (_php, _args, scope) {
      const found = new PhpArray();
      for (const [name, ref] of scope.vars) found.set(name, kept(ref.v));
      return found;
    },
  ],
  [
    'func_get_args',
    function* (_php, _args, scope) {
      return arrayOf(scope.args);
    },
  ],
  [
    'func_num_args',
    function* (_php, _args, scope) {
      return scope.args.length;
    },
  ],
  [
    'get_called_class',
    function* (_php, _args, scope) {
      return scope.called?.name ?? false;
    },
  ],
  [
    'get_class',
    function* (_php, [x], scope) {
      return x instanceof PhpObject ? x.class_.name : (scope.class_?.name ?? false);
    },
  ],
  [
    'get_object_vars',
    function* (php, [x], scope) {
      return x instanceof PhpObject ? php.visible(x, scope) : false;
    },
  ],
]);
