/** The files that a lab uses. Only these travel with it, so a teacher's notes in its folder stay private. */
import { fileNamed, plainPath } from './paths.ts';
import { languageOfFile } from './po-files.ts';
import { EXAM_FILE, LAB_FILE } from './problems.ts';
import { readLab, type LabFiles } from './read-lab.ts';
import { Wanted } from './wanted.ts';

/** The files that a file manager or git adds, which nobody would miss. */
const CLUTTER = /(^|\/)(\.git\/|__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/i;

/** The lab's text as `lab.md`, the files that any of its variations names, and its translations. */
export function usedFiles(text: string, beside: LabFiles): LabFiles {
  // A lab without other files can be a long imported lesson, which is slow to parse.
  if (beside.size <= 1 && [...beside.values()].every((own) => own === text))
    return new Map([[LAB_FILE, text]]);
  const files = new Wanted([[LAB_FILE, text]]);
  const variations = readLab('', text, files).lab?.variation?.count ?? 1;
  for (let variation = 2; variation <= variations; variation++) readLab('', text, files, variation);
  const used = new Map(files);
  for (const name of files.wanted) {
    const own = fileNamed(beside, name);
    if (own !== undefined) used.set(plainPath(name).replace(/^\//, ''), own);
  }
  for (const [name, own] of beside)
    if (languageOfFile(name) || name === EXAM_FILE) used.set(name, own);
  return used;
}

/**
 * Splits the files of a lab's folder, of which `main` is the lab, into those that it uses and the others'
 * names.
 */
export function sortOutFiles(given: LabFiles, main: string) {
  const files = usedFiles(given.get(main) ?? '', given);
  const used = new Set([main, ...files.keys()].map((name) => name.toLowerCase()));
  const leftOut = [...given.keys()].filter(
    (name) => !used.has(name.toLowerCase()) && !CLUTTER.test(name),
  );
  return { files, leftOut: leftOut.sort() };
}
