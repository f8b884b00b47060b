/** The built-in labs, for commands. A checkout has them as files, and the installed package has them bundled. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LabFiles } from '../../labs/format/read-lab';
import { archiveFile, labVersion, unpackArchive } from '../../labs/released/releases';
import { builtInFolders, CONTENT, labFilesIn } from './content';

let folders: ReadonlyMap<string, string> | undefined;

function current(id: string): Promise<LabFiles> {
  const folder = (folders ??= builtInFolders()).get(id);
  return Promise.resolve(folder === undefined ? new Map() : labFilesIn(folder));
}

const archive = (release: string) =>
  readFile(join(CONTENT, '../released', archiveFile(release))).then(unpackArchive);

/** An unknown lab has no files. `digest` selects a released version. */
export async function readBuiltIn(id: string, digest?: string): Promise<LabFiles> {
  if (existsSync(CONTENT)) return labVersion({ current, archive }, id, digest);
  return (await import('../../labs/released')).builtInVersion(id, digest);
}
