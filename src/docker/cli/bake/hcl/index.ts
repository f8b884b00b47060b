/** HCL, the language of bake files. */
export { Evaluation, NO_SCOPE, type Scope, type Surroundings, type Variable } from './evaluate';
export { parseHclJson } from './json';
export { parseHcl } from './parser';
export { HclError, type Block, type Body, type HclValue, type SourceText } from './syntax';
export { asText, isList, isMap } from './values';
