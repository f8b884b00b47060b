/** The files that a folder or a commit supplies to a snapshot, before their secrets are removed. */
import {
  existsSync,
  lstatSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { listingProblem, SOURCE_FILES_MAX, type ListedFile, type SourceTree } from '../../api';
import { selectFiles } from '../../host/sources/snapshots';
import { decodeTextFile } from '../../labs/files';
import {
  bulkiestFolder,
  chooseFiles,
  folderOfFiles,
  readSync,
  TooManyFiles,
} from '../../labs/folders';
import type { ChoiceOptions, Folder } from '../../labs/folders';
import { branchOf, committedFiles, isCheckout, readCommitted } from './git';

export const LINK_MODE = '120000';

export interface FolderTree extends SourceTree {
  /** The paths that git ignores. Unlike `omitted`, they aren't published. */
  readonly ignored: readonly string[];
}

const mostly = (path: string) => (path === '' ? '' : `, mostly in ${path}`);

function choose(folder: Folder, options: Omit<ChoiceOptions, 'filesMax'>) {
  try {
    const choice = readSync(chooseFiles({ ...options, filesMax: SOURCE_FILES_MAX }), folder);
    return { ...choice, generated: choice.generated.filter((name) => name !== '.git') };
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

/** Unlike the working tree, a commit has no untracked files, and no line endings that Windows converted. */
export function lastCommit(top: string): FolderTree {
  const { files, omitted } = selectFiles(committedFiles(top));
  const folder = folderOfFiles(
    files.map(({ path }) => path),
    () => undefined,
  );
  const choice = choose(folder, { isTracked: true });
  const chosen = new Set(choice.files);
  return {
    branch: branchOf(top),
    omitted: [...omitted, ...choice.generated],
    ignored: [],
    files: readCommitted(top, checked(files.filter(({ path }) => chosen.has(path)))),
  };
}

/** The ignore files above a folder, up to the top of its checkout if it has one. */
function rulesAbove(folder: string): NonNullable<ChoiceOptions['above']> {
  const parents: string[] = [];
  for (let at = folder; !isCheckout(at) && dirname(at) !== at;) parents.unshift((at = dirname(at)));
  const fromTop = (path: string) => relative(parents[0] ?? folder, path).replaceAll(sep, '/');
  const rules = parents.flatMap((parent) =>
    [join(parent, '.git/info/exclude'), join(parent, '.gitignore')]
      .filter((file) => existsSync(file))
      .map((file) => [fromTop(parent), decodeTextFile(readFileSync(file))] as const),
  );
  return { path: fromTop(folder), rules };
}

/** Symbolic links are stored, never followed. `include` are files to take even if git ignores them. */
export function workingTree(top: string, include: readonly string[] = []): FolderTree {
  const at = (path: string) => join(top, path);
  const folder: Folder = {
    list: (path) =>
      readdirSync(at(path), { withFileTypes: true })
        .filter((entry) => entry.isFile() || entry.isDirectory() || entry.isSymbolicLink())
        .map((entry) => ({ name: entry.name, isFolder: entry.isDirectory() }))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    read: (path) =>
      existsSync(at(path)) && statSync(at(path)).isFile() ? readFileSync(at(path)) : undefined,
  };
  const { files, generated, ignored } = choose(folder, {
    above: rulesAbove(realpathSync(top)),
    include,
  });
  const listed = files.map((path) => {
    const stat = lstatSync(at(path));
    const mode = stat.isSymbolicLink() ? LINK_MODE : stat.mode & 0o100 ? '100755' : '100644';
    return { path, mode, size: stat.size };
  });
  const read = ({ path, mode }: ListedFile) =>
    mode === LINK_MODE ? readlinkSync(at(path), 'buffer') : readFileSync(at(path));
  return {
    branch: 'main',
    omitted: generated,
    ignored,
    files: checked(listed).map((file) => ({ ...file, data: read(file) })),
  };
}
