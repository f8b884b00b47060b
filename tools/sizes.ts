/** The download sizes of a built site, in gzipped bytes, and their budgets. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Manifest } from 'vite';
import { SITE_LABS } from '../src/labs/format/collection.ts';
import { workerEntry } from './worker-entry.ts';

export const BUDGETS = {
  /** Everything before the first prompt, including styles and fonts. */
  firstPrompt: 1_050_000,
  /** All files that the service worker caches after a first visit, except a site's own labs. */
  offline: 9_500_000,
  /** The npm package, with the simulator builds and packs of all earlier releases. */
  package: 55_000_000,
};

/** Files that always load: the entry, and the code that renders the page with its first view. */
const FIRST = ['index.html', 'src/ui/app/draw.tsx'];

export function downloadSizes(dist: string) {
  const read = (file: string) => readFileSync(join(dist, file));
  const sum = (files: readonly string[]) =>
    files.reduce((total, file) => total + gzipSync(read(file)).length, 0);

  const manifest = JSON.parse(read('.vite/manifest.json').toString()) as Manifest;
  const first = new Set(FIRST);
  for (const key of first) for (const next of manifest[key]!.imports ?? []) first.add(next);
  const page = sum(['boot.js', ...[...first].map((key) => manifest[key]!.file)]);

  // Deferred code, languages and servers load later.
  const assets = readdirSync(join(dist, 'assets'));
  const entry = workerEntry(assets);
  const script = read(`assets/${entry}`);
  const startup = assets.filter((name) => name.startsWith('startup-') && script.includes(name));
  const workers = sum([entry, ...startup].map((name) => `assets/${name}`));

  const [, cached = ''] = /"files":(\[.*?\])/.exec(read('sw.js').toString()) ?? [];
  const ours = (JSON.parse(cached) as string[]).filter((file) => !file.startsWith(`${SITE_LABS}/`));
  const offline = sum(['index.html', 'sw.js', ...ours]);
  const styles = read('index.html')
    .toString()
    .match(/(?<=href="\.\/)[^"]+\.(css|woff2|svg)(?=")/g);
  const firstPrompt = page + workers + sum(['index.html', ...new Set(styles)]);
  return { page, scripts: page + workers, firstPrompt, offline };
}
