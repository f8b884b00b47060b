/**
 * The download sizes of a built site, in gzipped bytes, and their budgets. e2e/workspace/startup.spec.ts counts what a
 * browser really downloads, and e2e/install/installed.spec.ts measures the package.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Manifest } from 'vite';

export const BUDGETS = {
  /** The page's own JavaScript before the first prompt. */
  page: 356_000,
  /** The same, with the workers' startup code. */
  scripts: 775_000,
  /** Everything before the first prompt, including styles and fonts. */
  firstPrompt: 900_000,
  /** Everything that the first lab loads in English for its first screen, including the deferred code. */
  firstLab: 2_252_000,
  /** The same, after the page has preloaded its other views. */
  preloaded: 2_773_000,
  /** Everything that each page without a cluster loads in English, by its URL option. */
  pages: { demos: 568_000, teach: 708_000, stack: 718_000 },
  /** All files that the service worker caches after a first visit. */
  offline: 6_000_000,
  /** The npm package, with the simulator builds and packs of all earlier releases. */
  package: 80_000_000,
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
  const entry = assets.find((name) => /^cluster-.*js$/.test(name))!;
  const script = read(`assets/${entry}`);
  const startup = assets.filter((name) => name.startsWith('startup-') && script.includes(name));
  const workers = sum([entry, ...startup].map((name) => `assets/${name}`));

  const [, cached = ''] = /"files":(\[.*?\])/.exec(read('sw.js').toString()) ?? [];
  const offline = sum(['index.html', 'sw.js', ...(JSON.parse(cached) as string[])]);
  return { page, scripts: page + workers, offline };
}
