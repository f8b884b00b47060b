/** The files of a dropped folder, and the limits on their number and size. */
import { t } from '../../i18n/index.ts';
import { inBatches } from './in-slices.ts';
import type { Choice, ChoiceOptions } from '../../labs/folders/index.ts';

const FILES_MAX = 2000;
export const BYTES_MAX = 32 << 20;
/** The longest listing of one folder. Some of its entries may be left out, and many if git ignores them. */
const LISTED_MAX = { tracked: FILES_MAX + 10, any: 10 * FILES_MAX };

export interface Found {
  readonly path: string;
  readonly file: File;
}

export interface Gathered extends Omit<Choice, 'files'> {
  readonly files: readonly Found[];
}

export const bytesOf = async (blob: Blob): Promise<Uint8Array> =>
  new Uint8Array(await blob.arrayBuffer());

const smallBytesOf = async (file: File | undefined) =>
  file && file.size <= BYTES_MAX ? bytesOf(file) : undefined;

const fileOf = (entry: FileSystemEntry) =>
  new Promise<File>((done, failed) => (entry as FileSystemFileEntry).file(done, failed));

const tooMany = (folder: string) =>
  new Error(
    folder === ''
      ? t`it has more than ${FILES_MAX} files`
      : t`it has more than ${FILES_MAX} files, mostly in ${folder}`,
  );

/** Throws if the files are more than a node should get. Counting needs only the listings, so it comes first. */
async function gather(
  top: readonly FileSystemEntry[],
  options: Omit<ChoiceOptions, 'filesMax'>,
): Promise<Gathered> {
  const { bulkiestFolder, chooseFiles, readAsync, TooManyFiles } =
    await import('../../labs/folders/index.ts');
  const known = new Map<string, FileSystemEntry>();
  const list = async (path: string) => {
    const max = options.isTracked ? LISTED_MAX.tracked : LISTED_MAX.any;
    const entries = path === '' ? top : await childrenOf(known.get(path)!, max);
    if (entries.length > max) throw tooMany(path);
    for (const entry of entries)
      known.set(path === '' ? entry.name : `${path}/${entry.name}`, entry);
    return entries.map(({ name, isDirectory }) => ({ name, isFolder: isDirectory }));
  };
  const read = async (path: string) => {
    // Only a file in `.git` is read without a listing of its folder.
    const [, git, inside] = /^((?:.*\/)?\.git)\/(.*)$/.exec(path) ?? [];
    const entry = git ? await entryIn(known.get(git), inside!) : known.get(path);
    return smallBytesOf(entry?.isFile ? await fileOf(entry) : undefined);
  };
  const choice = await readAsync(chooseFiles({ filesMax: FILES_MAX, ...options }), {
    list,
    read,
  }).catch((error: unknown) => {
    throw error instanceof TooManyFiles ? tooMany(error.folder) : error;
  });
  const files = await inBatches(choice.files, async (path) => {
    const file = await fileOf(known.get(path)!);
    // Reading a size blocks until the disk answers, so the sizes are not read all at once.
    return { path, file, size: file.size };
  });
  const sizes = files.map(({ path, size }) => [path, size] as const);
  if (sizes.reduce((sum, [, size]) => sum + size, 0) <= BYTES_MAX) return { ...choice, files };
  const path = bulkiestFolder(sizes);
  throw new Error(
    path === ''
      ? t`it is larger than 32 MB`
      : t`it is larger than 32 MB, mostly because of ${path}`,
  );
}

/** A project's files, without the ignored ones that `include` doesn't name. They may still have secrets. */
export const gatherProject = (
  entries: readonly FileSystemEntry[],
  include: readonly string[] = [],
): Promise<Gathered> => gather(entries, { include });

/** `gatherProject` for files that the browser has listed already, as a file chooser does. */
export async function gatherListed(
  listed: readonly Found[],
  include: readonly string[] = [],
): Promise<Gathered> {
  const { chooseFiles, folderOfFiles, readAsync } = await import('../../labs/folders/index.ts');
  const byPath = new Map(listed.map((found) => [found.path, found]));
  const folder = folderOfFiles(byPath.keys(), () => undefined);
  const choice = await readAsync(chooseFiles({ filesMax: Infinity, include }), {
    list: (path) => Promise.resolve(folder.list(path)),
    read: (path) => smallBytesOf(byPath.get(path)?.file),
  });
  return { ...choice, files: choice.files.map((path) => byPath.get(path)!) };
}

/** All of the dropped files but generated ones. A teacher's own files are taken only for grading. */
export const gatherFiles = (
  entries: readonly FileSystemEntry[],
  isForGrading = false,
): Promise<Gathered> => gather(entries, { isTracked: true, isForGrading });

function entryIn(folder: FileSystemEntry | undefined, path: string) {
  return new Promise<FileSystemEntry | undefined>((done) => {
    if (!folder?.isDirectory) return done(undefined);
    (folder as FileSystemDirectoryEntry).getFile(path, {}, done, () => done(undefined));
  });
}

/** Browsers list a folder in batches, and an empty batch marks the end. Stops once there are more than `max`. */
export async function childrenOf(
  folder: FileSystemEntry,
  max = LISTED_MAX.any,
): Promise<FileSystemEntry[]> {
  const reader = (folder as FileSystemDirectoryEntry).createReader();
  const all: FileSystemEntry[] = [];
  while (all.length <= max) {
    const part = await new Promise<FileSystemEntry[]>((done, failed) =>
      reader.readEntries(done, failed),
    );
    if (part.length === 0) break;
    for (const entry of part) all.push(entry);
  }
  return all;
}
