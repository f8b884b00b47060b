/**
 * The name of a simulator build: a digest of all its sources. Nobody has to remember to assign one, identical
 * builds have identical names, and any commit's name can be computed without building it.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { LAYERS, SIMULATOR_GROUPS } from '../layers.ts';

/** Folders of `src` that are not part of the simulator build. */
const OTHERS = LAYERS.flat().filter((group) => !SIMULATOR_GROUPS.includes(group));
/** The worker scripts that are part of the simulator build; the other workers only support the page. */
const WORKERS = ['cluster.ts', 'hash.ts'];
const NAME_LENGTH = 12;
/** Files outside the simulator's source folders that also affect what the build contains. */
const BUILD_INPUTS = [
  'package-lock.json',
  'tools/generate/guest-texts.ts',
  'src/labs/demos/read-demo.ts',
];
/** Generated files, which don't count toward a build's name. */
const GENERATED = /^src\/(guests\/.*\/texts|sim\/loop\/demos\/compiled)\.json$/;

/** Whether a file, given by its path from the project root, is part of the simulator build. */
export function isPart(path: string): boolean {
  if (BUILD_INPUTS.includes(path)) return true;
  // Skip dot files, such as the Finder's .DS_Store.
  if (path.includes('/.')) return false;
  if (/\.test\.tsx?$|\/testdata\/|^src\/(host\/(node|inline)|sim\/experiments)\//.test(path))
    return false;
  const [top, folder, file] = path.split('/');
  if (top === 'workers') return WORKERS.includes(folder!);
  return top === 'src' && file !== undefined && !OTHERS.includes(folder!);
}

/**
 * Computes the name that identifies the simulator build for the working tree, including uncommitted changes.
 */
export function nameOfFiles(root: string): string {
  const parts = ['workers', 'src']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => join(entry.parentPath, entry.name).slice(root.length + 1)),
    )
    .map((path) => path.replaceAll('\\', '/'))
    .concat(BUILD_INPUTS.filter((path) => !path.startsWith('src/')))
    .filter((path) => isPart(path) && !GENERATED.test(path));
  return digest(parts.map((path) => [path, blobHash(readFileSync(join(root, path)))]));
}

/** Computes the name of the simulator build at a git commit. */
export function nameOfCommit(root: string, commit: string): string {
  const args = ['ls-tree', '-r', '-z', commit, 'workers', 'src', ...BUILD_INPUTS];
  const listing = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 });
  return digest(
    listing
      .split('\0')
      .map((line) => /^\d+ blob (\w+)\t(.*)$/s.exec(line))
      .flatMap((found): [string, string][] => (found ? [[found[2]!, found[1]!]] : []))
      .filter(([path]) => isPart(path)),
  );
}

/** The Git blob hash of a file's contents. */
function blobHash(bytes: Uint8Array): string {
  return createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex');
}

function digest(parts: readonly (readonly [string, string])[]): string {
  const lines = parts.map(([path, hash]) => `${path} ${hash}\n`).sort();
  return createHash('sha256').update(lines.join('')).digest('hex').slice(0, NAME_LENGTH);
}
