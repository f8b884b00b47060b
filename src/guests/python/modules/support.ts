/** Small native modules: traceback, templates, and what our packages lean on. */
import { type Sys } from '../../../linux/kernel/index.ts';
import { natives } from '../builtins.ts';
import { construct } from '../calling.ts';
import { Frame } from '../frame.ts';
import { NATIVE_MODULES, compileFile, isLibraryModule, librarySource } from '../importing.ts';
import { printTo } from '../output.ts';
import { placeInLibrary } from '../library-names.ts';
import { frameLines, tracebackText } from '../traceback.ts';
import { plain } from '../classes.ts';
import {
  PyDict,
  PyFunction,
  PyList,
  PyMethod,
  PyObject,
  tuple,
  type Keywords,
  type Names,
  type PyClass,
  type Value,
} from '../values.ts';
import { lineOf, type Vm } from '../vm.ts';

function* current(vm: Vm, args: readonly Value[] = []): Sys<string> {
  // The exception, or its type, itself and its trace.
  const error = args.length > 1 ? args[1] : args[0];
  const handled = error instanceof PyObject ? error : vm.handledNow();
  return handled ? yield* tracebackText(vm, handled) : 'NoneType: None\n';
}
const linesOf = (text: string) => new PyList(text.match(/[^\n]*\n/g) ?? []);

/** Who called whom, without the library's own. */
function* callers(vm: Vm): Sys<string> {
  const trace = vm.frames
    .filter(({ code }) => placeInLibrary(code.file) === undefined && code.name !== '<start>')
    .map(lineOf);
  return yield* frameLines(vm, trace);
}

NATIVE_MODULES.set(
  'traceback',
  () =>
    new Map<string, Value>(
      natives(
        {},
        {
          format_exc: (vm) => current(vm),
          *print_exc(vm) {
            yield* printTo(vm, 'stderr', yield* current(vm));
            return null;
          },
          *print_exception(vm, args) {
            yield* printTo(vm, 'stderr', yield* current(vm, args));
            return null;
          },
          *format_exception(vm, args) {
            return linesOf(yield* current(vm, args));
          },
          *format_exception_only(vm, args) {
            return linesOf((yield* current(vm, args)).replace(/^[^]*\n(?=\S[^\n]*\n$)/, ''));
          },
          *print_stack(vm) {
            yield* printTo(vm, 'stderr', yield* callers(vm));
            return null;
          },
          *format_stack(vm) {
            return linesOf(yield* callers(vm));
          },
        },
      ),
    ),
);

/** Expressions of templates see the template's names only. */
NATIVE_MODULES.set(
  '_template',
  () =>
    new Map<string, Value>(
      natives(
        {},
        {
          *evaluate_in(vm, [text, context]) {
            const names: Names = new Map();
            for (const [key, value] of (plain(context!) as PyDict).entries.values())
              names.set(key as string, value);
            const depth = vm.frames.length;
            const code = compileFile(`__value__ = (${text as string}\n)`, '<template>');
            vm.push(new Frame(code, names, names));
            yield* vm.nest(depth);
            return names.get('__value__') ?? null;
          },
        },
      ),
    ),
);

/** A new object, past what its metaclass says. */
const NEW = function* (vm: Vm, args: readonly Value[], named: Keywords): Sys<Value> {
  const [type, ...rest] = args;
  return yield* vm.within(vm.enter(() => construct(vm, type as PyClass, rest, named)));
};
/** The place in the innermost function outside a file. */
const CALLER = (vm: Vm, [file]: readonly Value[]): Value => {
  const found = vm.frames.findLast(({ code }) => code.file !== file) ?? vm.frame;
  return tuple(found.code.file, found.line, found.code.name);
};
/** Those places, innermost first. */
const CALLERS = (vm: Vm, [file]: readonly Value[]): Value =>
  new PyList(
    vm.frames
      .filter(({ code }) => code.file !== file && code.name !== '<start>')
      .map((frame) => tuple(frame.code.file, frame.line, frame.code.name))
      .reverse(),
  );
/** The module that calls a function of `file`. */
const CALLER_MODULE = (vm: Vm, [file]: readonly Value[]): Value =>
  vm.frames
    .findLast(({ code }) => code.file !== file && placeInLibrary(code.file) === undefined)
    ?.globals.get('__name__') ?? '__main__';
/** Name, kind and default of each parameter, in CPython's order of kinds. */
const PARAMETERS = (_vm: Vm, [fn]: readonly Value[]): Value => {
  const { code, fallbacks } = fn as PyFunction;
  const kinds = { plain: 1, args: 2, named: 3, kwargs: 4 };
  const found = code.params.map(({ name, kind, isPlaced }, i) => {
    const fallback = fallbacks[i];
    return tuple(
      name,
      isPlaced === true ? 0 : kinds[kind],
      fallback === undefined ? null : tuple(fallback),
    );
  });
  return new PyList(found);
};
const IS_ASYNC = (_vm: Vm, [fn]: readonly Value[]) =>
  (fn instanceof PyMethod ? fn.fn : fn) instanceof PyFunction &&
  ((fn instanceof PyMethod ? fn.fn : fn) as PyFunction).code.isAsync;
/** Past what `__setattr__` says. */
const PUT = (_vm: Vm, [self, name, value]: readonly Value[]): Value => {
  (self as PyObject).names.set(name as string, value!);
  return null;
};
NATIVE_MODULES.set(
  '_class',
  () =>
    new Map<string, Value>(
      natives(
        {
          put: PUT,
          is_async: IS_ASYNC,
          caller: CALLER,
          callers: CALLERS,
          caller_module: CALLER_MODULE,
          parameters: PARAMETERS,
          is_module: (_vm, [name]) => isLibraryModule(name as string),
        },
        {
          new: NEW,
          *module_source(vm, [name]) {
            return (yield* librarySource(vm, name as string)) ?? null;
          },
        },
      ),
    ),
);
