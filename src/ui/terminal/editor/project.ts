/** The project that a file or a terminal is in, and its files. Only reads, so it never changes a run. */
import { jsonRequest, type FolderEntry } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { host } from '../../state/cluster.ts';
import { isDockerfile, type OpenFile } from './editor-store.ts';
import { readFolder } from './machine-files.ts';

export const HOME = '/root';
const COMPOSE = /^(docker-)?compose(\.[\w-]+)*\.ya?ml$/;

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1) || '/';
export const pathIn = (folder: string, name: string): string =>
  `${folder === '/' ? '' : folder}/${name}`;

/** A folder and those above it, nearest first. */
export const lineageOf = (folder: string): string[] =>
  folder === '/' ? [folder] : [folder, ...lineageOf(parentOf(folder))];

export interface Project extends OpenFile {
  /** Whether it has no other files that a tree would help with. */
  readonly isSingle: boolean;
}

/** The nearest folder with `.git` or a Compose file, else with a Dockerfile, else `folder` itself. */
export async function projectAround(node: string, folder: string): Promise<Project> {
  const read = async (path: string) => ({
    path,
    entries: await readFolder(node, path).catch((): FolderEntry[] => []),
  });
  const folders = await Promise.all(lineageOf(folder).map(read));
  const nearest = (marks: (name: string) => boolean) =>
    folders.find(({ entries }) => entries.some(({ name }) => marks(name)));
  const marked = nearest((name) => name === '.git' || COMPOSE.test(name)) ?? nearest(isDockerfile);
  const { path, entries } = marked ?? folders[0]!;
  const own = entries.filter(({ name }) => path !== HOME || !name.startsWith('.'));
  // The other files of the home folder, or of /etc, have nothing to do with this one.
  const isShared = !marked && !path.startsWith(`${HOME}/`);
  return { node, path, isSingle: isShared || (path === folder && own.length < 2) };
}

/** A terminal's working directory. Real nodes don't report it. */
export async function terminalFolder(node: string, terminal: string): Promise<string> {
  const address = `/xray/directory?terminal=${terminal}`;
  const { status, body } = await host().look(node, jsonRequest('GET', address));
  return (status === 200 && (JSON.parse(decodeUtf8(body)) as string)) || HOME;
}
