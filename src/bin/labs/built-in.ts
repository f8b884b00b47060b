/** The built-in labs, for commands. A checkout has them as files, and the installed package has them bundled. */
import { existsSync } from 'node:fs';
import type { LabFiles } from '../../labs/format/read-lab';
import { builtInFolders, CONTENT, labFilesIn } from './content';

let folders: ReadonlyMap<string, string> | undefined;

/** An unknown lab has no files. */
export async function readBuiltIn(id: string): Promise<LabFiles> {
  if (!existsSync(CONTENT)) return (await import('../../labs/library')).builtInFiles(id);
  const folder = (folders ??= builtInFolders()).get(id);
  return folder === undefined ? new Map() : labFilesIn(folder);
}
