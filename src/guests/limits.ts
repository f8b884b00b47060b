/** The guest features that are only placeholders, exported for code that warns about them in advance. */
export { COMPILES, STAND_INS, limitOfNpmProgram } from './builders/index.ts';
export { isNodePackageByName } from './javascript/npm/registry.ts';
export { tomlList } from './python/toml-list.ts';
export { pythonPackageAhead } from './python/packages/ahead.ts';
export { modulesIn, programsOf } from './servers/package-names.ts';
