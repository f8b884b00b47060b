/** The only public entry point of hub/. */
export { manifestText } from './catalog.ts';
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
} from './hub.ts';
export { refusalElsewhere } from './registries.ts';
export { describedRepositories } from './images/descriptions.ts';
export { PACKAGED_SITE, welcomePage } from './images/nginx.ts';
export { COURSE_SOURCES, isSimulatedRepository } from './images/sources.ts';
