/** What is missing, stale or wrong in a lab's translations. Untranslated: the messages are for translators. */
import { PoError, type Passage } from '../../i18n/po.ts';
import { fencesIn } from '../format/fences.ts';
import { LAB_FILE, Problems } from '../format/problems.ts';
import type { LabFiles } from '../format/read-lab.ts';
import { overlayOf, readTranslation } from './overlay.ts';
import { passageProblem } from './passage-problem.ts';
import { passagesIn } from './passages.ts';
import { languageOfFile } from '../format/po-files.ts';

function review(file: string, po: string, passages: readonly Passage[]) {
  const problems = new Problems(file);
  const sources = new Set(passages.map(({ source }) => source));
  const missing = new Set(sources);
  try {
    for (const { source, translation, isStale, line } of readTranslation(po)) {
      const problem = passageProblem(source, translation);
      if (isStale || !sources.has(source))
        problems.advise(line, "This translation is stale, so it isn't shown");
      else if (problem) problems.error(line, problem);
      else if (!missing.delete(source)) problems.error(line, 'This passage is translated twice');
    }
  } catch (error) {
    if (!(error instanceof PoError)) throw error;
    problems.error(error.line, error.message);
  }
  return { file, problems: problems.all, total: sources.size, missing };
}

export function reviewTranslations(files: LabFiles) {
  // A file that the lab puts on a node belongs to its app.
  const isAppFile = (path: string) =>
    fencesIn(files.get(LAB_FILE) ?? '').some(({ info }) => info.includes(` ${path}`));
  const translations = [...files].filter(([path]) => languageOfFile(path) && !isAppFile(path));
  const passages = translations.length > 0 ? passagesIn(files) : [];
  return translations.map(([file, po]) => review(file, po, passages));
}

/** Throws the first mistake in a lab's translations, for an author who hasn't run `drydock labs`. */
export function refuseWrongTranslations(files: LabFiles): void {
  const problems = reviewTranslations(files).flatMap((each) => each.problems);
  const wrong = problems.find(({ isError }) => isError);
  if (wrong) throw new Error(`${wrong.file}, line ${wrong.line}: ${wrong.text}`);
}

function untranslated(files: LabFiles, path: string): number {
  const find = overlayOf(files.get(path) ?? '');
  return passagesIn(files).filter(({ source }) => find(source) === undefined).length;
}

/** The PO files that cover less of the lab after a change. A translation is found by its exact English text. */
export const outdatedTranslations = (before: LabFiles, after: LabFiles): string[] =>
  [...after.keys()].filter(
    (path) => languageOfFile(path) && untranslated(after, path) > untranslated(before, path),
  );
