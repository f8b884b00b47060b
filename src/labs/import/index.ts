/**
 * Importers that convert labs from other formats to ours, so that they can be read, fixed, linked and
 * verified like any other lab. A separate entry point, because built-in labs don't need them.
 */
import { isMarkdown } from '../format/paths.ts';
import { LAB_FILE } from '../format/problems.ts';
import { Wanted } from '../format/wanted.ts';
import { importKatacoda } from './katacoda.ts';
import type { Imported } from './lab-text.ts';
import { textWithoutTemplateComments } from './lesson/comments.ts';
import { LessonFiles } from './lesson/hidden.ts';
import { importLesson, type Served } from './lesson/lesson.ts';
import { hasLabSyntax } from './lesson/pages.ts';
import type { LessonHome } from './lesson/workplace.ts';
import { plainPages } from './limits.ts';
import { importPlayWithDocker, isPost } from './posts.ts';
import { INDEX_FILE } from './scenario-file.ts';
import { importSlides, isChapter } from './slides.ts';

export { INDEX_FILE, isScenarioIndex } from './scenario-file.ts';
export { INDEX_PAGES, isIndex, urlOf } from './lesson/addresses.ts';
export { hiddenPages, isMissed, LessonFiles, publishedPages } from './lesson/hidden.ts';
export { publishedFiles } from './lesson/hidden-files.ts';
export { publishedText } from './lesson/pages.ts';
export { readListed } from './lesson/listed.ts';
export { CATEGORY_FILES, NAV_FILES } from './lesson/order.ts';
export { isPicture, lessonFile } from './lesson/pictures.ts';
export { isMarkdown, type Imported, type LessonHome, type Served };

/**
 * Imports a lesson from `files`: file contents by path in the folder. Returns undefined if the format is not
 * recognized. Throws an error with a readable message if the lesson is too long or malformed.
 */
export function importLab(
  files: ReadonlyMap<string, string>,
  home?: LessonHome,
  served?: Served,
): Imported | undefined {
  const scenario = importKatacoda(files);
  if (scenario) return scenario;
  const pages = [...files].filter(([name]) => isMarkdown(name));
  const source = pages.length === 1 ? pages[0]![1] : '';
  if (!isPost(source) && !isChapter(source))
    return isLesson(files) ? importLesson(files, home, served) : undefined;
  const text = textWithoutTemplateComments(plainPages([source])[0]!);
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

/** Bounds the work for a lesson that names files without end. */
const WANTED_MAX = 2000;

/**
 * Yields the paths that a lesson's pages refer to, such as pictures, includes and the site's navigation.
 * The caller adds those that exist to `files`, which may refer to more. Only pictures and `mkdocs.yml` can be
 * above the lesson.
 */
export function* filesWanted(files: ReadonlyMap<string, string>): Generator<string> {
  const asked = new Set<string>();
  for (let known = -1; known < files.size && isLesson(files);) {
    known = files.size;
    const wanting = new Wanted(files);
    try {
      importLesson(
        wanting,
        undefined,
        undefined,
        files instanceof LessonFiles ? files.pages : undefined,
      );
    } catch {
      // The import itself reports this.
    }
    for (const path of wanting.wanted) {
      // These would turn the lesson into another format.
      if (asked.has(path) || OF_A_LAB.test(path) || path === INDEX_FILE) continue;
      if (asked.add(path).size > WANTED_MAX) return;
      yield path;
    }
  }
}
