/** Finds and runs modules (`Lib/importlib/_bootstrap.py`): built-in, of the library, on `sys.path`. */
import { type Expr } from './tree.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import type { Code } from './code.ts';
import { compilePython } from './compiler.ts';
import { cpythonSource } from './cpython-pack.ts';
import { Frame } from './frame.ts';
import { importLocksOf } from './import-locks.ts';
import { PySyntaxError } from './lexer.ts';
import { parseExpression, parsePython } from './parser.ts';
import { builtin, exceptionType, makeException } from './classes.ts';
import {
  NotSimulated,
  Cell,
  PyBuiltin,
  PyClass,
  PyList,
  PyModule,
  PyObject,
  Raised,
  tuple,
  type Names,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';
import { isPackageSource } from './packages/entry.ts';
import { CPYTHON_MODULES, minorFor, moduleInLibrary } from './library-names.ts';
import { lacksModule } from './newer-names.ts';
import { BY_NAME } from './packages/index-of.ts';

/** Makers of modules that are written in TypeScript; filled by those. */
export const NATIVE_MODULES = new Map<string, (vm: Vm) => Names>();
/** Sources of modules of the standard library that are written in Python, by dotted name. */
export const SOURCE_MODULES = new Map<string, string>();

export const isLibraryModule = (name: string): boolean =>
  NATIVE_MODULES.has(name) || SOURCE_MODULES.has(name) || CPYTHON_MODULES.has(name);

/** The source of a standard library module, whether Drydock's or CPython's. */
export function* librarySource(vm: Vm, name: string): Sys<string | undefined> {
  return CPYTHON_MODULES.has(name) ? yield* cpythonSource(vm, name) : SOURCE_MODULES.get(name);
}

export function* importModule(vm: Vm, name: string): Sys<PyModule> {
  let found: PyModule | undefined;
  const parts = name.split('.');
  for (let i = 1; i <= parts.length; i++) {
    const full = parts.slice(0, i).join('.');
    // As in CPython, a package that another thread is still running doesn't hold up its modules.
    const parentModule = i < parts.length ? vm.modules.get(full) : undefined;
    if (lacksModule(vm, full) && isLibraryModule(full)) found = undefined;
    else found = parentModule ?? (yield* loadModule(vm, full));
    if (!found) {
      const parent = parts.slice(0, i - 1).join('.');
      if (yield* i === 1 ? isInPlaceholder(vm, full) : isLookAlike(vm, parent))
        throw notSimulated(full);
      const reason = parent === '' ? '' : `; '${parent}' is not a package`;
      const error = makeException(
        exceptionType('ModuleNotFoundError'),
        `No module named '${full}'${vm.modules.get(parent)?.names.has('__path__') === true ? '' : reason}`,
      );
      error.names.set('name', full);
      throw new Raised(error);
    }
  }
  return found!;
}

const isInstalled = (path: string) => path.includes('/lib/python');

/** Whether the user's code imports from one of Drydock's partial packages, whose original may have the module. */
function* isLookAlike(vm: Vm, name: string): Sys<boolean> {
  const file = vm.modules.get(name)?.names.get('__file__');
  if (typeof file !== 'string' || !isInstalled(file) || isInstalled(vm.frame.code.file))
    return false;
  return isPackageSource((yield* readIfThere(file)) ?? '');
}

/** Whether a placeholder package's name suggests that it has this module, as python-jose has `jose`. */
function* isInPlaceholder(vm: Vm, name: string): Sys<boolean> {
  if (!/^[a-z]\w{2,40}$/i.test(name)) return false;
  const letters = name.replace(/_|s$/g, '').split('').join('_?');
  const pattern = new RegExp(`(^|_|^py|^django)${letters}s?(_|$)`, 'i');
  for (const folder of searchPath(vm, '').filter((path) => path.endsWith('-packages'))) {
    const entries = yield* sys.attempt(sys.readdir(folder));
    for (const entry of entries instanceof SysError ? [] : entries)
      if (
        pattern.test(entry.name) &&
        (yield* readIfThere(`${folder}/${entry.name}/__init__.py`)) === BY_NAME
      )
        return true;
  }
  return false;
}

/** Ends the program: a module of a real package that we do not have. */
function notSimulated(name: string): Error {
  return new NotSimulated(`the module ${name}`);
}

/** Modules of the library that are also programs, of which ours are only the modules. */
const NO_PROGRAMS =
  /^(ast|asyncio|code|gzip|inspect|mimetypes|pdb|pickle|random|runpy|sqlite3|sysconfig|tarfile|tokenize)$/;

/** The source that `python -m name` runs, and its file; undefined where there is none. */
export function* sourceToRun(vm: Vm, name: string): Sys<readonly [string, string] | undefined> {
  if (NO_PROGRAMS.test(name)) throw new NotSimulated(`the module ${name} as a program`);
  for (const module of [`${name}.__main__`, name]) {
    const own = yield* librarySource(vm, module);
    if (own === undefined) continue;
    yield* payFor(vm, name, false);
    return [own, `${vm.library}/${module.replace(/\./g, '/')}.py`];
  }
  const dot = name.lastIndexOf('.');
  const parent = dot < 0 ? '' : name.slice(0, dot);
  if (parent !== '') yield* importModule(vm, parent);
  for (const folder of searchPath(vm, parent)) {
    const base = `${folder === '' ? '.' : folder.replace(/\/$/, '')}/${name.slice(dot + 1)}`;
    for (const file of [`${base}/__main__.py`, `${base}.py`]) {
      const text = yield* readIfThere(file);
      if (text !== undefined) return [text, file];
    }
  }
  return undefined;
}

/** Functions of a module look at their arguments where signatures.ts knows them. */
function checked(home: string, names: Names): Names {
  for (const [name, v] of names)
    if (v instanceof PyBuiltin) names.set(name, builtin(name, v.run, v.works, home));
  return names;
}

/** Undefined where there is none of that name. */
export function* loadModule(vm: Vm, name: string): Sys<PyModule | undefined> {
  const locks = importLocksOf(vm);
  while (locks.blocks(name, vm.threadId)) {
    const wait = NATIVE_MODULES.get('_thread')!(vm).get('wait')!;
    yield* locks.waiting(name, vm.threadId, (event, flag) => vm.call(wait, [event, flag]));
  }
  const known = vm.modules.get(name);
  if (known !== undefined) return known ?? undefined;
  return yield* locks.holding(name, vm.threadId, findAndLoad(vm, name));
}

/** Takes the CPU time that importing the real module would. */
function* payFor(vm: Vm, name: string, isIncluded: boolean): Sys<void> {
  if (yield* vm.pace.spend(vm.importBill.add(name, isIncluded))) yield* vm.takeSignals();
}

function* findAndLoad(vm: Vm, name: string): Sys<PyModule | undefined> {
  // A package's time includes its submodules and what it imports. Drydock's private modules take none.
  const isIncluded = /^_|\./.test(name) || isInstalled(vm.frame.code.file);
  const native = NATIVE_MODULES.get(name);
  let module: PyModule | undefined;
  if (native) {
    module = new PyModule(name, checked(name, native(vm)));
    module.names.set('__name__', name);
    vm.modules.set(name, module);
    yield* addMore(vm, name, module);
  } else {
    const text = yield* librarySource(vm, name);
    if (text === undefined) module = (yield* fromHooks(vm, name)) ?? (yield* fromPath(vm, name));
    else {
      const file = `${vm.library}/${name.replace(/\./g, '/')}.py`;
      module = yield* runModule(vm, name, file, text, name.split('.').slice(0, -1).join('.'));
    }
  }
  const dot = name.lastIndexOf('.');
  if (module && dot > 0) vm.modules.get(name.slice(0, dot))?.names.set(name.slice(dot + 1), module);
  if (module) yield* payFor(vm, name, isIncluded);
  return module;
}

/** What a module written in TypeScript has besides, written in Python: the file of its name in `_more`. */
function* addMore(vm: Vm, name: string, module: PyModule): Sys<void> {
  const text = SOURCE_MODULES.get(`_more.${name}`);
  if (text === undefined) return;
  const more = yield* runModule(vm, `_more.${name}`, `${vm.library}/_more/${name}.py`, text, '');
  for (const [key, value] of more.names)
    if (!key.startsWith('__')) {
      module.names.set(key, value);
      if (!(value instanceof PyClass) || value.module !== `_more.${name}`) continue;
      value.module = name;
      value.names.set('__module__', name);
    }
}

/** Code of modules, which is the same in all processes: the library's, and what was imported lately. */
const COMPILED = new Map<string, { readonly text: string; readonly code: Code }>();
const COMPILED_MAX = 1500;
function compileOnce(text: string, file: string, minor: number): Code {
  const key = `${minorFor(file, minor)} ${file}`;
  const known = COMPILED.get(key);
  if (known?.text === text) return known.code;
  const code = compileFile(text, file, false, minor);
  if (COMPILED.size >= COMPILED_MAX) COMPILED.clear();
  COMPILED.set(key, { text, code });
  return code;
}

function searchPath(vm: Vm, parent: string): readonly string[] {
  const path =
    parent === ''
      ? vm.modules.get('sys')?.names.get('path')
      : vm.modules.get(parent)?.names.get('__path__');
  return path instanceof PyList ? path.items.map((item) => String(item as string)) : [];
}

/**
 * What nobody refers to any more CPython has closed by now, and written. So files are written before a
 * program looks at others.
 */
export const BEFORE_LOOKING = new Set<(vm: Vm) => Sys<void>>();
export function* settle(vm: Vm): Sys<void> {
  for (const each of BEFORE_LOOKING) yield* each(vm);
}

/** Finders that a program has put into `sys.meta_path` are asked first. */
function* fromHooks(vm: Vm, name: string): Sys<PyModule | undefined> {
  const hooks = vm.modules.get('sys')?.names.get('meta_path');
  if (!(hooks instanceof PyList) || hooks.items.length === 0) return undefined;
  const { names } = yield* importModule(vm, 'importlib');
  return ((yield* vm.call(names.get('_load_by_hooks')!, [name])) as PyModule | null) ?? undefined;
}

function* fromPath(vm: Vm, name: string): Sys<PyModule | undefined> {
  yield* settle(vm);
  const dot = name.lastIndexOf('.');
  const parent = dot < 0 ? '' : name.slice(0, dot);
  const last = name.slice(dot + 1);
  for (const folder of searchPath(vm, parent)) {
    const base = `${folder === '' ? '.' : folder.replace(/\/$/, '')}/${last}`;
    const init = yield* readIfThere(`${base}/__init__.py`);
    if (init === BY_NAME) throw notSimulated(name);
    if (init !== undefined)
      return yield* runModule(vm, name, `${base}/__init__.py`, init, name, base);
    const text = yield* readIfThere(`${base}.py`);
    if (text !== undefined) return yield* runModule(vm, name, `${base}.py`, text, parent);
    if (yield* isFolder(base)) {
      const module = new PyModule(name, new Map<string, Value>([['__name__', name]]));
      module.names.set('__path__', new PyList([base]));
      vm.modules.set(name, module);
      return module;
    }
  }
  return undefined;
}

function* isFolder(path: string): Sys<boolean> {
  const stat = yield* sys.attempt(sys.stat(path));
  return !(stat instanceof SysError) && stat.type === 'dir';
}

/** Source as it is run: Windows puts a mark in front of it. */
export const withoutMark = (source: string) => source.replace(/^\ufeff/, '');

/** Source of a module; undefined where it cannot be read. */
export function* readIfThere(path: string): Sys<string | undefined> {
  const text = yield* sys.attempt(sys.readText(path));
  if (!(text instanceof SysError)) return withoutMark(text);
  if (text.errno === 'EINTR') throw text;
  return undefined;
}

function* runModule(
  vm: Vm,
  name: string,
  file: string,
  text: string,
  home: string,
  path?: string,
): Sys<PyModule> {
  const module = new PyModule(name, new Map<string, Value>());
  const { names } = module;
  names.set('__name__', name);
  names.set('__file__', file);
  names.set('__package__', home);
  names.set('__spec__', null);
  names.set('__loader__', null);
  if (path !== undefined) names.set('__path__', new PyList([path]));
  vm.modules.set(name, module);
  try {
    const depth = vm.frames.length;
    const isLibrary = CPYTHON_MODULES.has(name) || SOURCE_MODULES.get(name) === text;
    const code = compileOnce(isLibrary ? text : vm.note(text), file, vm.minor);
    names.set('__doc__', code.doc);
    vm.push(new Frame(code, names, names));
    yield* vm.nest(depth);
  } catch (error) {
    vm.modules.delete(name);
    throw error;
  }
  // It may have put something else in its place.
  return vm.modules.get(name) ?? module;
}

/** Compiles, and makes a Python exception of a syntax error. */
export function compileFile(text: string, file: string, show = false, minor = Infinity): Code {
  const isOwn = SOURCE_MODULES.has(moduleInLibrary(file) ?? '') || isPackageSource(text);
  // `pip install --target` puts Drydock's packages anywhere.
  const syntax = isOwn ? Infinity : minorFor(file, minor);
  return compiled(text, file, () =>
    compilePython(parsePython(text, syntax), file, { show, isOwn }),
  );
}

/** For `eval`, whose value goes into `__value__`, and `exec`. `isWhole`: its variables are the global ones. */
export const compiledFor = (
  kind: 'eval' | 'exec',
  text: string,
  file: string,
  isWhole: boolean,
  minor = Infinity,
): Code =>
  compiled(text, file, () => {
    if (kind === 'exec') return compilePython(parsePython(text, minor), file, { isWhole });
    return compileValue(parseExpression(text, minor), file, isWhole);
  });

export function compileValue(value: Expr, file: string, isWhole: boolean): Code {
  const targets = [{ t: 'name', id: '__value__', line: 1 }] as const;
  return compilePython([{ t: 'assign', targets, value, line: 1 }], file, { isWhole });
}

/** A frame for such code. */
export function frameFor(code: Code, globals: Names, names: Names): Frame {
  const stack = code.vars.map((): Value => new Cell(undefined));
  return new Frame(code, globals, names, undefined, stack, stack.length);
}

export function compiled<T>(text: string, file: string, compile: () => T): T {
  try {
    return compile();
  } catch (error) {
    if (error instanceof PySyntaxError) throw new Raised(syntaxError(error, file, text));
    throw error;
  }
}

export function syntaxError(error: PySyntaxError, file: string, text: string): PyObject {
  const made = makeException(exceptionType(error.kind), error.message);
  const line = error.shown ?? text.split('\n')[error.line - 1] ?? '';
  // The compiler knows only the line, and names the word.
  const word = /^'(\w+)' (outside|not properly)/.exec(error.message)?.[1];
  const column = word === undefined ? error.column : Math.max(0, line.indexOf(word));
  made.names.set('msg', error.message);
  made.names.set('$at', tuple(file, error.line, column, line, error.end));
  if (error.older !== undefined) made.names.set('$older', error.older);
  made.names.set('filename', file);
  made.names.set('lineno', error.line);
  return made;
}
