/** Calls: arguments to parameters (`Python/ceval.c`), new objects, what can be called. */
import { dataLength, ownBytes } from './heap-size.ts';
import { LONG_TEXT } from '../interpreter/pace.ts';
import { HUGE_LENGTH, checkHugeArgument, nameSet } from '../interpreter/heap.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { isWork, special } from './attributes.ts';
import { beginCall } from './beginning.ts';
import { Frame } from './frame.ts';
import { dictOf } from './keys.ts';
import {
  BASE_EXCEPTION,
  OBJECT,
  TYPE,
  makeException,
  plain,
  raised,
  typeError,
  typeOf,
} from './classes.ts';
import { REPEATABLE } from './thread.ts';
import { metaOf, newClass } from './class-making.ts';
import {
  Cell,
  PyBuiltin,
  PyClass,
  PyDict,
  PyFunction,
  PyGenerator,
  PyMethod,
  PyObject,
  PyTuple,
  PyWrapper,
  isSubclass,
  lookup,
  tuple,
  type Keywords,
  type Names,
  type Native,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

const NOBODY: Keywords = new Map();
/** Makers of built-in types: `int(...)`, `list(...)`. Filled by the modules that know them. */
export const MAKERS = new Map<PyClass, { readonly run: Native; readonly works: boolean }>();

/**
 * Calls a value: a frame is pushed, or the result is, or the work that gives it is answered.
 */
export function invoke(
  vm: Vm,
  called: Value,
  given: readonly Value[],
  named: Keywords = NOBODY,
): Sys<Value> | undefined {
  let fn = called;
  let args = given;
  for (let depth = 0; ; depth++) {
    if (fn instanceof PyFunction) return enter(vm, fn, args, named);
    if (fn instanceof PyBuiltin) return callNative(vm, fn.name, fn, args, named);
    const behind = behindCall(fn);
    if (!behind) break;
    if (depth > BEHIND_MAX)
      throw raised(
        'RecursionError',
        'maximum recursion depth exceeded while calling a Python object',
      );
    [fn] = behind;
    if (behind.length > 1) args = [behind[1]!, ...args];
  }
  if (fn instanceof PyClass) return construct(vm, fn, args, named);
  throw typeError(`'${typeOf(fn).name}' object is not callable`);
}

/** Built-ins that return an existing value, or a view of one. */
const ACCESSOR_NAMES = `get pop setdefault getattr next max min strip lstrip rstrip removeprefix removesuffix`;
const ACCESSORS = nameSet(ACCESSOR_NAMES);
const TAKE_HUGE_DATA = nameSet(`
  ${ACCESSOR_NAMES} len type id isinstance bool str bytes bytearray setattr hasattr append extend
  insert add clear copy put write print readinto join encode decode getsizeof`);

/** Calls a built-in: pushes its value, or returns the work that gives it. */
function callNative(
  vm: Vm,
  name: string,
  { run, works }: Pick<PyBuiltin, 'run' | 'works'>,
  args: readonly Value[],
  named: Keywords,
): Sys<Value> | undefined {
  for (const arg of args)
    if (typeof arg !== 'number' && dataLength(arg) > HUGE_LENGTH)
      checkHugeArgument(name, TAKE_HUGE_DATA);
  const result = run(vm, args, named);
  if (works && isWork(result)) {
    if (vm.threads.length > 1 && REPEATABLE.has(name)) vm.noteCall(run, args, named);
    return result;
  }
  const bytes = ownBytes(result as Value);
  if (bytes > LONG_TEXT && !ACCESSORS.has(name)) vm.pace.allocate(bytes);
  vm.frame.push(result as Value);
  return undefined;
}

/** Methods of methods, and objects whose `__call__` is another such object. */
const BEHIND_MAX = 1000;

/** What is called in a value's place, and with what before the other arguments. */
function behindCall(fn: Value): readonly [Value, Value?] | undefined {
  if (fn instanceof PyMethod) return [fn.fn, fn.self];
  if (fn instanceof PyBuiltin) return undefined;
  if (fn instanceof PyClass) {
    const call = fn.meta && lookup(fn.meta, '__call__');
    return call === undefined ? undefined : [call, fn];
  }
  if (fn instanceof PyWrapper) return [fn.fn];
  const method = special(fn, '__call__');
  return method === undefined ? undefined : [method];
}

function enter(
  vm: Vm,
  fn: PyFunction,
  args: readonly Value[],
  named: Keywords,
): Sys<Value> | undefined {
  const quick = named.size === 0 ? beginCall(fn, args, 0, args.length) : undefined;
  if (quick) {
    vm.push(quick);
    return undefined;
  }
  const { code } = fn;
  const stack = withArguments(fn, args, named);
  vm.ignored.check(vm, fn, args, named);
  const frame = new Frame(code, fn.globals, undefined, fn.cells, stack, code.vars.length);
  if (!code.generates) {
    vm.push(frame);
    return undefined;
  }
  vm.count(2);
  const generator = new PyGenerator(fn.name, code.isAsync);
  generator.frame = frame;
  frame.generator = generator;
  frame.isOdd = true;
  vm.frame.push(generator);
  return undefined;
}

/** A function's variables at its start: its arguments by their parameters, and room for the others. */
function withArguments(fn: PyFunction, args: readonly Value[], named: Keywords): Value[] {
  const { params, vars, held } = fn.code;
  const stack: Value[] = vars.map(() => undefined as unknown as Value);
  let plain = 0;
  let others = -1;
  for (const [i, { kind }] of params.entries()) {
    if (kind === 'plain') {
      if (i < args.length) stack[i] = args[i]!;
      plain++;
    } else if (kind === 'args') stack[i] = new PyTuple(args.slice(plain));
    else if (kind === 'kwargs') others = i;
  }
  if (named.size > 0) addNamed(fn, stack, named, others);
  else if (others >= 0) stack[others] = new PyDict();
  if (args.length > plain && !params.some(({ kind }) => kind === 'args'))
    tooMany(fn, plain, args.length, [...named.keys()]);
  fillRest(fn, stack);
  for (const i of held) stack[i] = new Cell(stack[i]) as Value;
  return stack;
}

function addNamed(fn: PyFunction, stack: Value[], named: Keywords, others: number): void {
  const { qualifiedName } = fn;
  const { params } = fn.code;
  const more: [Value, Value][] = [];
  const misplaced: string[] = [];
  for (const [name, value] of named) {
    const at = params.findIndex(
      (param) => param.name === name && (param.kind === 'plain' || param.kind === 'named'),
    );
    if (at >= 0 && params[at]!.isPlaced !== true) {
      if (stack[at] !== undefined)
        throw typeError(`${qualifiedName}() got multiple values for argument '${name}'`);
      stack[at] = value;
    } else if (others >= 0) more.push([name, value]);
    else if (at >= 0) misplaced.push(name);
    else throw typeError(`${qualifiedName}() got an unexpected keyword argument '${name}'`);
  }
  if (misplaced.length > 0) {
    const what = 'got some positional-only arguments passed as keyword arguments';
    throw typeError(`${qualifiedName}() ${what}: '${misplaced.join(', ')}'`);
  }
  if (others >= 0) stack[others] = dictOf(more);
}

function fillRest(fn: PyFunction, stack: Value[]): void {
  const lacking: Record<'plain' | 'named', string[]> = { plain: [], named: [] };
  for (const [i, { name, kind }] of fn.code.params.entries()) {
    if (stack[i] !== undefined || (kind !== 'plain' && kind !== 'named')) continue;
    const fallback = fn.fallbacks[i];
    if (fallback === undefined) lacking[kind].push(`'${name}'`);
    else stack[i] = fallback;
  }
  const kind = lacking.plain.length > 0 ? 'plain' : 'named';
  const list = lacking[kind];
  if (list.length === 0) return;
  const what = kind === 'plain' ? 'positional' : 'keyword-only';
  const last = list.at(-1)!;
  const text =
    list.length === 1
      ? last
      : list.length === 2
        ? `${list[0]!} and ${last}`
        : `${list.slice(0, -1).join(', ')}, and ${last}`;
  throw typeError(
    `${fn.qualifiedName}() missing ${list.length} required ${what} argument${list.length > 1 ? 's' : ''}: ${text}`,
  );
}

const kindOf = (fn: PyFunction, name: string) =>
  fn.code.params.find((param) => param.name === name)?.kind;

function tooMany(fn: PyFunction, most: number, given: number, names: readonly string[]): never {
  const optional = fn.code.params.filter(
    (p, i) => p.kind === 'plain' && fn.fallbacks[i] !== undefined,
  );
  const least = most - optional.length;
  const takes = least === most ? `${most}` : `from ${least} to ${most}`;
  const were = given === 1 ? 'was' : 'were';
  const s = most === 1 && least === most ? '' : 's';
  const also = names.filter((name) => kindOf(fn, name) === 'named').length;
  const extra =
    also === 0
      ? ''
      : ` positional argument${given === 1 ? '' : 's'} (and ${also} keyword-only argument${also === 1 ? '' : 's'})`;
  const name = fn.qualifiedName;
  throw typeError(
    `${name}() takes ${takes} positional argument${s} but ${given}${extra} ${also > 0 ? 'were' : were} given`,
  );
}

/** A new object, past what a metaclass says. */
export function construct(
  vm: Vm,
  type: PyClass,
  args: readonly Value[],
  named: Keywords,
): Sys<Value> | undefined {
  const maker = MAKERS.get(type);
  if (maker) {
    return callNative(vm, type.name, maker, args, named);
  }
  if (isSubclass(type, TYPE)) return classBy(vm, type, args, named);
  const own = lookup(type, '__new__');
  if (own !== undefined)
    return created(vm, type, own instanceof PyWrapper ? own.fn : own, args, named);
  vm.count(3);
  const isError = isSubclass(type, BASE_EXCEPTION);
  const made = isError ? makeException(type, ...args) : vm.newObject(type);
  const found = lookup(type, '__init__');
  const init = found === OBJECT.names.get('__init__') ? undefined : found;
  if (init instanceof PyFunction) {
    const wrapped = wrappedType(type);
    if (!isError && wrapped && wrapped !== type)
      return wrapping(vm, made, wrapped, init, args, named);
    enter(vm, init, [made, ...args], named);
    vm.frame.result = made;
    return undefined;
  }
  const wrapped = isError ? undefined : wrappedType(type);
  if (wrapped) return wrapping(vm, made, wrapped, undefined, args, named);
  if (init instanceof PyBuiltin) return initialized(vm, made, init, args, named);
  if (!isError && (args.length > 0 || named.size > 0))
    throw typeError(`${type.name}() takes no arguments`);
  vm.frame.push(made);
  return undefined;
}

/** A class that a metaclass makes: its `__new__`, and then its `__init__`. */
export function* classBy(
  vm: Vm,
  meta: PyClass,
  args: readonly Value[],
  named: Keywords,
): Sys<Value> {
  const own = lookup(meta, '__new__');
  const made =
    own === undefined
      ? yield* typeNew(vm, meta, args, named)
      : yield* vm.call(own instanceof PyWrapper ? own.fn : own, [meta, ...args], named);
  const init = lookup(meta, '__init__');
  if (made instanceof PyClass && init instanceof PyFunction)
    yield* vm.call(init, [made, ...args], named);
  return made;
}

/** `type.__new__` */
export function* typeNew(
  vm: Vm,
  meta: PyClass | undefined,
  [name, bases, given]: readonly Value[],
  named: Keywords,
): Sys<Value> {
  const wrong = (at: number, wanted: string, v: Value | undefined) =>
    typeError(`type.__new__() argument ${at} must be ${wanted}, not ${typeOf(v ?? null).name}`);
  if (typeof name !== 'string') throw wrong(1, 'str', name);
  if (!(bases instanceof PyTuple)) throw wrong(2, 'tuple', bases);
  const dict = plain(given ?? null);
  if (!(dict instanceof PyDict)) throw wrong(3, 'dict', given);
  if (!bases.items.every((base) => base instanceof PyClass)) throw typeError('bases must be types');
  const names: Names = new Map();
  for (const [key, value] of dict.entries.values()) names.set(key as string, value);
  if (!names.has('__module__'))
    names.set('__module__', vm.frame.globals.get('__name__') ?? 'builtins');
  const winner = metaOf(meta, bases.items);
  const made = newClass(vm, winner, name, bases.items, names, named);
  return isWork(made) ? yield* made : made;
}

/** A class with a `__new__` of its own. */
function* created(
  vm: Vm,
  type: PyClass,
  own: Value,
  args: readonly Value[],
  named: Keywords,
): Sys<Value> {
  const made = yield* vm.call(own, [type, ...args], named);
  if (!(made instanceof PyObject) || !isSubclass(made.type, type)) return made;
  const init = special(made, '__init__');
  if (init !== undefined) yield* vm.call(init, args, named);
  return made;
}

function* initialized(
  vm: Vm,
  made: PyObject,
  init: Value,
  args: readonly Value[],
  named: Keywords,
): Sys<Value> {
  yield* vm.call(init, [made, ...args], named);
  return made;
}

/** The built-in type that a class derives from, if its objects hold a value of it. */
export function wrappedType(type: PyClass): PyClass | undefined {
  return type.order.find((each) => MAKERS.has(each));
}

/** A type whose values can change gets its arguments by `__init__`, others by `__new__`. */
export const isFilledLater = (wrapped: PyClass): boolean => wrapped.names.has('__init__');

function* wrapping(
  vm: Vm,
  made: PyObject,
  wrapped: PyClass,
  init: Value | undefined,
  args: readonly Value[],
  named: Keywords,
): Sys<Value> {
  if (init === undefined) made.inner = yield* vm.call(wrapped, args, named);
  else {
    made.inner = yield* vm.call(wrapped, isFilledLater(wrapped) ? [] : args);
    yield* vm.call(init, [made, ...args], named);
  }
  return made;
}

/** `raise X`: an instance of it. */
export function* instanceOf(vm: Vm, value: Value): Sys<PyObject> {
  const made =
    value instanceof PyClass && isSubclass(value, BASE_EXCEPTION)
      ? yield* vm.call(value, [])
      : value;
  if (made instanceof PyObject && isSubclass(made.type, BASE_EXCEPTION)) return made;
  throw typeError('exceptions must derive from BaseException');
}

export const argsOf = (error: PyObject): readonly Value[] => {
  const args = error.names.get('args');
  return args instanceof PyTuple ? args.items : tuple().items;
};
