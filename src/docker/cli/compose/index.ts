/** Compose files as `docker compose` reads them. `docker stack` has a different loader, in `../stack`. */
export { yamlText } from './encoding';
export { PROJECT_FILES, composeVariables, projectName } from './project-files';
export type * from './project';
export { CONFIG_LISTS, configText } from './config-text';
export { loadProject, readProject, sortedServices } from './load-project';
export { checkContainerNames, scaleOf } from './typed/consistency';
export { networkHash, serviceHash, serviceSettings, volumeHash } from './typed/project-codec';
export { withSelectedServices, withServicesEnabled } from './typed/select';
export { withPlatforms } from './typed/platforms';
export { portsOf, volumeOf } from './short-forms';
