/** The writing of the teacher's copies of a course's exams, which have the answers. */
import { existsSync, lstatSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isSamePath, isWithin } from '../../backend/user-paths.ts';
import { PRIVATE, replaceFileSync } from '../../host/node/write-file.ts';
import { decodeTextFile } from '../../labs/files/index.ts';

/** No other assignment has this field. */
const OURS = /^\{"drydock":"assignment",.*"everyTermOf":/;

/** Like `realpathSync`, for a path whose end may not exist yet. */
const realPath = (path: string): string =>
  existsSync(path) ? realpathSync.native(path) : join(realPath(dirname(path)), basename(path));

/** Throws if a file of the user's has the path of a teacher's copy. */
export function checkReplaceable(file: string): void {
  const stats = lstatSync(file, { throwIfNoEntry: false });
  if (stats && !(stats.isFile() && OURS.test(decodeTextFile(readFileSync(file)))))
    throw new Error(`${file} is in the way of the teacher's copy of the exam. Rename it.`);
}

/** Writes none if one would be in or beside the site, or would replace a file of the user's. */
export function writeTeacherCopies(
  copies: readonly (readonly [path: string, text: string])[],
  site: string,
): void {
  const served = realPath(site);
  for (const [file] of copies) {
    const folder = realPath(dirname(file));
    if (isSamePath(folder, dirname(served)) || isWithin(served, folder))
      throw new Error(
        `${file} has an exam's answers, and would be in or beside the site. Write the site to another folder.`,
      );
    checkReplaceable(file);
  }
  for (const [file, text] of copies) {
    replaceFileSync(file, text, PRIVATE);
    console.log(
      `Wrote the teacher's copy of an exam to ${file}. Grade with it, and keep it private.`,
    );
  }
}
