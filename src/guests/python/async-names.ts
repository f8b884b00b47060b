/** What asynchronous generators and comprehensions need of asyncio; the names cannot be written in Python. */
import { natives } from './builtins.ts';
import { importModule } from './importing.ts';
import type { Native, Value } from './values.ts';

const from = (name: string): Native =>
  function* (vm, args) {
    const { names } = yield* importModule(vm, 'asyncio');
    return yield* vm.call(names.get(name)!, args);
  };

export const asyncNames = (): [string, Value][] =>
  natives({}, { $item: from('_Item'), $generator: from('_generator'), $drain: from('_drain') });
