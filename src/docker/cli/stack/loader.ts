/** The loader of `docker stack deploy`, for use without a node. Call its functions inside `withRelease`. */
export { yamlText } from '../compose/encoding.ts';
export { envLines } from '../env-file.ts';
export { CliError } from '../errors.ts';
export { withRelease } from '../release.ts';
export { ValueError } from '../value-error.ts';
export { isDict, parseCompose, type Dict } from './document.ts';
export { absolute, loadCompose, type Compose } from './load.ts';
export { labelsOf, pairs, strings } from './values.ts';
export { Namespace } from './namespace.ts';
export { COMPOSE as STACK_SCHEMA, type Rule as StackRule } from './rules.ts';
export { isUserDefined, serviceSpec } from './service.ts';
export { readDotEnv } from '../compose/model/dotenv.ts';
