/** The built-in types and exceptions as classes, and which of them a value belongs to. */
import { complaint, isTooLarge, signatureOf, type Kinds, type Signature } from './signatures.ts';
import {
  NoOrder,
  PyBuiltin,
  PyByteArray,
  PyClass,
  PyComplex,
  PyDict,
  PyFloat,
  PyFunction,
  PyGenerator,
  PyIterator,
  PyList,
  PyMethod,
  PyModule,
  PyObject,
  PyRange,
  PySet,
  PySingleton,
  PySlice,
  PySuper,
  PyTuple,
  PyView,
  PyWrapper,
  Raised,
  isInt,
  isSubclass,
  tuple,
  type Keywords,
  type Names,
  type Native,
  type Value,
} from './values.ts';

export const OBJECT = new PyClass('object', []);
const BUILT_IN = new Map<string, PyClass>([['object', OBJECT]]);

export function builtInType(name: string, base: PyClass = OBJECT): PyClass {
  const type = new PyClass(name, [base]);
  BUILT_IN.set(name, type);
  return type;
}

export const TYPE = builtInType('type');
export const INT = builtInType('int');
export const BOOL = builtInType('bool', INT);
export const FLOAT = builtInType('float');
export const COMPLEX = builtInType('complex');
export const BYTEARRAY = builtInType('bytearray');
export const STR = builtInType('str');
export const BYTES = builtInType('bytes');
export const LIST = builtInType('list');
export const TUPLE = builtInType('tuple');
export const DICT = builtInType('dict');
export const SET = builtInType('set');
export const FROZENSET = builtInType('frozenset');
export const RANGE = builtInType('range');
export const SLICE = builtInType('slice');
export const NONE = builtInType('NoneType');
export const MODULE = builtInType('module');
export const FUNCTION = builtInType('function');
export const METHOD = builtInType('method');
export const BUILTIN = builtInType('builtin_function_or_method');
export const GENERATOR = builtInType('generator');
export const COROUTINE = builtInType('coroutine');
export const PROPERTY = builtInType('property');
export const STATICMETHOD = builtInType('staticmethod');
export const CLASSMETHOD = builtInType('classmethod');
export const SUPER = builtInType('super');
export const VIEWS = {
  dict_keys: new PyClass('dict_keys', [OBJECT]),
  dict_values: new PyClass('dict_values', [OBJECT]),
  dict_items: new PyClass('dict_items', [OBJECT]),
};
const SINGLETONS = new Map([
  ['NotImplemented', builtInType('NotImplementedType')],
  ['Ellipsis', builtInType('ellipsis')],
]);
/** By the kind of what they go over. */
export const ITERATORS: ReadonlyMap<string, PyClass> = new Map([
  ...['list', 'range', 'items', 'indexed', 'callable'].map((kind): [string, PyClass] => [
    kind,
    new PyClass(kind.startsWith('i') ? 'iterator' : `${kind}_iterator`, [OBJECT]),
  ]),
  ...['zip', 'enumerate', 'map', 'filter'].map((kind): [string, PyClass] => [
    kind,
    builtInType(kind),
  ]),
]);

/** Exceptions by their base, a line each; an alias follows a colon. */
const EXCEPTIONS = `
BaseException > Exception BaseExceptionGroup KeyboardInterrupt SystemExit GeneratorExit
Exception > ArithmeticError AssertionError AttributeError BufferError EOFError
Exception > ImportError LookupError
Exception > MemoryError NameError OSError ReferenceError RuntimeError
Exception > StopIteration StopAsyncIteration
Exception > SyntaxError SystemError TypeError ValueError Warning
ArithmeticError > FloatingPointError OverflowError ZeroDivisionError
ImportError > ModuleNotFoundError
LookupError > IndexError KeyError
NameError > UnboundLocalError
OSError > BlockingIOError ChildProcessError ConnectionError FileExistsError FileNotFoundError
OSError > InterruptedError IsADirectoryError NotADirectoryError PermissionError ProcessLookupError
OSError > TimeoutError
ConnectionError > BrokenPipeError ConnectionAbortedError ConnectionRefusedError ConnectionResetError
RuntimeError > NotImplementedError RecursionError
SyntaxError > IndentationError
IndentationError > TabError
ValueError > UnicodeError
UnicodeError > UnicodeDecodeError UnicodeEncodeError
Warning > PendingDeprecationWarning SyntaxWarning ImportWarning BytesWarning UnicodeWarning
Warning > DeprecationWarning RuntimeWarning UserWarning FutureWarning ResourceWarning
`;
export const BASE_EXCEPTION = builtInType('BaseException');
for (const line of EXCEPTIONS.trim().split('\n')) {
  const [base, names] = line.split(' > ');
  for (const name of names!.split(' ')) builtInType(name, BUILT_IN.get(base!));
}
export const EXCEPTION = exceptionType('Exception');
export const GROUP = exceptionType('BaseExceptionGroup');
BUILT_IN.set('ExceptionGroup', new PyClass('ExceptionGroup', [GROUP, EXCEPTION]));
exceptionType('UnicodeError');

