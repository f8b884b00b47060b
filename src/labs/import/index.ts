/**
 * Importers that convert labs from other formats to ours, so that they can be read, fixed, linked and
 * verified like any other lab. A separate entry point, because built-in labs don't need them.
 */
import { isMarkdown } from '../format/paths';
import { LAB_FILE } from '../format/problems';
import { importKatacoda } from './katacoda';
import type { Imported } from './lab-text';
import { importLesson } from './lesson/lesson';
import { hasLabSyntax } from './lesson/pages';
import type { LessonHome } from './lesson/workplace';
import { plainPages } from './limits';
import { importPlayWithDocker, isPost } from './posts';
import { importSlides, isChapter } from './slides';

export { INDEX_FILE, isScenarioIndex } from './scenario-file';
export { isMarkdown, type Imported, type LessonHome };

/**
 * Imports a lesson from `files`: file contents by path in the folder. Returns undefined if the format is not
 * recognized. Throws an error with a readable message if the lesson is too long or malformed.
 */
export function importLab(
  files: ReadonlyMap<string, string>,
  home?: LessonHome,
): Imported | undefined {
  const scenario = importKatacoda(files);
  if (scenario) return scenario;
  const pages = [...files].filter(([name]) => isMarkdown(name));
  const source = pages.length === 1 ? pages[0]![1] : '';
  if (!isPost(source) && !isChapter(source))
    return isLesson(files) ? importLesson(pages, home) : undefined;
  const [text = ''] = plainPages([source]);
  return isPost(text) ? importPlayWithDocker(text) : importSlides(text);
}

/** Files that only a lab or a catalog has next to it. */
const OF_A_LAB = /^(solution\.txt|catalogue\.md|[^/]*\.po)$/i;

/** Whether the files have Markdown pages, and nothing that was written for Drydock. */
export function isLesson(files: ReadonlyMap<string, string>): boolean {
  const names = [...files.keys()];
  const pages = names.filter(isMarkdown);
  return (
    pages.length > 0 &&
    !names.some((name) => OF_A_LAB.test(name)) &&
    !(pages.length > 1 && files.has(LAB_FILE)) &&
    !pages.some((name) => hasLabSyntax(files.get(name)!))
  );
}
