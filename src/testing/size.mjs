/**
 * Size check for the JavaScript that a first visit loads before the first prompt: the limit is 350 kB
 * gzipped. The workers' scripts are reported separately.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { pathToFileURL } from 'node:url';

const LIMIT = 350_000;
/** Files that always load: the entry, the code that renders the page, and the first view. */
const FIRST = ['index.html', 'src/ui/draw.tsx', 'src/ui/views/overview/Overview.tsx'];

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
  // The files that the first worker always loads; languages and servers load on demand.
  const workers = assets.filter(
    (at) => at === entry || (at.startsWith('node-') && text.includes(at)),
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
  const { files, page } = firstLoad('dist');
  const bytes = (page / 1000).toFixed(1);
  console.log(`${files.length} files, ${bytes} kB gzip of ${LIMIT / 1000} kB`);
  process.exitCode = page > 0 && page <= LIMIT ? 0 : 1;
}
