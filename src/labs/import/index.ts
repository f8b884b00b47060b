/**
 * Labs of other formats, rewritten as texts of ours: so they can be read, mended, linked and proved like any
 * other.
 */
import { importKatacoda } from './katacoda';
import type { Imported } from './lab-text';
import { plainPages } from './limits';
import { importPlayWithDocker, isPost } from './posts';
import { importSlides, isChapter } from './slides';

export { INDEX_FILE, isScenarioIndex } from './katacoda-index';
export type { Imported };

/**
 * `files`: texts by their paths in the folder. Undefined for any other format. Throws a sentence for a lesson that
 * is too long or malformed.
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
