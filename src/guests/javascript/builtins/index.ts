/** The language's built-ins, installed into a new VM. */
import { describe } from '../iteration';
import { defineHidden } from '../properties';
import { Realm, functionOf, native } from '../realm';
import type { Vm } from '../vm';
import { installArrays } from './arrays';
import { installBytes } from './bytes';
import { installDates } from './dates';
import { installErrors } from './errors';
import { installEvaluation } from './evaluation';
import { installFunctions } from './functions';
import { installJson } from './json';
import { installMaps } from './maps';
import { installNumbers } from './numbers';
import { installObjects } from './objects';
import { installPromises } from './promises';
import { installRegExps } from './regexps';
import { installStrings } from './strings';
import { installSymbols } from './symbols';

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
