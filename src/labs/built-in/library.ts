/** The built-in labs, each lazy-loaded when it is opened. */
import { LAB_FILE } from '../format/problems.ts';
import { parseLab } from '../format/read-lab.ts';
import type { Lab } from '../lab/lab.ts';
import { entriesOfLab } from './lab-id.ts';

const FILES = import.meta.glob<string>(
  ['../content/*/**', '!**/*.po', '!../content/*/*/listing.yml'],
  {
    query: '?raw',
    import: 'default',
  },
);

/** Loads a built-in lab's files, by their paths in its folder. */
export async function builtInFiles(id: string): Promise<Map<string, string>> {
  const loads = [...entriesOfLab(id, FILES)].map(
    async ([path, load]) => [path, await load()] as const,
  );
  return new Map(await Promise.all(loads));
}

/** Loads a built-in lab. Rejects if its files can't be loaded. */
export async function openLab(id: string, variation?: number): Promise<Lab> {
  const files = await builtInFiles(id);
  return parseLab(id, files.get(LAB_FILE) ?? '', files, variation);
}
