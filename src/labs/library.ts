/** The built-in labs, each lazy-loaded when it is opened. */
import { LAB_FILE } from './format/problems';
import { parseLab } from './format/read-lab';
import type { Lab } from './lab';

const FILES = import.meta.glob<string>('./content/*/**', { query: '?raw', import: 'default' });

/** Loads a built-in lab. Rejects if its files can't be loaded. */
export async function openLab(id: string): Promise<Lab> {
  const own = Object.entries(FILES).filter(([path]) => path.startsWith(`./content/${id}/`));
  return labOfFiles(
    id,
    await Promise.all(own.map(async ([path, load]) => [path, await load()] as const)),
  );
}

/** Builds a lab from `files`: file contents by path, which may include other labs' files. */
export function labOfFiles(id: string, files: readonly (readonly [string, string])[]): Lab {
  const folder = `./content/${id}/`;
  const own = files.filter(([path]) => path.startsWith(folder));
  const beside = new Map(own.map(([path, text]) => [path.slice(folder.length), text]));
  return parseLab(id, beside.get(LAB_FILE) ?? '', beside);
}
