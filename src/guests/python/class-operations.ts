/** Instructions that make functions and classes, import, and show values at the prompt. */
import { nearestAttribute } from './suggestions.ts';
import { isRaised } from './iteration.ts';
import { wordTable } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { findAttribute, isWork, special, bind } from './attributes.ts';
import type { Code } from './code.ts';
import { Frame } from './frame.ts';
import { importModule, loadModule } from './importing.ts';
import { NO_VALUE, type Handler, type Work } from './handler.ts';
import { metaOf, newClass } from './class-making.ts';
import type { CellSource } from './compile-expressions.ts';
import { dictOf, setItem } from './keys.ts';
import { repr } from './text.ts';
import { raised, typeError, typeOf, plain } from './classes.ts';
import {
  Cell,
  PyClass,
  PyDict,
  PyFunction,
  PyList,
  PyModule,
  PyTuple,
  type Names,
  type Value,
  lookup,
  type Keywords,
} from './values.ts';
import type { Vm } from './vm.ts';
import { printTo } from './output.ts';

interface FunctionShape {
  readonly code: Code;
  /** Places of the parameters whose defaults lie on the stack. */
  readonly optional: readonly number[];
  readonly cells: readonly CellSource[];
  /** What is annotated; the values lie above the defaults. */
  readonly notes: readonly string[];
}

const cellsOf = (f: Frame, sources: readonly CellSource[]): readonly Cell[] =>
  sources.length === 0
    ? NO_CELLS
    : sources.map((at) => (at < 0 ? f.cells[-1 - at]! : (f.stack[at] as Cell)));
const NO_CELLS: readonly Cell[] = Object.freeze([]);
const NO_FALLBACKS: readonly undefined[] = Object.freeze([]);

function makeFunction(vm: Vm, f: Frame, arg: unknown): undefined {
  const { code, optional, cells, notes } = arg as FunctionShape;
  const noted = f.take(notes.length);
  const values = f.take(optional.length);
  let fallbacks: (Value | undefined)[] = NO_FALLBACKS as (Value | undefined)[];
  if (optional.length > 0) {
    fallbacks = code.params.map(() => undefined);
    optional.forEach((at, i) => (fallbacks[at] = values[i]));
  }
  vm.count(2);
  const made = new PyFunction(code.name, code, f.globals, cellsOf(f, cells), fallbacks);
  if (notes.length > 0)
    made.names.set('__annotations__', dictOf(notes.map((name, i) => [name, noted[i]!])));
  f.push(made);
  return undefined;
}

interface ClassShape {
  readonly code: Code;
  /** How many lie on the stack; below 0 where they are one tuple. */
  readonly bases: number;
  /** Of the values by name behind the bases. */
  readonly names: readonly string[];
  readonly cells: readonly CellSource[];
}
/** A class whose body runs: what `BUILT` makes it of. */
class ClassBody {
  readonly name: string;
  readonly bases: readonly PyClass[];
  readonly named: Map<string, Value>;
  readonly names: Names;

  constructor(name: string, bases: readonly PyClass[], named: Map<string, Value>, names: Names) {
    this.name = name;
    this.bases = bases;
    this.named = named;
    this.names = names;
  }
}

/** The body runs with the class's own names as its variables. */
function makeClass(vm: Vm, f: Frame, arg: unknown): Sys<Value> | undefined {
  const { code, bases: count, names: keys, cells } = arg as ClassShape;
  const values = f.take(keys.length);
  const named = new Map(keys.map((name, i) => [name, values[i]!]));
  const bases = count < 0 ? (f.pop() as PyTuple).items : f.take(count);
  const begin = (classes: readonly PyClass[], names: Names = new Map()) => {
    names.set('__module__', f.globals.get('__name__') ?? 'builtins');
    names.set('__qualname__', code.qualifiedName);
    if (code.doc !== null) names.set('__doc__', code.doc);
    if (classes !== bases) names.set('__orig_bases__', new PyTuple(bases));
    const cell = new Cell(undefined);
    const frame = new Frame(code, f.globals, names, cellsOf(f, cells), [cell as Value], 1);
    names.set('__classcell__', cell);
    frame.result = new ClassBody(code.name, classes, named, names) as unknown as Value;
    vm.push(frame);
  };
  if (bases.every((base) => base instanceof PyClass)) {
    const meta = named.get('metaclass') ?? bases.find((base) => base.meta)?.meta;
    const prepare = meta instanceof PyClass ? lookup(meta, '__prepare__') : undefined;
    if (prepare !== undefined)
      return prepared(
        vm,
        bind(prepare, meta!, meta as PyClass),
        [code.name, new PyTuple(bases)],
        named,
        (names) => begin(bases, names),
      );
    begin(bases);
    return undefined;
  }
  return withEntries(vm, bases, begin);
}

