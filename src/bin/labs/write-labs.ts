/** `drydock labs --write`: saves labs as editable files, with a catalog. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { replaceFileSync } from '../../host/node/write-file.ts';
import { decodeTextFile } from '../../labs/files/index.ts';
import { CATALOG_FILE, writeCollection } from '../../labs/format/collection.ts';
import { fencesIn } from '../../labs/format/fences.ts';
import { readLab } from '../../labs/format/read-lab.ts';
import { fileOf, type FoundLab } from './find.ts';

/** Throws before writing anything if that would change a file, such as one of the labs' `sources`. */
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
  const texts = new Map<string, string>();
  const entries = [...files].map(([name, found]) => {
    const { id, text, beside } = found;
    texts.set(join(folder, name), found.left ? withSourcesFrom(folder, found) : text);
    const { title = id, path } = readLab(id, text, beside).lab ?? {};
    return { title, address: encodeURI(name), path };
  });
  texts.set(join(folder, CATALOG_FILE), writeCollection('Labs', entries));
  const edited = [...texts].filter(([path, text]) => existsSync(path) && !hasText(path, text));
  if (edited.length > 0)
    throw new Error(
      [
        '--write would overwrite these files, which differ:',
        ...edited.map(([path]) => `  ${path}`),
        'Nothing was written. Move or delete them, or choose another folder.',
      ].join('\n'),
    );
  for (const [path, text] of texts) if (!existsSync(path)) replaceFileSync(path, text);
}

/** An editor or Git may have changed the file's encoding or line endings. */
function hasText(path: string, text: string): boolean {
  const plain = (each: string) => each.replaceAll('\r\n', '\n');
  return statSync(path).isFile() && plain(decodeTextFile(readFileSync(path))) === plain(text);
}

/** A lesson's blocks cite their files from its own folder. A converted lab's cite them from `folder`. */
function withSourcesFrom(folder: string, { path, text }: FoundLab): string {
  const lines = text.split('\n');
  for (const { start } of fencesIn(lines))
    lines[start] = lines[start]!.replace(/(?<= from ).+(?=:\d+$)/, (name) => {
      const file = fileOf(path, name);
      const cited = relative(folder, file).replaceAll(sep, '/');
      return existsSync(file) && !cited.includes('`') ? cited : name;
    });
  return lines.join('\n');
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
