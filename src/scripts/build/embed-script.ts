/**
 * Builds `embed.js`, the classic script that other pages use to embed clusters, along with its type
 * declarations.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

const FOLDER = join(import.meta.dirname, '../../ui/embed');
const SCRIPT = 'embed.js';

export const embedScript = (): Plugin => ({
  name: 'drydock-embed-script',
  apply: 'build',
  buildStart() {
    this.emitFile({ type: 'chunk', id: join(FOLDER, 'drydock-cluster.ts'), fileName: SCRIPT });
    const source = readFileSync(join(FOLDER, 'embed-api.ts'), 'utf8');
    this.emitFile({ type: 'asset', fileName: 'embed.d.ts', source });
  },
  generateBundle(_options, bundle) {
    const script = bundle[SCRIPT];
    if (script?.type !== 'chunk') this.error(`${SCRIPT} was not built`);
    if (script.imports.length > 0) this.error(`${SCRIPT} must be a single file with no imports`);
    // A classic script is built because other sites could load an ES module only if this server allowed it
    // with CORS. The wrapper function keeps the script's names private.
    script.code = `(() => {${script.code}})();\n`;
  },
});
