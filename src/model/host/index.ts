/** Facts about one Docker host: its objects, their latest changes, its requests, projects and builds. */
export * from './builds';
export { withChanges } from './changes';
export * from './compose-project';
export * from './compose-status';
export { hasProblem, isAlive, stateOf, troubleOf } from './container-state';
export { BUILT_IN_NETWORKS, contentsOf } from './contents';
export { readDetails, type HostReader } from './details';
export * from './objects';
export * from './read-settings';
export * from './requests';
export { SECRETS_DIRECTORY, type Setting } from './settings';
export { sizeText } from './sizes';
