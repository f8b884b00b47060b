/** Archiving of a release's built-in labs, which labs/released reads. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync, strToU8 } from 'fflate';
import { builtInFolders, labFilesIn } from '../../bin/labs/content';
import { replaceFileSync } from '../../host/node/write-file';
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

const translationsAt = (pathOf: (language: string) => string) =>
  Object.keys(LANGUAGES)
    .filter((language) => existsSync(pathOf(language)))
    .map((language): [string, string] => [
      poFile(language),
      readFileSync(pathOf(language), 'utf8'),
    ]);

const labsIn = (checkout: string) =>
  [...builtInFolders(join(checkout, 'src/labs/content'))].map(([id, folder]) => {
    const files = labFilesIn(folder);
    const { title } = parseLab(id, files.get(LAB_FILE)!, files);
    const translations = translationsAt((language) => join(folder, poFile(language)));
    const entry = { id, digest: filesDigest([...files]), title };
    return { entry, content: { files: [...files], translations } };
  });

const hasLabsOf = (checkout: string, { labs }: LabRelease) =>
  labsIn(checkout).every(({ entry }) =>
    labs.some(({ id, digest }) => id === entry.id && digest === entry.digest),
  );

/**
 * Archives a checkout's labs as the draft of a version, unless the last release has them. Returns whether it did.
 */
export function draftLabs(
  checkout: string,
  name: string,
  target: string,
  listed = LAB_RELEASES,
): boolean {
  const last = listed.at(-1)!;
  if (hasLabsOf(checkout, last)) return false;
  const earlier = last.isDraft && last.name === name ? listed.slice(0, -1) : listed;
  if (earlier.some((release) => release.name === name))
    throw new Error(`The labs of ${name} are released. Raise the version in package.json first.`);
  write(checkout, { name, isDraft: true }, target, earlier);
  return true;
}

/** Makes the draft final, if it has the checkout's labs. Returns whether it did. */
export function releaseLabs(checkout: string, target: string, listed = LAB_RELEASES): boolean {
  const last = listed.at(-1)!;
  // A commit with other labs is archived only to replay a run.
  if (!last.isDraft || !hasLabsOf(checkout, last)) return false;
  write(checkout, { name: last.name }, target, listed.slice(0, -1));
  return true;
}

function write(
  checkout: string,
  release: Omit<LabRelease, 'labs'>,
  target: string,
  earlier: readonly LabRelease[],
): void {
  const labs = labsIn(checkout);
  const archive: LabArchive = {
    labs: Object.fromEntries(labs.map(({ entry, content }) => [entry.id, content])),
    catalog: translationsAt((language) =>
      join(checkout, 'src/i18n/locales', language, 'catalog.po'),
    ),
  };
  const bytes = gzipSync(strToU8(JSON.stringify(archive)), { level: 9, mtime: 0 });
  const releases = [...earlier, { ...release, labs: labs.map(({ entry }) => entry) }];
  replaceFileSync(join(target, archiveFile(release.name)), bytes);
  replaceFileSync(join(target, 'releases.json'), `${JSON.stringify(releases, undefined, 2)}\n`);
}
