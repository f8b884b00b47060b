/**
 * A teacher's own files, which are never taken: they have the class's secret, the students' work or the
 * answers.
 */
import { decodeTextFile } from '../files/index.ts';
import { ask, pathIn, type FolderEntry, type Reading } from './folder.ts';

const STATE = 'class.json';

/** A browser numbers a repeated download, as in `exam.teacher-only (1).json`. */
export const isTeacherCopy = (name: string): boolean => /\.teacher-only\b.*\.json$/i.test(name);

/** Whether `drydock class` keeps its state in a folder. A damaged state still has its secret. */
export function* isClassFolder(folder: string, entries: readonly FolderEntry[]): Reading<boolean> {
  const isListed = entries.some(({ name, isFolder }) => name === STATE && !isFolder);
  const bytes = isListed ? yield* ask('read', pathIn(folder, STATE)) : undefined;
  const text = bytes ? decodeTextFile(bytes) : '';
  return /"secret"\s*:/.test(text) && /"(code|students)"\s*:/.test(text);
}
