/**
 * Builds the service worker, `sw.js`, which caches the page in the browser, and gives it the list of files to
 * cache.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { COURSE_INDEX } from '../../src/labs/format/course.ts';
import { pythonPackFile } from '../packs/paths.ts';

const SCRIPT = 'sw.js';
/**
 * Files that the service worker caches only on first request: packages and pictures.
 */
const ON_DEMAND = /^(\.vite|packs|snapshots|manual\/pictures|article\/stills)\//;
/** The same goes for the fonts of scripts that only users' own text has. */
const RARE_FONT = /-(cyrillic|greek|vietnamese)-.*\.woff2$/;
/** Files that it caches once their language is shown (catalogs.ts). */
const isTranslation = (file: string) => file.startsWith('assets/lang.');
const isPrecached = (file: string) =>
  (!ON_DEMAND.test(file) && !RARE_FONT.test(file) && file !== COURSE_INDEX) ||
  file === pythonPackFile();

export function offlinePlan(): Plugin {
  let publicDir = '';
  return {
    name: 'drydock-offline-plan',
    apply: 'build',
    configResolved(config) {
      ({ publicDir } = config);
    },
    buildStart() {
      this.emitFile({ type: 'chunk', id: 'workers/offline.ts', fileName: SCRIPT });
    },
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const script = bundle[SCRIPT];
        const page = bundle['index.html'];
        if (script?.type !== 'chunk' || page?.type !== 'asset')
          this.error('the bundle has no files to cache for offline use');
        if (script.imports.length > 0)
          this.error(`${SCRIPT} must be a single file with no imports`);
        const contents = new Map<string, string | Uint8Array>();
        for (const [file, built] of Object.entries(bundle)) {
          contents.set(file, built.type === 'chunk' ? built.code : built.source);
        }
        const beside = existsSync(publicDir)
          ? readdirSync(publicDir, { recursive: true, withFileTypes: true })
          : [];
        for (const file of beside) {
          const path = join(file.parentPath, file.name);
          const name = normalizePath(relative(publicDir, path));
          // Skip dot files such as .DS_Store: web servers don't serve them, and one missing file makes the
          // service worker's installation fail.
          const isPublished = file.isFile() && !file.name.startsWith('.');
          if (isPublished && isPrecached(name)) contents.set(name, readFileSync(path));
        }
        const files = [...contents.keys()].filter(
          (file) => file !== SCRIPT && file !== 'index.html' && isPrecached(file),
        );
        // The cache version is a hash of the script and the precached files, so different builds never share a
        // cache. A service worker that fails to install can then delete its cache without breaking the installed
        // version.
        const hash = createHash('sha256').update(script.code);
        for (const file of ['index.html', ...files.toSorted()]) {
          hash.update(file).update(contents.get(file)!);
        }
        const entry = /src="\.\/(assets\/index-[^"]+)"/.exec(String(page.source))?.[1];
        if (entry === undefined) this.error('the entry page references no script');
        const plan = {
          version: hash.digest('hex').slice(0, 12),
          entry,
          files: files.filter((file) => !isTranslation(file)).map(encodeURI),
          late: [pythonPackFile()].filter((file) => !contents.has(file)),
          translations: files.filter(isTranslation),
        };
        script.code = script.code.replace('OFFLINE_PLAN', () => JSON.stringify(plan));
      },
    },
  };
}
