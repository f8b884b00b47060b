/** Archiving of a release's built-in labs, which labs/released reads. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync, strToU8 } from 'fflate';
import { builtInFolders, labFilesIn } from '../../bin/labs/content';
import { LANGUAGES } from '../../i18n';
import { filesDigest } from '../../labs/class';
import { LAB_FILE } from '../../labs/format/problems';
import { parseLab } from '../../labs/format/read-lab';
import {
  archiveFile,
  LAB_RELEASES,
  type LabArchive,
  type LabRelease,
} from '../../labs/released/releases';
import { poFile } from '../../labs/format/po-files';
import { writeAtomically } from '../generate/write';

const translationsAt = (pathOf: (language: string) => string) =>
  Object.keys(LANGUAGES)
    .filter((language) => existsSync(pathOf(language)))
    .map((language): [string, string] => [
      poFile(language),
      readFileSync(pathOf(language), 'utf8'),
    ]);

/** Archives a checkout's labs in `target`, unless the last release has all of them. Returns whether it did. */
export function archiveLabs(checkout: string, name: string, target: string): boolean {
  const labs = [...builtInFolders(join(checkout, 'src/labs/content'))].map(([id, folder]) => {
    const files = labFilesIn(folder);
    const { title } = parseLab(id, files.get(LAB_FILE)!, files);
    const translations = translationsAt((language) => join(folder, poFile(language)));
    const entry = { id, digest: filesDigest([...files]), title };
    return { entry, content: { files: [...files], translations } };
  });
  const known = new Map(LAB_RELEASES.at(-1)?.labs.map(({ id, digest }) => [id, digest]));
  if (labs.every(({ entry }) => known.get(entry.id) === entry.digest)) return false;
  const archive: LabArchive = {
    labs: Object.fromEntries(labs.map(({ entry, content }) => [entry.id, content])),
    catalog: translationsAt((language) =>
      join(checkout, 'src/i18n/locales', language, 'catalog.po'),
    ),
  };
  const bytes = gzipSync(strToU8(JSON.stringify(archive)), { level: 9, mtime: 0 });
  const releases: LabRelease[] = [...LAB_RELEASES, { name, labs: labs.map(({ entry }) => entry) }];
  writeAtomically(join(target, archiveFile(name)), bytes);
  writeAtomically(join(target, 'releases.json'), `${JSON.stringify(releases, undefined, 2)}\n`);
  return true;
}
