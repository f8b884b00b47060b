/** The released labs in the page. Each release is a separate download. */
import type { FileList } from '../variants/substitutions.ts';
import { LAB_FILE } from '../format/problems.ts';
import { builtInFiles } from '../built-in/library.ts';
import { translationIn } from '../format/po-files.ts';
import { filesDigest } from './digest.ts';
import { downloadLabs } from './download.ts';
import { LAB_RELEASES, labVersion, RELEASED_LABS, type LabArchive } from './releases.ts';

export { digestIn, NEWEST_LABS, RELEASED_LABS } from './releases.ts';

const downloads = new Map<string, Promise<LabArchive>>();

function archive(release: string): Promise<LabArchive> {
  if (!downloads.has(release)) {
    const download = downloadLabs(LAB_RELEASES.find(({ name }) => name === release)!.path);
    downloads.set(release, download as Promise<LabArchive>);
    // A download that failed is tried again.
    download.catch(() => downloads.delete(release));
  }
  return downloads.get(release)!;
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
