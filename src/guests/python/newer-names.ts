/** Names that are newer than an image's Python. The program doesn't see them, but libraries do. */
import { lackedBy } from '../names/name-list.ts';
import ADDED from '../names/python-added.json' with { type: 'json' };
import { minorFor } from './library-names.ts';
import { PyModule, type PyClass } from './values.ts';
import type { Vm } from './vm.ts';

function lacks(vm: Vm, owner: string, name: string): boolean {
  return (
    vm.newerNames[owner]?.includes(name) === true &&
    minorFor(vm.frame.code.file, vm.minor) < Infinity
  );
}

/** A Python from a distribution's package has no known version, and hides nothing. */
export const newerNamesFor = (version: string | undefined) =>
  lackedBy(ADDED, version ?? ADDED.versions.split(' ').at(-1)!);

export const lacksModule = (vm: Vm, name: string): boolean => lacks(vm, 'modules', name);

/** A name that the program has set itself, to add the feature, stays. */
export const lacksAttribute = (vm: Vm, { name: owner, names }: PyModule, name: string): boolean =>
  lacks(vm, owner, name) &&
  !vm.assigned.has(`${owner}.${name}`) &&
  !(names.get(name) instanceof PyModule);

export const lacksMethod = (vm: Vm, type: PyClass, name: string): boolean =>
  type.module === 'builtins' && lacks(vm, `builtins.${type.name}`, name);
