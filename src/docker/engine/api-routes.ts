/** All routes of the engine's part of the API, for the table in the docs. */
import { BUILD_ROUTES } from './build/classic';
import { SESSION_ROUTES } from './build/buildkit';
import { ARCHIVE_ROUTES } from './containers/archive-routes';
import { CONTAINER_ROUTES } from './containers/routes';
import { STREAM_ROUTES } from './containers/stream-routes';
import { IMAGE_ARCHIVE_ROUTES } from './images/archive-routes';
import { IMAGE_ROUTES } from './images/routes';
import { NETWORK_ROUTES } from './network/handlers';
import { PLUGIN_ROUTES } from './plugins/routes';
import { MANIFEST_ROUTES } from './registry/manifest-lists';
import { REGISTRY_ROUTES } from './registry/routes';
import { SYSTEM_ROUTES } from './system/routes';
import { VOLUME_ROUTES } from './volumes/routes';

export const ENGINE_ROUTES = [
  ...ARCHIVE_ROUTES,
  ...CONTAINER_ROUTES,
  ...STREAM_ROUTES,
  ...IMAGE_ARCHIVE_ROUTES,
  ...IMAGE_ROUTES,
  ...REGISTRY_ROUTES,
  ...MANIFEST_ROUTES,
  ...BUILD_ROUTES,
  ...SESSION_ROUTES,
  ...VOLUME_ROUTES,
  ...PLUGIN_ROUTES,
  ...SYSTEM_ROUTES,
  ...NETWORK_ROUTES,
];
