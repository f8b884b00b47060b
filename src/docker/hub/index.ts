/** The only public entry point of hub/. */
export { manifestText } from './catalog';
export {
  type Hub,
  type HubName,
  type HubRefusal,
  findManifest,
  mayLack,
  isGone,
  substituteManifest,
  hubNamed,
  hubTags,
  isHubRepository,
} from './hub';
export { refusalElsewhere } from './registries';
export { describedRepositories } from './images/descriptions';
export { PACKAGED_SITE, welcomePage } from './images/nginx';
export { COURSE_SOURCES, isSimulatedRepository } from './images/sources';
