/** The files on disk that a lesson's pages refer to. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import {
  filesWanted,
  hiddenPages,
  isPicture,
  lessonFile,
  LessonFiles,
} from '../../labs/import/index.ts';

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
  const files = new LessonFiles(pages);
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

/** Hugo's configuration is this far above `content/en/docs/week-1`. */
const LEVELS_MAX = 4;

/** The reason for each page that a folder's site hides. The configuration may be higher up in the checkout. */
export function hiddenOnDisk(folder: string, pages: readonly string[]): Map<string, string> {
  let base = resolve(folder);
  for (let up = 0; up < LEVELS_MAX && !existsSync(join(base, '.git')); up++) base = dirname(base);
  const nameOf = (path: string) => relative(base, path).replaceAll(sep, '/');
  const read = (name: string) => {
    const path = join(base, name);
    const isFile = existsSync(path) && statSync(path).isFile() && statSync(path).size <= FILE_MAX;
    return isFile ? lessonFile(name, readFileSync(path)) : undefined;
  };
  const paths = new Map(pages.map((path) => [nameOf(path), path]));
  const hidden = hiddenPages([...paths.keys()], read, nameOf(folder).replace(/.$/, '$&/'));
  return new Map([...hidden].map(([name, why]) => [paths.get(name)!, why]));
}

/** The folder of pages that a `mkdocs.yml` describes. */
export const docsFolderIn = (settings: string): string =>
  /^docs_dir: *["']?(?:\.\/)?([\w.-]+)/m.exec(lessonFile(settings, readFileSync(settings)))?.[1] ??
  'docs';