/** The body begins with the names that the metaclass gives it; their mapping is not told of the others. */
function* prepared(
  vm: Vm,
  prepare: Value,
  args: readonly Value[],
  named: Keywords,
  begin: (names: Names) => void,
): Sys<Value> {
  const given = plain(
    yield* vm.call(prepare, args, new Map([...named].filter(([name]) => name !== 'metaclass'))),
  );
  const entries = given instanceof PyDict ? [...given.entries.values()] : [];
  begin(new Map(entries as [string, Value][]));
  return NO_VALUE;
}

/** A base that is no class, as `Generic[T]`, says what stands for it. */
function* withEntries(
  vm: Vm,
  given: readonly Value[],
  begin: (bases: readonly PyClass[]) => void,
): Sys<Value> {
  const bases: PyClass[] = [];
  for (const base of given) {
    const entries = base instanceof PyClass ? undefined : special(base, '__mro_entries__');
    if (base instanceof PyClass) bases.push(base);
    else if (entries !== undefined) {
      const found = yield* vm.call(entries, [new PyTuple(given)]);
      for (const each of (found as PyTuple).items) bases.push(each as PyClass);
    } else throw typeError(`${typeOf(base).name}() takes no such arguments as a base`);
  }
  begin(bases);
  return NO_VALUE;
}

/** A class whose body is complete. */
function built(vm: Vm, f: Frame): Work {
  const { name, bases, named, names } = f.pop() as unknown as ClassBody;
  const wanted = named.get('metaclass');
  named.delete('metaclass');
  if (wanted !== undefined && !(wanted instanceof PyClass))
    return vm.call(wanted, [name, new PyTuple(bases), dictOf(names)], named);
  const meta = metaOf(wanted, bases);
  if (meta) return vm.call(meta, [name, new PyTuple(bases), dictOf(names)], named);
  const made = newClass(vm, undefined, name, bases, names, named);
  if (isWork(made)) return made;
  f.push(made);
  return undefined;
}

/** `name: type` in a class. */
function note(f: Frame, name: string): undefined {
  const names = f.names!;
  const notes = names.get('__annotations__') ?? new PyDict();
  names.set('__annotations__', notes);
  setItem(notes as PyDict, name, f.pop());
  return undefined;
}

function* imported(vm: Vm, f: Frame, arg: unknown): Sys<Value> {
  const [name, level, whole] = arg as [string, number, boolean];
  const full = level === 0 ? name : absolute(f, name, level);
  const module = yield* importModule(vm, full);
  return whole ? module : vm.modules.get(full.split('.')[0]!)!;
}

/** `from . import x` seen from a module of a package. */
function absolute(f: Frame, name: string, level: number): string {
  const home = f.globals.get('__package__');
  if (typeof home !== 'string' || home === '')
    throw raised('ImportError', 'attempted relative import with no known parent package');
  const parts = home.split('.');
  if (level > parts.length)
    throw raised('ImportError', 'attempted relative import beyond top-level package');
  const base = parts.slice(0, parts.length - level + 1).join('.');
  return name === '' ? base : `${base}.${name}`;
}

function* importFrom(vm: Vm, f: Frame, name: string): Sys<Value> {
  const module = f.top() as PyModule;
  try {
    const found = findAttribute(vm, module, name);
    if (found !== undefined) return isWork(found) ? yield* found : found;
  } catch (error) {
    if (!isRaised(error, 'AttributeError')) throw error;
  }
  const inner = yield* loadModule(vm, `${module.name}.${name}`);
  if (inner) return inner;
  const file = module.names.get('__file__');
  const where = typeof file === 'string' ? file : 'unknown location';
  const error = raised(
    'ImportError',
    `cannot import name '${name}' from '${module.name}' (${where})`,
  );
  const near = vm.minor >= 12 ? nearestAttribute(module, name) : undefined;
  if (near !== undefined) error.value.names.set('$near', near);
  throw error;
}

function importAll(f: Frame): undefined {
  const module = f.pop() as PyModule;
  const listed = module.names.get('__all__');
  const all =
    listed instanceof PyList || listed instanceof PyTuple
      ? listed.items.map(String)
      : [...module.names.keys()].filter((name) => !name.startsWith('_'));
  for (const name of all) {
    const value = module.names.get(name);
    if (value !== undefined) f.names!.set(name, value);
  }
  return undefined;
}

function* show(vm: Vm, value: Value): Sys<Value> {
  if (value === null) return NO_VALUE;
  vm.builtins.set('_', value);
  yield* printTo(vm, 'stdout', `${yield* repr(vm, value)}\n`);
  return NO_VALUE;
}

export const CLASS_OPERATIONS: Readonly<Record<string, Handler>> = wordTable({
  FUNCTION: makeFunction,
  CLASS: makeClass,
  BUILT: built,
  NOTE: (_vm, f, arg) => note(f, arg as string),
  IMPORT: imported,
  IMPORT_FROM: (vm, f, arg) => importFrom(vm, f, arg as string),
  IMPORT_STAR: (_vm, f) => importAll(f),
  SHOW: (vm, f) => show(vm, f.pop()),
});
