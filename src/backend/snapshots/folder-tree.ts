/** The files that a folder or a commit supplies to a snapshot, before their secrets are removed. */
import { existsSync, lstatSync, readFileSync, readlinkSync, realpathSync } from 'node:fs';
import native, { join } from 'node:path';
import {
  listingProblem,
  SOURCE_FILES_MAX,
  type ListedFile,
  type SourceTree,
} from '../../api/index.ts';
import { selectFiles } from '../../host/sources/snapshots.ts';
import {
  bulkiestFolder,
  chooseFiles,
  folderOfFiles,
  readSync,
  TooManyFiles,
} from '../../labs/folders/index.ts';
import type { Choice, ChoiceOptions, Folder } from '../../labs/folders/index.ts';
import { modeOnNode, withSlashes } from '../user-paths.ts';
import { askingGit, diskFolder, isOfClass, isTeacherOnly, rulesAbove } from './disk-folder.ts';
import { branchOf, committedFiles, readCommitted } from './git.ts';

export const LINK_MODE = '120000';

/** Of the lists of left-out paths, only `omitted` is published. */
export type FolderTree = SourceTree & Omit<Choice, 'files' | 'generated'>;

const mostly = (path: string) => (path === '' ? '' : `, mostly in ${path}`);

function choose(folder: Folder, options: Partial<ChoiceOptions>) {
  try {
    const choice = readSync(chooseFiles({ filesMax: SOURCE_FILES_MAX, ...options }), folder);
    const { generated, ...rest } = choice;
    return { ...rest, omitted: generated.filter((name) => name !== '.git') };
  } catch (error) {
    if (!(error instanceof TooManyFiles)) throw error;
    throw new Error(`it has more than ${SOURCE_FILES_MAX} files${mostly(error.folder)}`);
  }
}

function checked<T extends ListedFile>(files: readonly T[]): readonly T[] {
  const problem = listingProblem(files);
  if (problem === undefined) return files;
  const sizes = files.map(({ path, size }) => [path, size] as const);
  throw new Error(problem + (problem.endsWith(' MB') ? mostly(bulkiestFolder(sizes)) : ''));
}

function chooseOnDisk(path: string, options: Partial<ChoiceOptions>) {
  const top = realpathSync.native(path);
  return choose(diskFolder(top, askingGit(top)), { above: rulesAbove(top), ...options });
}

export const gitModeOf = (mode: number, paths = native): string =>
  modeOnNode('file', mode, paths) & 0o100 ? '100755' : '100644';

/** Symbolic links are stored, never followed. */
function readFromDisk(top: string, paths: readonly string[]) {
  const listed = paths.map((path) => {
    const stat = lstatSync(join(top, path));
    const mode = stat.isSymbolicLink() ? LINK_MODE : gitModeOf(stat.mode);
    return { path, mode, size: stat.size };
  });
  const read = ({ path, mode }: ListedFile) =>
    mode === LINK_MODE
      ? Buffer.from(withSlashes(readlinkSync(join(top, path))))
      : readFileSync(join(top, path));
  return checked(listed).map((file) => ({ ...file, data: read(file) }));
}

/**
 * Unlike the working tree, a commit has no untracked files, and no line endings that Windows converted. The
 * included files that it lacks come from the working tree.
 */
export function lastCommit(top: string, include: readonly string[]): FolderTree {
  const { files, omitted } = selectFiles(committedFiles(top));
  const byPath = new Map(files.map((file) => [file.path, file]));
  const folder = folderOfFiles(byPath.keys(), (path) =>
    byPath.has(path) ? readCommitted(top, [byPath.get(path)!])[0]!.data : undefined,
  );
  const choice = choose(folder, { isTracked: true, include });
  const onDisk = chooseOnDisk(top, { include, filesMax: Infinity });
  const chosen = new Set(choice.files);
  const uncommitted = readFromDisk(
    top,
    onDisk.added.filter((path) => !byPath.has(path)),
  );
  const committed = files.filter(({ path }) => chosen.has(path));
  checked([...committed, ...uncommitted]);
  return {
    ...choice,
    branch: branchOf(top),
    omitted: [...omitted, ...choice.omitted],
    added: [...choice.added, ...onDisk.added],
    unmatched: choice.unmatched.filter((path) => onDisk.unmatched.includes(path)),
    needed: onDisk.needed,
    files: [...readCommitted(top, committed), ...uncommitted],
  };
}

function refuseClass(top: string): void {
  if (isTeacherOnly(top) || isOfClass(realpathSync.native(top)))
    throw new Error(
      "it has a class's secret or its students' work. Keep the class in a folder of its own, with --state",
    );
}

export function workingTree(top: string, include: readonly string[]): FolderTree {
  refuseClass(top);
  const choice = chooseOnDisk(top, { include });
  return { ...choice, branch: 'main', files: readFromDisk(top, choice.files) };
}

/** The files that a build of the folder's `Dockerfile` gets. */
export function buildContext(top: string, include: readonly string[]): FolderTree {
  refuseClass(top);
  const choice = chooseOnDisk(top, { include, isBuildContext: true });
  // The Dockerfile's own ignore file replaces the general one, which the build must not apply afterward.
  const replaced = existsSync(join(top, 'Dockerfile.dockerignore')) ? '.dockerignore' : '';
  const files = choice.files.filter((path) => path !== replaced);
  return { ...choice, branch: 'main', files: readFromDisk(top, files) };
}
