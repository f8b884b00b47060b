/** `docker buildx bake`, which builds the targets defined in HCL, JSON or Compose files. */
export { choose, type Baking } from './config';
export { checkRights, parseAllowed } from './entitlements';
export { readBakeFiles, readConfig } from './files';
export { HclError } from './hcl';
export { bakingJson, targetList, variableList } from './print';
export { specOf, withPaths } from './spec';
export { textOf, type Fields } from './target';
