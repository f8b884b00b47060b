/** Access to a folder. Its readers are generators, so one reader serves both a disk and a browser's drop. */
import { baseOf } from '../../lib/go-compat/index.ts';

export interface FolderEntry {
  readonly name: string;
  readonly isFolder: boolean;
  /** Git's answer, which replaces that of the ignore files. */
  readonly isIgnored?: boolean | undefined;
}

export interface FolderFile {
  readonly path: string;
  readonly data: Uint8Array;
}

/** Paths are relative to the folder, which is '' itself. */
export interface Folder {
  list(path: string): readonly FolderEntry[];
  /** Undefined for anything but a regular file. */
  read(path: string): Uint8Array | undefined;
}

type AsyncFolder = { [Call in keyof Folder]: (path: string) => Promise<ReturnType<Folder[Call]>> };

export type Reading<T> = Generator<{ call: keyof Folder; path: string }, T, unknown>;

export function* ask<Call extends keyof Folder>(
  call: Call,
  path: string,
): Reading<ReturnType<Folder[Call]>> {
  return (yield { call, path }) as ReturnType<Folder[Call]>;
}

export function readSync<T>(reading: Reading<T>, folder: Folder): T {
  let step = reading.next();
  while (!step.done) step = reading.next(folder[step.value.call](step.value.path));
  return step.value;
}

export async function readAsync<T>(reading: Reading<T>, folder: AsyncFolder): Promise<T> {
  let step = reading.next();
  while (!step.done) step = reading.next(await folder[step.value.call](step.value.path));
  return step.value;
}

export const pathIn = (folder: string, name: string): string =>
  folder === '' ? name : `${folder}/${name}`;
export const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

/** A folder that consists of these paths. */
export function folderOfFiles(paths: Iterable<string>, read: Folder['read']): Folder {
  const folders = new Map<string, FolderEntry[]>([['', []]]);
  const add = (path: string, isFolder: boolean) => {
    const parent = parentOf(path);
    if (!folders.has(parent)) add(parent, true);
    if (isFolder) folders.set(path, []);
    folders.get(parent)!.push({ name: baseOf(path), isFolder });
  };
  for (const path of paths) add(path, false);
  return { list: (path) => folders.get(path) ?? [], read };
}
