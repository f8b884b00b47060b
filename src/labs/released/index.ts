/** The released labs in a bundle. Each release is a separate download. */
import type { FileList } from '../variants/substitutions';
import { LAB_FILE } from '../format/problems';
import { builtInFiles } from '../built-in/library';
import { translationIn } from '../format/po-files';
import { filesDigest } from './digest';
import { archiveFile, labVersion, RELEASED_LABS, unpackArchive, type LabArchive } from './releases';

export { digestIn, NEWEST_LABS, RELEASED_LABS } from './releases';

// As modules, the archives also load in the single-file page and in the installed package.
const DATA_URLS = import.meta.glob<string>('./*.gz', { query: '?url&inline', import: 'default' });
const unpacked = new Map<string, LabArchive>();

async function archive(release: string): Promise<LabArchive> {
  const url = await DATA_URLS[`./${archiveFile(release)}`]!();
  if (!unpacked.has(release)) {
    const bytes = Uint8Array.from(atob(url.split(',')[1]!), (byte) => byte.charCodeAt(0));
    unpacked.set(release, unpackArchive(bytes));
  }
  return unpacked.get(release)!;
}

export const builtInVersion = (id: string, digest?: string) =>
  labVersion({ current: builtInFiles, archive }, id, digest);

/**
 * The PO files of a lab's earlier versions, which an assignment may contain. Returns none if `files` show that
 * the assignment has the current version.
 */
export async function earlierTranslations(title: string, language: string, files: FileList) {
  const versions = RELEASED_LABS.filter((lab) => lab.title === title);
  const loads = versions.map(async ({ id, digest, release }) => {
    const current = await builtInFiles(id);
    const isCurrent = files.some(([path, text]) => path === LAB_FILE && text === current.get(path));
    if (isCurrent || filesDigest([...current]) === digest) return [];
    const { labs, catalog } = await archive(release);
    return [labs[id]!.translations, catalog].flatMap((pos) => translationIn(pos, language) ?? []);
  });
  return (await Promise.all(loads)).flat();
}