export function exceptionType(name: string): PyClass {
  return BUILT_IN.get(name) ?? BASE_EXCEPTION;
}

/** Names of the module `builtins` that are types. */
export function builtInTypes(): readonly (readonly [string, PyClass])[] {
  return [...BUILT_IN].filter(([name]) => !HIDDEN.has(name));
}
const HIDDEN = new Set([
  'NoneType',
  'module',
  'function',
  'method',
  'builtin_function_or_method',
  'generator',
  'NotImplementedType',
  'ellipsis',
]);

/** A class method of a built-in type, as dict.fromkeys, is written with an `@`. */
const bare = (name: string) => name.replace(/^@/, '');

/** Adds methods to a built-in type. Those in `works` answer generators. */
export function define(
  type: PyClass,
  plain: Readonly<Record<string, Native>>,
  works: Readonly<Record<string, Native>> = {},
): void {
  for (const [name, run] of Object.entries(plain))
    type.names.set(bare(name), method(type, name, run, false));
  for (const [name, run] of Object.entries(works))
    type.names.set(bare(name), method(type, name, run, true));
}

const KINDS: Kinds = {
  isText: (v) => typeof plain(v) === 'string',
  isBytes: (v) => bytesOf(v) !== undefined,
  isPath: (v) => typeof v === 'string' || v instanceof Uint8Array || v instanceof PyObject,
  isWhole: (v) => isInt(plain(v)),
  isReal: (v) => isInt(plain(v)) || plain(v) instanceof PyFloat,
  nameOf: (v) => typeOf(v).name,
};

/** A function of ours, whose arguments are looked at first. `home`: the module that it belongs to. */
export function builtin(name: string, run: Native, works: boolean, home?: string): PyBuiltin {
  const signature = signatureOf(name, home);
  if (!signature) return new PyBuiltin(name, run, works);
  const checked: Native = (vm, args, named) => {
    check(signature, args, named);
    return run(vm, args, named);
  };
  return new PyBuiltin(name, checked, works);
}

function check(signature: Signature, args: readonly Value[], named: Keywords): void {
  if (isFine(signature, args.length)) return;
  const wrong = complaint(signature, args, named.size, KINDS);
  if (wrong !== undefined) throw typeError(wrong);
  if (isTooLarge(signature, args))
    throw raised('OverflowError', 'Python int too large to convert to C ssize_t');
}

const isFine = ({ isFree, least, letters }: Signature, given: number) =>
  isFree && given >= least && given <= letters.length;

/** What a class derived from `dict` wraps is a plain dict to its methods. */
const belongs = (found: PyClass, type: PyClass): boolean =>
  isSubclass(found, type) || (found !== OBJECT && isSubclass(type, found));

/** A method of a built-in type, which may be called on the type with any object. */
function method(type: PyClass, name: string, run: Native, works: boolean): PyBuiltin {
  const signature = signatureOf(bare(name), type.name);
  const isClassMethod = name.startsWith('@');
  const checked: Native = (vm, args, named) => {
    const [self] = args;
    if (self === undefined)
      throw typeError(`unbound method ${type.name}.${bare(name)}() needs an argument`);
    const own = typeOf(self);
    if (own !== type && !isClassMethod && !belongs(own, type)) {
      const found = typeOf(self).name;
      const what = `descriptor '${name}' for '${type.name}' objects`;
      throw typeError(`${what} doesn't apply to a '${found}' object`);
    }
    if (signature && (named.size > 0 || !isFine(signature, args.length - 1)))
      check(signature, args.slice(1), named);
    return run(vm, args, named);
  };
  return new PyBuiltin(name, checked, works);
}

