/**
 * `vite build -c tools/build/single.ts`: builds the whole page as one HTML file that also opens without
 * a server. Browsers do not let a local file load modules or start module workers, so everything is inlined,
 * and workers are classic scripts loaded from memory.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import react from '@vitejs/plugin-react';
import { build, defineConfig, type Plugin, type Rolldown } from 'vite';
import { LANGUAGES } from '../../src/i18n/languages.ts';
import { BROWSER_TARGET } from './browsers.ts';
import { catalogs } from './catalogs.ts';
import { staticScript } from './classic-scripts.ts';
import { buildConstants } from './constants.ts';
import { heldManual } from './manual.ts';
import { NOTICES, notices } from './notices.ts';
import { packNotices } from './pack-notices.ts';
import { untranslatedCode } from './untranslated-code.ts';
import { noSymbolFonts } from './no-symbol-fonts.ts';
import { heldPacks } from '../packs/paths.ts';

const ROOT = join(import.meta.dirname, '../..');
const define = buildConstants();
const { write: writeNotices, collect: collectNotices } = notices(() => packNotices(heldPacks()));
const WORKER = /new URL\('([^']*\/)?(\w+)\.ts', import\.meta\.url\)/g;
const PACKED = 'virtual:packed-worker/';

const deflated = (script: string) => deflateRawSync(script, { level: 9 }).toString('base64');

/**
 * The scripts of the page's workers. They stay uncompressed until `drydock site --single` writes the file, because
 * the npm package can then store them as a difference from the site's scripts.
 */
const plainWorkers: string[] = [];
const placeholder = (script: string) => `PLAIN_WORKER_${plainWorkers.push(script) - 1}`;
const withPlainWorkers = (code: string) =>
  code.replace(
    /PLAIN_WORKER_(\d+)/g,
    (_all, i: string) => `<plain-worker>${plainWorkers[Number(i)]}</plain-worker>`,
  );

/** Redirects worker URLs to compressed scripts embedded in the file. */
const holdWorkers = (embed = deflated): Plugin => ({
  name: 'drydock-hold-workers',
  enforce: 'pre',
  resolveId: (id) => (id.startsWith(PACKED) ? `\0${id}` : undefined),
  async load(id) {
    if (!id.startsWith(`\0${PACKED}`)) return undefined;
    const script = await buildWorker(id.slice(PACKED.length + 1));
    const packed = embed(script);
    return `import { inflateSync } from 'fflate';
      const packed = Uint8Array.from(atob('${packed}'), (letter) => letter.charCodeAt(0));
      const script = new Blob([inflateSync(packed)], { type: 'text/javascript' });
      export default URL.createObjectURL(script);`;
  },
  transform: {
    filter: { id: /\/(src|workers)\/.*\.tsx?$/, code: /new Worker\(/ },
    handler(code, id) {
      const imports: string[] = [];
      const held = code.replace(WORKER, (_all, folder: string = '', name: string) => {
        const packed = JSON.stringify(PACKED + join(dirname(id), folder, name));
        imports.push(`import ${name}Script from ${packed};`);
        return `${name}Script`;
      });
      const own = held.replaceAll('import.meta.url', 'ownScript()');
      const classic = own.replaceAll("{ type: 'module' }", '{}');
      return { code: `${imports.join('')}${classic}`, map: null };
    },
  },
});

/** Disables preloading: lazy chunks are inlined, so there is nothing to download. */
const loadAtOnce: Plugin = {
  name: 'drydock-load-at-once',
  enforce: 'pre',
  load: {
    filter: { id: /vite\/preload-helper\.js$/ },
    handler: () => `
      export const __vitePreload = (load) => load();
      export const __vitePreloadThunk = (load) => load().then((next) => next());`,
  },
};

/**
 * Embeds the most commonly used npm packages in the single-file page. Other builds serve them as separate
 * files.
 */
const holdPacks: Plugin = {
  name: 'drydock-hold-packs',
  enforce: 'pre',
  load: {
    filter: { id: /\/host\/packs\/pack-location\.ts$/ },
    handler: () => 'export const isWithinPage = true;',
  },
};

/**
 * Bundles a worker script for inlining. An inlined worker can't access the page's memory, so a worker that
 * starts other workers passes them its own source code.
 */
async function buildWorker(path: string): Promise<string> {
  const result = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    define,
    publicDir: false,
    plugins: [holdWorkers(), holdPacks, loadAtOnce, collectNotices()],
    build: {
      write: false,
      target: BROWSER_TARGET,
      chunkSizeWarningLimit: 10_000,
      rolldownOptions: {
        checks: { pluginTimings: false },
        input: `${path}.ts`,
        output: { format: 'iife', codeSplitting: false },
      },
    },
  });
  const [{ output }] = [result].flat() as [Rolldown.RolldownOutput];
  return `(function main() {
    let own;
    const ownScript = () => (own ??= URL.createObjectURL(new Blob(['(' + main + ')()'])));
    ${output[0].code}
  })()`;
}

