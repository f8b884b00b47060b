/** What of the guests only stands in for the real thing, for those who tell of it beforehand. */
export { STAND_INS, limitOfNpmProgram } from './builders';
export { isNodePackageByName } from './javascript/npm/registry';
export { pythonPackageAhead } from './python/packages/ahead';
export { modulesIn, programsOf } from './servers/package-names';
