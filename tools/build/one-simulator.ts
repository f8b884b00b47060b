/** Makes `?host=inline` load the workers' script, so that the site contains the simulator only once. */
import type { Plugin } from 'vite';

/** For the page's build. */
export const inlineFromWorker: Plugin = {
  name: 'drydock-inline-from-worker',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /\/host\/connections\/inline-connection\.ts$/ },
    handler: () => `import script from '../../../workers/cluster.ts?worker&url';
      import { connectScript } from './script-connection';
      export const connectInline = connectScript(script);`,
  },
  // Vite caches a worker only once it is built, so each module that names it before then would
  // start another build.
  transform: {
    filter: { code: "/workers/cluster.ts', import.meta.url" },
    async handler() {
      await this.load({ id: `${this.environment.config.root}/workers/cluster.ts?worker&url` });
    },
  },
};

/** For the workers' builds, whose exports Vite would otherwise drop. */
export const keepExports = (): Plugin => ({
  name: 'drydock-keep-exports',
  options: (options) => ({ ...options, preserveEntrySignatures: 'allow-extension' }),
});
