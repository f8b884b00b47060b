/** Facts about one Docker host: its objects, their latest changes, its requests, projects and builds. */
export * from './builds.ts';
export { withChanges } from './changes.ts';
export * from './compose-project.ts';
export * from './compose-status.ts';
export { hasProblem, isAlive, stateOf, troubleOf } from './container-state.ts';
export { BUILT_IN_NETWORKS, contentsOf } from './contents.ts';
export { readDetails, type HostReader } from './details.ts';
export * from './objects.ts';
export * from './read-settings.ts';
export * from './requests.ts';
export { SECRETS_DIRECTORY, type Setting } from './settings.ts';
export { sizeText } from './sizes.ts';
