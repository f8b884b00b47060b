/** `drydock labs --write`: saves labs as editable files, with a catalog. */
import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CATALOGUE_FILE, writeCollection } from '../../labs/format/collection';
import { readLab } from '../../labs/format/read-lab';
import type { FoundLab } from './find';

/** Throws before writing anything if that would change one of the `sources` that the labs came from. */
export function writeLabs(
  folder: string,
  labs: readonly FoundLab[],
  sources: readonly FoundLab[],
): void {
  const files = byFileName(labs.filter(({ fault }) => fault === undefined));
  for (const [name, { text }] of files) {
    const source = sources.find(({ path }) => isSameFile(path, join(folder, name)));
    if (source && (source.left || source.text !== text))
      throw new Error(`--write would overwrite ${source.path}. Choose another folder.`);
  }
  mkdirSync(folder, { recursive: true });
  const entries = [...files].map(([name, { id, text, beside }]) => {
    writeFileSync(join(folder, name), text);
    const { title = id, path } = readLab(id, text, beside).lab ?? {};
    return { title, address: encodeURI(name), path };
  });
  writeFileSync(join(folder, CATALOGUE_FILE), writeCollection('Labs', entries));
}

/** Lessons in different folders often share a name, such as `index.md`, so later ones get a number. */
function byFileName(labs: readonly FoundLab[]): Map<string, FoundLab> {
  const files = new Map<string, FoundLab>();
  for (const lab of labs) {
    let name = `${lab.id}.md`;
    for (let number = 2; files.has(name); number++) name = `${lab.id}-${number}.md`;
    files.set(name, lab);
  }
  return files;
}

const isSameFile = (one: string, other: string): boolean =>
  existsSync(other) && existsSync(one) && realpathSync.native(one) === realpathSync.native(other);
