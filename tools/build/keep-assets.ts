/**
 * Makes the preview server mark built files as immutable, which is safe because their names change with their
 * content. Only then does Chromium also cache their compiled code.
 */
import type { Plugin } from 'vite';

export const keepAssets: Plugin = {
  name: 'drydock-keep-assets',
  configurePreviewServer({ middlewares, config }) {
    middlewares.use((request, response, next) => {
      if (/^\/(assets|machines|packs)\//.test(request.url ?? ''))
        response.setHeader('Cache-Control', 'public, max-age=31536000, immutable');
      // The browser tests would spend a second of CPU time each on compressing the simulator.
      if (config.mode === 'test') delete request.headers['accept-encoding'];
      next();
    });
  },
};
