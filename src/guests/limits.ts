/** The guest features that are only placeholders, exported for code that warns about them in advance. */
export { COMPILES, STAND_INS, limitOfNpmProgram } from './builders';
export { isNodePackageByName } from './javascript/npm/registry';
export { tomlList } from './python/toml-list';
export { pythonPackageAhead } from './python/packages/ahead';
export { modulesIn, programsOf } from './servers/package-names';
