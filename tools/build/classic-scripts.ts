/**
 * Builds `embed.js` with its type declarations, and the script of static pages. They are classic scripts, because
 * other sites, files and sandboxed frames could load an ES module only with CORS.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import { STATIC_SCRIPT } from '../../src/ui/kit/translation/static-texts.ts';
import { BROWSER_TARGET } from './browsers.ts';
import { loadCompiler } from './catalogs.ts';

const ROOT = join(import.meta.dirname, '../..');
/** A classic script is decoded like the page that loads it, which may not be UTF-8. */
const output = { format: 'iife', charset: 'ascii' } as const;

/** Bundles a script with the translations of the messages in the file `texts` (i18n/standalone.ts). */
async function buildScript(entry: string, texts = entry): Promise<string> {
  const { heldMessages } = await loadCompiler();
  const result = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    define: { HELD_MESSAGES: JSON.stringify(heldMessages(texts)) },
    build: {
      write: false,
      target: BROWSER_TARGET,
      rolldownOptions: { checks: { pluginTimings: false }, input: join(ROOT, entry), output },
    },
  });
  return (result as Rolldown.RolldownOutput).output[0].code;
}

export const staticScript = (): Promise<string> =>
  buildScript('src/ui/kit/translation/static-page.ts', 'src/ui/kit/translation/static-texts.ts');

export const classicScripts = (): Plugin => ({
  name: 'drydock-classic-scripts',
  apply: 'build',
  // At the start of the build, reading the messages would keep the bundler's other threads idle.
  async renderStart() {
    const files = {
      'embed.js': await buildScript('src/ui/embed/drydock-cluster.ts'),
      'embed.d.ts': readFileSync(join(ROOT, 'src/ui/embed/embed-api.ts'), 'utf8'),
      [STATIC_SCRIPT]: await staticScript(),
    };
    for (const [fileName, source] of Object.entries(files))
      this.emitFile({ type: 'asset', fileName, source });
  },
});
