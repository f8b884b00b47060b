/**
 * Errors that a real program would not have had, because CPython has a name that Drydock lacks. The program gets a
 * notice, and if the error ends it, it ends as not simulated.
 */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { reportMissing, type MissingName } from '../names/missing-name.ts';
import { argsOf } from './calling.ts';
import { typeOf } from './classes.ts';
import { OP_NUMBERS } from './code.ts';
import type { Frame } from './frame.ts';
import { isLibraryModule } from './importing.ts';
import { PACKAGES } from './packages/catalog.ts';
import { nearestAttribute } from './suggestions.ts';
import { PyClass, PyModule, type PyObject, type Value } from './values.ts';
import type { Vm } from './vm.ts';

const MARK = 'not simulated: ';
const NAME_ERROR = /^(Name|Attribute|Import|ModuleNotFound)Error$/;
const MAX_CHECKED = 200;

function messageOf(error: PyObject): string {
  const [message] = argsOf(error);
  return typeof message === 'string' ? message : '';
}

export const missingModule = (name: string): MissingName => ({ owners: [['modules', name]], name });

/** The names that an error may be about. */
function missingNames(vm: Vm, error: PyObject): MissingName[] {
  const message = messageOf(error);
  const [, global] = /^name '(\w+)' is not defined$/.exec(message) ?? [];
  if (global) return [{ owners: [['builtins', global]], name: global }];
  const [, module] = /^No module named '([\w.]+)'/.exec(message) ?? [];
  if (module) return [missingModule(module)];
  const [, name, from] = /^cannot import name '(\w+)' from '([\w.]+)'/.exec(message) ?? [];
  if (name && from)
    return [{ owners: [[from, `${from}.${name}`]], name }, missingModule(`${from}.${name}`)];
  const [, owner = '', attribute] =
    /'([\w.]+)'(?: object)? has no attribute '(\w+)'$/.exec(message) ?? [];
  const value = error.names.has('obj') ? error.names.get('obj') : libraryValue(vm, owner);
  if (!attribute || value === undefined) return [];
  const shown = value instanceof PyModule || value instanceof PyClass ? value : typeOf(value);
  return [
    {
      owners: ownersOf(vm, value).map((owner) => [owner, `${shown.name}.${attribute}`]),
      name: attribute,
    },
  ];
}

/** The module or class that a `__getattr__` of Drydock's library names in its own error. */
function libraryValue(vm: Vm, name: string): Value | undefined {
  const modules = [...vm.modules].filter(([each]) => isLibraryModule(each));
  const classes = modules.map(([, module]) => module?.names?.get(name.replace(/.*\./, '')));
  return vm.modules.get(name) ?? classes.find((each) => each instanceof PyClass);
}

/** The names that the list may have for a value and its classes. */
function ownersOf(vm: Vm, value: Value): string[] {
  if (value instanceof PyModule) return [value.name];
  const types = (value instanceof PyClass ? value : typeOf(value)).order.slice(0, -1);
  const isOurs = (module: string) => module === 'builtins' || isLibraryModule(module);
  const owners = types
    .filter(({ module }) => isOurs(module))
    .map(({ module, name }) => `${module}.${name}`);
  const wanted = new Set<Value>(typeof value === 'object' ? [value, ...types] : types);
  for (const [name, module] of vm.modules)
    for (const [key, each] of module instanceof PyModule && isOurs(name) ? module.names : [])
      // `sys.stdout` stands for its class.
      if (
        each !== null &&
        (wanted.has(each) || (name === 'sys' && typeOf(each) === types[0] && key.startsWith('std')))
      )
        owners.push(`${name}.${key}`);
  return owners;
}

/** What is not simulated, for an exception; undefined where it is the program's own. Raises the notice. */
export function* notModelled(vm: Vm, error: PyObject): Sys<string | undefined> {
  const message = messageOf(error);
  if (message.startsWith(MARK)) return message.slice(MARK.length).split('\n')[0];
  if (!error.type.order.some(({ name }) => NAME_ERROR.test(name))) return undefined;
  const leftOut = leftOutOfPackage(vm, message);
  if (leftOut !== undefined) return leftOut;
  for (const missing of missingNames(vm, error)) {
    const shown = yield* reportMissing('python', vm.environment['PYTHON_VERSION'], missing);
    if (shown !== undefined)
      return missing.owners[0]![0] === 'modules' ? `the module ${shown}` : shown;
  }
  return undefined;
}

export function* recordRefusal(vm: Vm, error: PyObject): Sys<void> {
  if (NAME_ERROR.test(error.type.name)) vm.checked.add(messageOf(error));
  const what = yield* notModelled(vm, error);
  if (what !== undefined) yield* sys.recordNotSimulated(`python: not simulated: ${what}`);
}

/**
 * The exception that is passing the top frame, if it may be due to Drydock and may yet be caught. Libraries probe
 * for features, so a missing attribute, or any refusal while a library is imported, counts only once it reaches
 * the program's own code.
 */
export function refusalIn(vm: Vm, error: PyObject): PyObject | undefined {
  const message = messageOf(error);
  if (message.startsWith(MARK)) {
    const module =
      isInLibrary(vm.frame) && vm.frames.findLast(({ code }) => code.name === '<module>');
    const isProbe = module && isInLibrary(module) && module.globals.get('__name__') !== '__main__';
    return isProbe ? undefined : error;
  }
  const { name } = error.type;
  if (!NAME_ERROR.test(name) || vm.checked.has(message) || vm.checked.size >= MAX_CHECKED)
    return undefined;
  if (isInLibrary(vm.frame) && (name !== 'ModuleNotFoundError' || !vm.frame.block))
    return undefined;
  const isExpected = (frame: Frame) =>
    (frame === vm.frame || !isInLibrary(frame)) && expects(frame, name);
  return vm.frames.some(isExpected) ? undefined : error;
}

const isInLibrary = ({ code }: Frame) => code.file.includes('/lib/python3');

/** Whether the frame detects a feature: the first `except` of a current `try` names this kind of error. */
function expects({ block, code }: Frame, type: string): boolean {
  const names = type === 'ModuleNotFoundError' ? [type, 'ImportError'] : [type];
  for (let at = block; at; at = at.outer) {
    const length = code.ops.subarray(at.target, at.target + 8).indexOf(OP_NUMBERS.get('MATCHES')!);
    const named = code.args.slice(at.target, at.target + Math.max(0, length));
    if (names.some((name) => named.includes(name))) return true;
  }
  return false;
}

/** A part that one of Drydock's own packages lacks, and that is no slip for something that it has. */
function leftOutOfPackage(vm: Vm, message: string): string | undefined {
  const { name = '', part = '' } =
    [
      /^module '(?<name>[\w.]+)' has no attribute '(?<part>\w+)'$/,
      /^cannot import name '(?<part>\w+)' from '(?<name>[\w.]+)'/,
      /^No module named '(?<name>[\w.]+)\.(?<part>\w+)'/,
    ]
      .map((pattern) => pattern.exec(message)?.groups)
      .find(Boolean) ?? {};
  const module = vm.modules.get(name);
  const file = module?.names.get('__file__');
  const path = typeof file === 'string' ? /\/site-packages\/(.*)$/.exec(file)?.[1] : undefined;
  const isOurs = path !== undefined && [...PACKAGES.values()].some(({ files }) => path in files);
  return isOurs && nearestAttribute(module!, part) === undefined ? `${name}.${part}` : undefined;
}
