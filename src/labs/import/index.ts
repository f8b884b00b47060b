/**
 * Importers that convert labs from other formats to ours, so that they can be read, fixed, linked and
 * verified like any other lab. A separate entry point, because built-in labs don't need them.
 */
import { importKatacoda } from './katacoda';
import type { Imported } from './lab-text';
import { plainPages } from './limits';
import { importPlayWithDocker, isPost } from './posts';
import { importSlides, isChapter } from './slides';

export { INDEX_FILE, isScenarioIndex } from './scenario-file';
export type { Imported };

/**
 * Imports a lesson from `files`: file contents by path in the folder. Returns undefined if the format is not
 * recognized. Throws an error with a readable message if the lesson is too long or malformed.
 */
export function importLab(files: ReadonlyMap<string, string>): Imported | undefined {
  const scenario = importKatacoda(files);
  if (scenario) return scenario;
  const pages = [...files].filter(([name]) => /\.(md|markdown)$/i.test(name));
  if (pages.length !== 1) return undefined;
  const source = pages[0]![1];
  if (!isPost(source) && !isChapter(source)) return undefined;
  const [text = ''] = plainPages([source]);
  return isPost(text) ? importPlayWithDocker(text) : importSlides(text);
}
