/** Compose files: as `docker stack deploy` reads them, and as `docker compose` does. */
export { ignoredAddresses } from '../stack/decode';
export { parseCompose, isDict, type Dict } from '../stack/document';
export { yamlText } from './encoding';
export {
  absolute,
  labelsOf,
  loadCompose,
  strings,
  type Compose,
  type ComposeFile,
} from '../stack/load';
export { Namespace } from '../stack/namespace';
export { stackConfigText } from '../stack/stack-config';
export { versionOf } from '../stack/validate';
export { PROJECT_FILES, composeVariables, projectName } from './project-files';
export { ignoredText } from '../stack/properties';
export { LABEL_IMAGE, serviceSpec, type ServiceContext } from '../stack/service';
export type * from './project';
export { CONFIG_LISTS, configText } from './config-text';
export {
  loadModel,
  loadProject,
  readProject,
  sortedServices,
  type LoadSteps,
} from './load-project';
export { checkContainerNames, scaleOf } from './typed/consistency';
export {
  networkHash,
  projectJson,
  projectYaml,
  serviceHash,
  serviceSettings,
  volumeHash,
} from './typed/project-codec';
export {
  servicesInOrder,
  withProfiles,
  withSelectedServices,
  withServicesEnabled,
  withoutUnusedResources,
} from './typed/select';
export { withPlatforms } from './typed/platforms';
export { portsOf, volumeOf } from './short-forms';
