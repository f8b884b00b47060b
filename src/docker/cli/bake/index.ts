/** `docker buildx bake`, which builds the targets defined in HCL, JSON or Compose files. */
export { choose, type Baking } from './config.ts';
export { checkRights, parseAllowed } from './entitlements.ts';
export { readBakeFiles, readConfig } from './files.ts';
export { HclError } from './hcl/index.ts';
export { bakingJson, targetList, variableList } from './print.ts';
export { specOf, withPaths } from './spec.ts';
export { textOf, type Fields } from './target.ts';
