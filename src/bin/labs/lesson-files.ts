/** The files on disk that a lesson's pages refer to. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, relative, resolve } from 'node:path';
import { filesWanted, isPicture, lessonFile } from '../../labs/import';

/** Larger files aren't considered part of a lab. */
export const FILE_MAX = 16 << 20;

/** Follows symbolic links, so that none leads out of the folder. Git's own files don't count as inside. */
function isInside(folder: string, file: string): boolean {
  const path = relative(realpathSync(folder), realpathSync(file));
  return !isAbsolute(path) && !/^\.\.([/\\]|$)|(^|[/\\])\.git[/\\]/.test(path);
}

/** `checkout` is the snapshot that holds the lesson, whose pictures it may show too. */
export function withFilesWanted(
  folder: string,
  pages: ReadonlyMap<string, string>,
  checkout = folder,
): Map<string, string> {
  const files = new Map(pages);
  for (const name of filesWanted(files)) {
    const path = join(folder, name);
    if (!existsSync(path) || !statSync(path).isFile() || statSync(path).size > FILE_MAX) continue;
    const isAllowed = name.startsWith('../mkdocs.')
      ? basename(resolve(folder)) === docsFolderIn(path)
      : isInside(isPicture(name) ? checkout : folder, path);
    if (isAllowed) files.set(name, lessonFile(name, readFileSync(path)));
  }
  return files;
}

/** The folder of pages that a `mkdocs.yml` describes. */
export const docsFolderIn = (settings: string): string =>
  /^docs_dir: *["']?(?:\.\/)?([\w.-]+)/m.exec(lessonFile(settings, readFileSync(settings)))?.[1] ??
  'docs';
