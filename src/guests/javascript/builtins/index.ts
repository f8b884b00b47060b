/** The language's built-ins, installed into a new VM. */
import { describe } from '../iteration.ts';
import { defineHidden } from '../properties.ts';
import { Realm, functionOf, native } from '../realm.ts';
import type { Vm } from '../vm.ts';
import { installArrays } from './arrays.ts';
import { installBytes } from './bytes.ts';
import { installDates } from './dates.ts';
import { installErrors } from './errors.ts';
import { installEvaluation } from './evaluation.ts';
import { installFunctions } from './functions.ts';
import { installJson } from './json.ts';
import { installMaps } from './maps.ts';
import { installNumbers } from './numbers.ts';
import { installObjects } from './objects.ts';
import { installPromises } from './promises.ts';
import { installRegExps } from './regexps.ts';
import { installStrings } from './strings.ts';
import { installSymbols } from './symbols.ts';

const DESCRIBE = native('$describe', 1, (vm, _self, [v]) => describe(vm, v));

export function installLanguage(vm: Vm): void {
  vm.realm = new Realm();
  installObjects(vm);
  installFunctions(vm);
  installSymbols(vm);
  installErrors(vm);
  installArrays(vm);
  installPromises(vm);
  installStrings(vm);
  installRegExps(vm);
  installNumbers(vm);
  installMaps(vm);
  installDates(vm);
  installJson(vm);
  installBytes(vm);
  installEvaluation(vm);
  defineHidden(vm.realm.global, '$describe', functionOf(vm, DESCRIBE));
}
