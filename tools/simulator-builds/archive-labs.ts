/** Archiving of a release's built-in labs, which labs/released reads. */
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { builtInFolders, labFilesIn } from '../../src/bin/labs/content.ts';
import { Archives } from '../../src/host/node/archives.ts';
import { LABS_FILE } from '../../src/host/node/releases.ts';
import { LANGUAGES } from '../../src/i18n/index.ts';
import { filesDigest } from '../../src/labs/class/index.ts';
import { LAB_FILE } from '../../src/labs/format/problems.ts';
import { parseLab } from '../../src/labs/format/read-lab.ts';
import type { LabArchive, LabRelease } from '../../src/labs/released/releases.ts';
import { poFile } from '../../src/labs/format/po-files.ts';
import { writeChapters } from '../generate/chapters.ts';
import { writeArchive, writeJson } from './write-archive.ts';

const LIST = 'labs.json';

const listedIn = (releases: string) =>
  JSON.parse(readFileSync(join(releases, LIST), 'utf8')) as LabRelease[];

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
export function draftLabs(checkout: string, name: string, releases: string): boolean {
  const listed = listedIn(releases);
  const last = listed.at(-1)!;
  if (hasLabsOf(checkout, last)) return false;
  const earlier = last.isDraft && last.name === name ? listed.slice(0, -1) : listed;
  if (earlier.some((release) => release.name === name))
    throw new Error(`The labs of ${name} are released. Raise the version in package.json first.`);
  write(checkout, { name, isDraft: true }, releases, earlier);
  return true;
}

/** Makes a version's draft final, if it has the checkout's labs. Returns whether it did. */
export function releaseLabs(checkout: string, name: string, releases: string): boolean {
  const listed = listedIn(releases);
  const last = listed.at(-1)!;
  writeChapters(join(checkout, 'src/labs'));
  // A commit with other labs is archived only to replay a run.
  if (!last.isDraft || last.name !== name || !hasLabsOf(checkout, last)) return false;
  write(checkout, { name }, releases, listed.slice(0, -1));
  return true;
}

function write(
  checkout: string,
  release: Pick<LabRelease, 'name' | 'isDraft'>,
  releases: string,
  earlier: readonly LabRelease[],
): void {
  const labs = labsIn(checkout);
  const archive: LabArchive = {
    labs: Object.fromEntries(labs.map(({ entry, content }) => [entry.id, content])),
    catalog: translationsAt((language) =>
      join(checkout, 'src/i18n/locales', language, 'catalog.po'),
    ),
  };
  const bytes = Buffer.from(JSON.stringify(archive));
  const chain = new Archives(releases, 'labs');
  writeArchive(chain, release.name, earlier.at(-1)?.name, new Map([[LABS_FILE, bytes]]));
  // Browsers keep a path's content forever, so each draft needs a new path.
  const path = `assets/released-labs-${release.name}-${hash('sha256', bytes).slice(0, 8)}.js`;
  const entry = { ...release, path, labs: labs.map((lab) => lab.entry) };
  writeJson(join(releases, LIST), [...earlier, entry]);
}
