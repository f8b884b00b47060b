/** Built-in names that are written in Python: their module is loaded when a program first uses one. */
import type { Sys } from '../../linux/kernel/index.ts';
import { importModule } from './importing.ts';
import type { Value } from './values.ts';
import type { Vm } from './vm.ts';

/** By their names in the module `_late`; those with a `$` cannot be written in Python. */
export const LATE: ReadonlyMap<string, string> = new Map([
  ...['memoryview', 'help', 'copyright', 'credits', 'license', 'breakpoint', 'aiter', 'anext'].map(
    (name): [string, string] => [name, name],
  ),
  ['$type', 'type_parameter'],
  ['$alias', 'type_alias'],
  ['$generic', 'GenericAlias'],
  ['$union', 'union'],
]);

export function* lateName(vm: Vm, name: string): Sys<Value> {
  const { names } = yield* importModule(vm, '_late');
  const found = names.get(LATE.get(name)!)!;
  vm.builtins.set(name, found);
  return found;
}
