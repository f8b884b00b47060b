/**
 * Merges the page's startup code into a few files. Left alone, the bundler makes a file for each set of modules
 * that lazy views share. That is over a hundred requests, which take time even with a warm cache.
 */
import { resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

/** Modules that load on every visit but are kept out of the first script, which has to start the cluster. */
export const SOON = ['src/ui/app/draw.tsx'];
const GUIDE = ['src/ui/guide/LabGuide.tsx', 'src/labs/texts.ts'];
const HOST = ['src/ui/views/host/HostScene.tsx'];
const EFFECTS = [
  'src/ui/views/overview/MotionLayer.tsx',
  'src/ui/guide/adviser/Adviser.tsx',
  'src/ui/workspace/story/StoryRow.tsx',
];

/**
 * The chunks, in the order in which the page needs them. Each module goes into the first chunk whose root modules
 * import it.
 */
const CHUNKS = {
  'first-session': ['src/main.tsx'],
  'first-page': SOON,
  'first-guide': GUIDE,
  'first-host': HOST,
  'first-effects': EFFECTS,
};

/** Pages that share a few modules with the main page, and must not get its styles. */
const OTHER_PAGES = ['src/ui/embed/talk/main.ts', 'src/ui/class/scorm/launch-page.ts'];

const INDEX = /\/src\/.*\/index\.ts$/;
const IMPORTED = /(?<=^import \{)[^}]*|\w+(?= as )/gm;
const EXPORTED = /(?<=^export \{)[^}]*/gm;

/**
 * The modules that these roots import, directly or not. An `index.ts` leads only to the modules whose names are
 * imported, or the lab guide's code would load with the first prompt.
 */
function usedBy(
  roots: readonly string[],
  infoOf: (id: string) => Rolldown.ModuleInfo | null,
): string[] {
  const ids = new Set(roots);
  const names = new Set<string>();
  const offered = new Set<string>();
  let read = 0;
  for (const id of ids) {
    const { code, importedIds } = infoOf(id) ?? { code: '', importedIds: [] };
    const isIndex = INDEX.test(id);
    const lists = [code?.match(IMPORTED), isIndex ? [] : code?.match(EXPORTED)];
    for (const name of lists.join().match(/\w+/g) ?? []) names.add(name);
    for (const next of importedIds)
      (isIndex && /(?<!\/index)\.tsx?$/.test(next) ? offered : ids).add(next);
    if (++read < ids.size) continue;
    for (const next of offered)
      if (infoOf(next)?.exports.some((name) => names.has(name))) ids.add(next);
  }
  return [...ids].slice(roots.length);
}

export function firstChunks(): Plugin {
  const chunkOf = new Map<string, string>();
  return {
    name: 'drydock-first-chunks',
    apply: 'build',
    // Wrap only the modules that need it for `strictExecutionOrder`, so that standalone scripts stay one file.
    config: () => ({ build: { rolldownOptions: { experimental: { onDemandWrapping: true } } } }),
    buildStart() {
      // Make these modules entry points, so that the bundler tags the modules that they use as `$initial`.
      for (const id of [...SOON, ...GUIDE, ...HOST, ...EFFECTS])
        this.emitFile({ type: 'chunk', id, preserveSignature: 'allow-extension' });
    },
    buildEnd() {
      const { root } = this.environment.config;
      const importedBy = (roots: readonly string[]) =>
        usedBy(
          roots.map((file) => normalizePath(resolve(root, file))),
          (id) => this.getModuleInfo(id),
        );
      const shared = new Set(importedBy(OTHER_PAGES));
      for (const [name, roots] of Object.entries(CHUNKS))
        for (const id of importedBy(roots))
          if (!chunkOf.has(id)) chunkOf.set(id, shared.has(id) ? `${name}-shared` : name);
    },
    outputOptions: (options) => ({
      ...options,
      // Run a module only when it's imported, even if it shares a bundle file with modules that load earlier.
      strictExecutionOrder: true,
      codeSplitting: {
        includeDependenciesRecursively: false,
        groups: [
          { name: (id) => chunkOf.get(id), tags: ['$initial'] },
          { name: 'icons', test: /lucide-react/, minShareCount: 2 },
        ],
      },
    }),
  };
}
