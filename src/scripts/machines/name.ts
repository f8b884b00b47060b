/**
 * The name of a cluster's machines: a digest of all sources that they are built of. So nobody has to remember
 * to give one, equal machines have equal names, and any commit's name can be told without building it.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { LAYERS, SIMULATOR_GROUPS } from '../layers.ts';

/** Folders of `src` that don't get into the simulator build. The last three are those of earlier commits. */
const OTHERS = [
  ...LAYERS.flat().filter((group) => !SIMULATOR_GROUPS.includes(group)),
  ...['experiments', 'headless', 'tidy'],
];
/** Those of the cluster; others serve the page. */
const WORKERS = ['cluster.ts', 'hash.ts'];
const LETTERS = 12;
/** Files outside those folders that still decide what the build contains. */
const BUILD_INPUTS = ['package-lock.json', 'src/scripts/generate/guest-texts.ts'];
/** Made of other parts. Early commits contain them, and their names count them. */
const GENERATED = /^src\/guests\/.*\/texts\.json$/;

/** Whether a file, named from the project's root on, is a part of the machines. */
export function isPart(path: string): boolean {
  if (BUILD_INPUTS.includes(path)) return true;
  // Such as the Finder's .DS_Store.
  if (path.includes('/.')) return false;
  if (/\.test\.tsx?$|\/testdata\/|^src\/(host\/(node|inline)|sim\/experiments)\//.test(path))
    return false;
  const [top, folder, file] = path.split('/');
  if (top === 'workers') return WORKERS.includes(folder!);
  return top === 'src' && file !== undefined && !OTHERS.includes(folder!);
}

/** Of the files as they lie there, committed or not. */
export function nameOfFiles(root: string): string {
  const parts = ['workers', 'src']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => join(entry.parentPath, entry.name).slice(root.length + 1)),
    )
    .map((path) => path.replaceAll('\\', '/'))
    .concat('package-lock.json')
    .filter((path) => isPart(path) && !GENERATED.test(path));
  return digest(parts.map((path) => [path, blobHash(readFileSync(join(root, path)))]));
}

/** Of a commit. */
export function nameOfCommit(root: string, commit: string): string {
  const args = ['ls-tree', '-r', '-z', commit, 'workers', 'src', 'package-lock.json'];
  const listing = execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 });
  return digest(
    listing
      .split('\0')
      .map((line) => /^\d+ blob (\w+)\t(.*)$/s.exec(line))
      .flatMap((found): [string, string][] => (found ? [[found[2]!, found[1]!]] : []))
      .filter(([path]) => isPart(path)),
  );
}

/** As git names a file's contents. */
function blobHash(bytes: Uint8Array): string {
  return createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex');
}

function digest(parts: readonly (readonly [string, string])[]): string {
  const lines = parts.map(([path, hash]) => `${path} ${hash}\n`).sort();
  return createHash('sha256').update(lines.join('')).digest('hex').slice(0, LETTERS);
}