/**
 * Empties the list of older simulator builds. They are served next to a hosted page, but the single-file page
 * contains only the current build.
 */
const leaveOlderBuilds: Plugin = {
  name: 'drydock-leave-older-builds',
  enforce: 'pre',
  load: { filter: { id: /\/releases\/builds\.json$/ }, handler: () => '{}' },
};

/**
 * Makes the single-file build run every cluster in a dedicated worker. Running one on the main thread would
 * bundle the simulator twice, and a page opened from a local file cannot use a shared worker.
 */
const stayInWorkers: Plugin = {
  name: 'drydock-stay-in-workers',
  enforce: 'pre',
  load: {
    filter: { id: /\/host\/connections\/(inline|shared)-connection\.ts$/ },
    handler: () => `import { connectWorker } from './worker-connection';
      const connect =
        connectWorker(() => new Worker(new URL('../../../workers/cluster.ts', import.meta.url)));
      export { connect as connectInline, connect as connectShared };`,
  },
};

const icon = readFileSync(join(ROOT, 'public/icon.svg')).toString('base64');
const ICON = `data:image/svg+xml;base64,${icon}`;

/** Escapes sequences that would end a script element, or hide its end, when the HTML is parsed. */
const harmless = (code: string) => code.replace(/<(?=\/script|!--)/gi, '\\x3C');

const publicText = (file: string) => readFileSync(join(ROOT, 'public', file), 'utf8');

const putTogether: Plugin = {
  name: 'drydock-put-together',
  enforce: 'post',
  transformIndexHtml: {
    order: 'pre',
    handler: (html) =>
      html
        .replace('<script src="/boot.js">', () => `<script>${publicText('boot.js')}`)
        .replace(/<link [^>]*"\/boot\.css" \/>/, () => `<style>${publicText('boot.css')}</style>`),
  },
  transform: {
    filter: { id: /\.tsx$/, code: './icon.svg' },
    handler: (code) => ({ code: code.replaceAll('./icon.svg', ICON), map: null }),
  },
  generateBundle: {
    order: 'post',
    async handler(_options, bundle) {
      let script = '';
      let style = '';
      for (const [file, built] of Object.entries(bundle)) {
        if (built.type === 'chunk') script += built.code;
        else if (file.endsWith('.css')) style += String(built.source);
        else continue;
        delete bundle[file];
      }
      const page = bundle['index.html'];
      const texts = bundle[NOTICES];
      if (page?.type !== 'asset' || texts?.type !== 'asset')
        this.error('the bundle has no files to inline');
      if (/String\.raw`[^`]*<(\/script|!--)/i.test(script))
        this.error('inlined text would close its script element');
      const held = `<script type="text/plain" id="notices">${harmless(String(texts.source))}</script>`;
      // Only the names: `drydock site --single` adds the contents (bin/single-page.ts).
      const lent = `<script type="application/json" id="packs">${JSON.stringify(heldPacks())}</script>`;
      const translator = `<script>${harmless(await staticScript())}</script>`;
      const main = `<script type="module">${withPlainWorkers(harmless(script))}</script>`;
      page.source = String(page.source)
        .replace(/\s*<script type="module"[^>]*><\/script>/, '')
        .replace(/\s*<link rel="(stylesheet|manifest|apple-touch-icon|modulepreload)"[^>]*>/g, '')
        .replace('./icon.svg', ICON)
        .replace('</head>', () => `<style>${style}</style></head>`)
        .replace('</body>', () => `${held}${lent}${translator}${main}</body>`);
      delete bundle[NOTICES];
    },
  },
};

export default defineConfig({
  root: ROOT,
  base: './',
  publicDir: false,
  plugins: [
    leaveOlderBuilds,
    stayInWorkers,
    holdWorkers(placeholder),
    holdPacks,
    loadAtOnce,
    untranslatedCode,
    noSymbolFonts,
    react(),
    catalogs(Object.keys(LANGUAGES)),
    heldManual(collectNotices),
    writeNotices(),
    putTogether,
  ],
  define,
  build: {
    target: BROWSER_TARGET,
    outDir: 'programs/single',
    assetsInlineLimit: Number.MAX_SAFE_INTEGER,
    cssCodeSplit: false,
    modulePreload: false,
    chunkSizeWarningLimit: 10_000,
    rolldownOptions: {
      checks: { pluginTimings: false, moduleLevelDirective: false },
      output: { codeSplitting: false },
    },
  },
});
