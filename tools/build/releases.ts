/** Serves earlier simulator builds and labs from `releases/`, because neither `public/` nor `dist/` has them. */
import type { Plugin } from 'vite';
import { serveReleases } from '../../src/host/node/serve-releases.ts';

export const releases: Plugin = {
  name: 'drydock-releases',
  configureServer: ({ middlewares }) => void middlewares.use(serveReleases),
  // Add it after Vite's own middlewares, so that the answers are compressed.
  configurePreviewServer:
    ({ middlewares }) =>
    () =>
      void middlewares.use(serveReleases),
};
