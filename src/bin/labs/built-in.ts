/** The built-in labs, for commands. A checkout has them as files, and the installed package has them bundled. */
import { existsSync } from 'node:fs';
import { releasedLabs } from '../../host/node/releases.ts';
import type { LabFiles } from '../../labs/format/read-lab.ts';
import { labVersion, type LabArchive } from '../../labs/released/releases.ts';
import { builtInFolders, CONTENT, labFilesIn } from './content.ts';

let folders: ReadonlyMap<string, string> | undefined;

async function current(id: string): Promise<LabFiles> {
  if (!existsSync(CONTENT))
    return (await import('../../labs/built-in/library.ts')).builtInFiles(id);
  const folder = (folders ??= builtInFolders()).get(id);
  return folder === undefined ? new Map() : labFilesIn(folder);
}

export const readLabArchive = (release: string) =>
  JSON.parse(String(releasedLabs(release))) as LabArchive;

/** A damaged archive throws at once, so that its error isn't reported as a failed download. */
const archive = (release: string) => Promise.resolve(readLabArchive(release));

/** An unknown lab has no files. `digest` selects a released version. */
export const readBuiltIn = (id: string, digest?: string): Promise<LabFiles> =>
  labVersion({ current, archive }, id, digest);
