/** HCL, the language of bake files. */
export { Evaluation, NO_SCOPE, type Scope, type Surroundings, type Variable } from './evaluate.ts';
export { parseHclJson } from './json.ts';
export { parseHcl } from './parser.ts';
export { HclError, type Block, type Body, type HclValue, type SourceText } from './syntax.ts';
export { asText, isList, isMap } from './values.ts';
