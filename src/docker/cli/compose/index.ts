/** Compose files as `docker compose` reads them. `docker stack` has a different loader, in `../stack`. */
export { yamlText } from './encoding.ts';
export { PROJECT_FILES, composeVariables, projectName } from './project-files.ts';
export type * from './project.ts';
export { CONFIG_LISTS, configText } from './config-text.ts';
export { loadProject, readProject, sortedServices } from './load-project.ts';
export { checkContainerNames, scaleOf } from './typed/consistency.ts';
export { networkHash, serviceHash, serviceSettings, volumeHash } from './typed/project-codec.ts';
export { withSelectedServices, withServicesEnabled } from './typed/select.ts';
export { withPlatforms } from './typed/platforms.ts';
export { portsOf, volumeOf } from './short-forms.ts';
