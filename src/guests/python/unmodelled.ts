/**
 * Tells errors that a real program would not have had: a name of CPython 3.10 that exists there and not
 * here. The program ends as not simulated then, instead of with an error that says something untrue.
 */
import { nearestAttribute } from './suggestions.ts';
import { PACKAGES } from './packages/catalog.ts';
import type { Vm } from './vm.ts';
import { NATIVE_MODULES, SOURCE_MODULES } from './importing.ts';
import { isAbsentMember } from './absent-members.ts';
import { typeOf } from './classes.ts';
import { absentNames } from './absent-names.ts';
import type { Frame } from './frame.ts';
import type { PyObject } from './values.ts';
import { argsOf } from './calling.ts';

const BUILT_IN_NAMES: ReadonlySet<string> = new Set('compile'.split(' '));
const MARK = 'not simulated: ';

/** What is not simulated, for an exception; undefined where it is the program's own. */
export function notModelled(vm: Vm, error: PyObject): string | undefined {
  const message = argsOf(error)[0];
  if (typeof message !== 'string') return undefined;
  if (message.startsWith(MARK)) return message.slice(MARK.length);
  const [, unknown] = /^name '(\w+)' is not defined$/.exec(message) ?? [];
  if (unknown !== undefined && BUILT_IN_NAMES.has(unknown)) return unknown;
  const [, module, attribute] = /^module '([\w.]+)' has no attribute '(\w+)'$/.exec(message) ?? [];
  if (module !== undefined && isAbsent(module, attribute!)) return `${module}.${attribute}`;
  const member = absentMember(vm, error, message);
  if (member !== undefined) return member;
  const [, name, from] = /^cannot import name '(\w+)' from '([\w.]+)'/.exec(message) ?? [];
  if (from !== undefined && isAbsent(from, name!)) return `${from}.${name}`;
  const [, above, below] = /^No module named '([\w.]+)\.(\w+)'/.exec(message) ?? [];
  const home = module ?? from ?? above;
  const part = attribute ?? name ?? below;
  return home !== undefined && isLeftOut(vm, home, part!) ? `${home}.${part}` : undefined;
}

/**
 * The same for an exception that is passing the top frame, and may yet be caught. Libraries probe for features, so
 * a missing name, or any refusal while a library is imported, counts only once it reaches the program's own code.
 */
export function refusalIn(vm: Vm, error: PyObject): string | undefined {
  if (!isInLibrary(vm.frame)) return notModelled(vm, error);
  const [message] = argsOf(error);
  if (typeof message !== 'string' || !message.startsWith(MARK)) return undefined;
  const module = vm.frames.findLast(({ code }) => code.name === '<module>');
  const isProbe = module && isInLibrary(module) && module.globals.get('__name__') !== '__main__';
  return isProbe ? undefined : message.slice(MARK.length);
}

const isInLibrary = ({ code }: Frame) => code.file.includes('/lib/python3');

function absentMember(vm: Vm, error: PyObject, message: string): string | undefined {
  const [, name] = /^'[\w.]+' object has no attribute '(\w+)'$/.exec(message) ?? [];
  const owner = error.names.get('obj');
  if (name === undefined || owner === undefined) return undefined;
  // Also where a class of the program inherits from it.
  const type = typeOf(owner).order.find(({ module, name: own }) => {
    const isOurs =
      !vm.modules.has(module) || NATIVE_MODULES.has(module) || SOURCE_MODULES.has(module);
    return isOurs && isAbsentMember(own.replace(/.*\./, ''), name);
  });
  return type && `${type.name}.${name}`;
}

/** Of a package of our own: what is not there, and is no slip for something that is. */
function isLeftOut(vm: Vm, name: string, part: string): boolean {
  const module = vm.modules.get(name);
  const file = module?.names.get('__file__');
  const path = typeof file === 'string' ? /\/site-packages\/(.*)$/.exec(file)?.[1] : undefined;
  const isOurs = path !== undefined && [...PACKAGES.values()].some(({ files }) => path in files);
  return isOurs && nearestAttribute(module!, part) === undefined;
}

/** Of a module of ours that is in no table, all that is not there counts as absent. */
function isAbsent(module: string, name: string): boolean {
  const isOurs = NATIVE_MODULES.has(module) || SOURCE_MODULES.has(module);
  const known = absentNames(module);
  return known.has(name) || (isOurs && known.size === 0);
}
