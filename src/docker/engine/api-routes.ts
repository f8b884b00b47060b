/** All routes of the engine's part of the API, for the table in the docs. */
import { BUILD_ROUTES } from './build/classic/index.ts';
import { SESSION_ROUTES } from './build/buildkit/index.ts';
import { ARCHIVE_ROUTES } from './containers/archive-routes.ts';
import { CONTAINER_ROUTES } from './containers/routes.ts';
import { STREAM_ROUTES } from './containers/stream-routes.ts';
import { IMAGE_ARCHIVE_ROUTES } from './images/archive-routes.ts';
import { IMAGE_ROUTES } from './images/routes.ts';
import { NETWORK_ROUTES } from './network/handlers.ts';
import { PLUGIN_ROUTES } from './plugins/routes.ts';
import { MANIFEST_ROUTES } from './registry/manifest-lists.ts';
import { REGISTRY_ROUTES } from './registry/routes.ts';
import { SYSTEM_ROUTES } from './system/routes.ts';
import { VOLUME_ROUTES } from './volumes/routes.ts';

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
