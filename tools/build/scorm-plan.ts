/** Builds the two scripts of a SCORM package, and lists the site's files that a package is made from. */
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import releasedLabs from '../../releases/labs.json' with { type: 'json' };
import { PSEUDO } from '../../src/i18n/languages.ts';
import { labAt } from '../../src/labs/built-in/lab-id.ts';
import { PLAN_FILE, type PackagePlan } from '../../src/ui/class/scorm/plan.ts';
import { STATIC_SCRIPT } from '../../src/ui/kit/translation/static-texts.ts';
import { pythonPackFile } from '../packs/paths.ts';
import { NOTICES } from './notices.ts';

type Chunk = Rolldown.OutputChunk;

const SCRIPTS = ['launch-page', 'framed-page'];
const PART = /\/src\/guests\/parts\/(\w+)\.ts$/;
const LAB = /\/src\/labs\/content\//;
const TRANSLATION = /\/src\/labs\/content\/.+\.po\b/;
const PSEUDO_FILES = `assets/lang.${PSEUDO}.`;
/** Upload limits are small, so system fonts draw the letters that no shipped language has. */
const OTHER_FONT = /-(latin-ext|cyrillic|greek|vietnamese)-.*\.woff2$/;
/** Modules that a SCORM package doesn't need: the teacher, gallery, embed, puzzle and opening pages. */
const UNUSED =
  /\/src\/ui\/(class\/(teacher|course)|embed(\/figure)?|app\/(try|welcome|puzzles|gallery))\/draw(-puzzle)?\.tsx$/;

const chunksOf = (bundle: Rolldown.OutputBundle) =>
  Object.values(bundle).filter((each) => each.type === 'chunk');
const sourceOf = (chunk: Chunk) => normalizePath(chunk.facadeModuleId ?? '');

/** The files that `roots` can load, except for lazily loaded guest programs (guests/parts), labs and `UNUSED`. */
function filesFrom(roots: readonly string[], chunks: ReadonlyMap<string, Chunk>): Set<string> {
  const files = new Set(roots);
  const isOptional = (file: string) => {
    const chunk = chunks.get(file)!;
    // Identify a chunk by its entry (facade) module. A chunk that also exports code to other chunks has none, so
    // use all of its modules.
    const sources = chunk.facadeModuleId ? [chunk.facadeModuleId] : chunk.moduleIds;
    return [PART, LAB, UNUSED].some((pattern) =>
      sources.some((id) => pattern.test(normalizePath(id))),
    );
  };
  for (const file of files) {
    const { imports = [], dynamicImports = [], viteMetadata } = chunks.get(file) ?? {};
    const { importedCss = [], importedAssets = [] } = viteMetadata ?? {};
    const lazy = dynamicImports.filter((next) => chunks.has(next) && !isOptional(next));
    for (const next of [...imports, ...lazy, ...importedCss, ...importedAssets]) files.add(next);
  }
  return files;
}

function planOf(html: string, pageChunks: readonly Chunk[], workerChunks: readonly Chunk[]) {
  const chunks = new Map([...pageChunks, ...workerChunks].map((each) => [each.fileName, each]));
  const [launcher, framed] = SCRIPTS.map(
    (name) => pageChunks.find((chunk) => sourceOf(chunk).endsWith(`/scorm/${name}.ts`))!.fileName,
  );
  // In a SCORM package, the page runs in a frame. Insert the package's script for that frame before the
  // page's own script, so that it runs first.
  const page = html.replace(
    '<script type="module"',
    (tag) => `${tag} src="./${framed}"></script>\n    ${tag}`,
  );
  const linked = [...page.matchAll(/ (?:src|href)="\.\/([^"]+)"/g)].map(([, file]) => file!);
  const workers = workerChunks.filter(({ isEntry }) => isEntry).map(({ fileName }) => fileName);
  const files = filesFrom([...linked, ...workers, launcher!, NOTICES, STATIC_SCRIPT], chunks);
  const parts = workerChunks.flatMap((chunk) => {
    const [, part] = PART.exec(sourceOf(chunk)) ?? [];
    const own = () => [...filesFrom([chunk.fileName], chunks)].filter((file) => !files.has(file));
    const packs = part === 'python' ? [pythonPackFile()] : [];
    return part === undefined ? [] : [[part, [...own(), ...packs]] as const];
  });
  return {
    page,
    launcher: launcher!,
    files: [...files].filter((file) => !file.startsWith(PSEUDO_FILES) && !OTHER_FONT.test(file)),
    parts: Object.fromEntries(parts),
    labs: pageChunks
      .filter((chunk) => LAB.test(sourceOf(chunk)) && !TRANSLATION.test(sourceOf(chunk)))
      .map(({ fileName }) => fileName)
      .concat(releasedLabs.map(({ path }) => path)),
    translations: pageChunks.flatMap((chunk) => {
      const source = sourceOf(chunk);
      return TRANSLATION.test(source) ? [[labAt(source)!.id, chunk.fileName] as const] : [];
    }),
  } satisfies PackagePlan;
}

/**
 * Returns two Vite plugins. `collect` records the chunks of the workers' builds, which the page's build can't
 * see. `write` runs in the page's build and writes the file list.
 */
export function scormPlan(): { readonly write: () => Plugin; readonly collect: () => Plugin } {
  const workerChunks: Chunk[] = [];
  return {
    collect: () => ({
      name: 'drydock-collect-worker-chunks',
      apply: 'build',
      generateBundle(_options, bundle) {
        // Copy the fields now, because a chunk can't be read after its build has ended.
        for (const {
          fileName,
          isEntry,
          facadeModuleId,
          moduleIds,
          imports,
          dynamicImports,
        } of chunksOf(bundle))
          workerChunks.push({
            fileName,
            isEntry,
            facadeModuleId,
            moduleIds,
            imports,
            dynamicImports,
          } as Chunk);
      },
    }),
    write: () => ({
      name: 'drydock-scorm-plan',
      apply: 'build',
      buildStart() {
        for (const name of SCRIPTS)
          this.emitFile({ type: 'chunk', id: `src/ui/class/scorm/${name}.ts`, name });
      },
      generateBundle: {
        order: 'post',
        handler(_options, bundle) {
          const page = bundle['index.html'];
          if (page?.type !== 'asset') this.error('the bundle has no page for SCORM packages');
          const plan = planOf(String(page.source), chunksOf(bundle), workerChunks);
          this.emitFile({ type: 'asset', fileName: PLAN_FILE, source: JSON.stringify(plan) });
        },
      },
    }),
  };
}