/** After all methods are known: they are shared from here on. */
export function freezeTypes(): void {
  for (const type of [...BUILT_IN.values(), ...ITERATORS.values(), ...Object.values(VIEWS)])
    Object.freeze(type);
}

export function typeOf(v: Value): PyClass {
  switch (typeof v) {
    case 'string':
      return STR;
    case 'number':
    case 'bigint':
      return INT;
    case 'boolean':
      return BOOL;
    default:
      return typeOfObject(v);
  }
}

function typeOfObject(v: Value): PyClass {
  if (v === null) return NONE;
  if (v instanceof PyObject) return v.type;
  if (v instanceof PyFloat) return FLOAT;
  if (v instanceof PyList) return LIST;
  if (v instanceof PyComplex) return COMPLEX;
  if (v instanceof PyByteArray) return BYTEARRAY;
  if (v instanceof PyTuple) return TUPLE;
  if (v instanceof PyDict) return DICT;
  if (v instanceof PySet) return v.frozen ? FROZENSET : SET;
  if (v instanceof PyView) return VIEWS[v.kind];
  if (v instanceof Uint8Array) return BYTES;
  if (v instanceof PyFunction) return FUNCTION;
  if (v instanceof PyMethod) return METHOD;
  if (v instanceof PyBuiltin) return BUILTIN;
  if (v instanceof PyClass) return v.meta ?? TYPE;
  if (v instanceof PyModule) return MODULE;
  if (v instanceof PyRange) return RANGE;
  if (v instanceof PySlice) return SLICE;
  if (v instanceof PyGenerator) return v.isCoroutine ? COROUTINE : GENERATOR;
  if (v instanceof PyIterator) return ITERATORS.get(v.kind)!;
  if (v instanceof PySuper) return SUPER;
  if (v instanceof PySingleton) return SINGLETONS.get(v.name) ?? OBJECT;
  if (v instanceof PyWrapper)
    return v.kind === 'property'
      ? PROPERTY
      : v.kind === 'staticmethod'
        ? STATICMETHOD
        : CLASSMETHOD;
  return OBJECT;
}

export function makeException(type: PyClass, ...args: Value[]): PyObject {
  const made = new PyObject(type);
  made.names.set('args', tuple(...args));
  if (type.name === 'SystemExit') made.names.set('code', args[0] ?? null);
  if (type.name === 'StopIteration') made.names.set('value', args[0] ?? null);
  return made;
}

/** An exception of a built-in type with one message. To be thrown. */
/** Classes above a class: each of them keeps a list of all. */
const ABOVE_MAX = 2000;

/** A class that a program makes. */
export function classFrom(name: string, bases: readonly PyClass[], names?: Names): PyClass {
  if (bases.some((base) => base.order.length > ABOVE_MAX)) throw raised('MemoryError');
  const again = bases.find((base, i) => bases.indexOf(base) < i);
  if (again) throw typeError(`duplicate base class ${again.name}`);
  try {
    return new PyClass(name, bases.length === 0 ? [OBJECT] : bases, names);
  } catch (error) {
    if (!(error instanceof NoOrder)) throw error;
    const list = bases.map((base) => base.name).join(', ');
    throw typeError(`Cannot create a consistent method resolution order (MRO) for bases ${list}`);
  }
}

export function raised(name: string, message?: string): Raised {
  const type = exceptionType(name);
  const error = new Raised(
    message === undefined ? makeException(type) : makeException(type, message),
  );
  error.isOurs = true;
  return error;
}
export const typeError = (message: string): Raised => raised('TypeError', message);
export const valueError = (message: string): Raised => raised('ValueError', message);

/** Of bytes and what is like them. */
export function bytesOf(value: Value): Uint8Array | undefined {
  const v = plain(value);
  if (v instanceof Uint8Array) return v;
  return v instanceof PyByteArray ? v.items.slice() : undefined;
}

/** What a class that derives from a built-in one wraps, or the value itself. */
export function plain(v: Value): Value {
  return v instanceof PyObject && v.inner !== undefined ? v.inner : v;
}
