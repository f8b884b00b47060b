/** Symbol (ECMA-262, 20.4). */
import { fail } from '../fault.ts';
import { install, native, natives, tag, type } from '../realm.ts';
import { JsBox, Slot, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';
import { shownValue } from './functions.ts';

/** Symbols that `Symbol.for` has given out: the host's own, which are shared by all clones. */
const SYMBOL = natives({
  'for/1': (_vm, _self, [name]) => Symbol.for(String(name as string)),
  'keyFor/1': (_vm, _self, [v]) =>
    typeof v === 'symbol'
      ? Symbol.keyFor(v)
      : fail('TypeError', `${shownValue(v)} is not a symbol`),
});
function symbolOf(self: Value, name: string): symbol {
  const v = self instanceof JsBox ? self.value : self;
  if (typeof v === 'symbol') return v;
  return fail('TypeError', `Symbol.prototype.${name} requires that 'this' be a Symbol`);
}
const SYMBOL_METHODS = natives({
  'toString/0': (_vm, self) => symbolOf(self, 'toString').toString(),
  'valueOf/0': (_vm, self) => symbolOf(self, 'valueOf'),
  'get description/0': (_vm, self) => symbolOf(self, 'description').description,
});
const WELL_KNOWN = [
  'iterator',
  'asyncIterator',
  'hasInstance',
  'toPrimitive',
  'toStringTag',
  'species',
  'isConcatSpreadable',
  'unscopables',
  'match',
  'matchAll',
  'replace',
  'search',
  'split',
] as const;

export function installSymbols(vm: Vm): void {
  const makeSymbol = native(
    'Symbol',
    0,
    (_own, _self, [name], newTarget) =>
      newTarget
        ? fail('TypeError', 'Symbol is not a constructor')
        : Symbol(name === undefined ? undefined : String(name as string)),
    false,
    true,
  );
  const symbol = type(vm, makeSymbol);
  install(vm, symbol, SYMBOL);
  for (const name of WELL_KNOWN)
    symbol.props.set(
      name,
      new Slot(Symbol[name], undefined, undefined, false, false, false, false),
    );
  install(vm, vm.realm.protos['Symbol']!, SYMBOL_METHODS);
  tag(vm, 'Symbol');
}
