/**
 * Size check for the JavaScript that a first visit loads before the first prompt: the page's own, and the
 * total with the workers' startup code. e2e/startup.spec.ts counts what a browser really downloads.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { pathToFileURL } from 'node:url';

const LIMIT = 350_000;
const TOTAL_LIMIT = 770_000;
/** Files that always load: the entry, and the code that renders the page with its first view. */
const FIRST = ['index.html', 'src/ui/draw.tsx'];

/** The files of a build and their gzipped sizes in bytes. */
export function firstLoad(dist) {
  const manifest = JSON.parse(readFileSync(`${dist}/.vite/manifest.json`, 'utf8'));
  const files = new Set(['boot.js']);
  const seen = new Set();
  const take = (key) => {
    if (seen.has(key)) return;
    seen.add(key);
    files.add(manifest[key].file);
    for (const next of manifest[key].imports ?? []) take(next);
  };
  for (const key of FIRST) take(key);
  const assets = readdirSync(`${dist}/assets`);
  const entry = assets.find((at) => /^cluster-.*js$/.test(at));
  const text = readFileSync(`${dist}/assets/${entry}`, 'utf8');
  // The files that the first worker always loads; deferred code, languages and servers load later.
  const workers = assets.filter(
    (at) => at === entry || (at.startsWith('startup-') && text.includes(at)),
  );
  const size = (file) => gzipSync(readFileSync(`${dist}/${file}`), { level: 9 }).length;
  const sum = (list) => list.reduce((total, at) => total + size(at), 0);
  return {
    files: [...files],
    page: sum([...files]),
    workers: sum(workers.map((at) => `assets/${at}`)),
  };
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const { files, page, workers } = firstLoad('dist');
  const bytes = (page / 1000).toFixed(1);
  console.log(`${files.length} files, ${bytes} kB gzip of ${LIMIT / 1000} kB`);
  const total = page + workers;
  console.log(`with the workers, ${(total / 1000).toFixed(1)} kB of ${TOTAL_LIMIT / 1000} kB`);
  process.exitCode = page > 0 && page <= LIMIT && total <= TOTAL_LIMIT ? 0 : 1;
}
