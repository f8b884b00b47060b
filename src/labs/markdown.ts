/**
 * Entry point that exports only the Markdown helpers and the names of lab files, so that importing it doesn't
 * pull in the lab parser or the built-in labs.
 */
export { firstContent } from './format/front-matter.ts';
export { escapeHtml, htmlWithTables, markdownHtml } from './format/markdown-html.ts';
export { checkFences, markdownNodes, type Fence } from './format/markdown-nodes.ts';
export { splitMarkdown } from './format/markdown-split.ts';
export { nearest } from '../lib/base/index.ts';
export { isMarkdown, plainPath } from './format/paths.ts';
export { readPicture } from './format/picture.ts';
export { plainText } from './format/plain-text.ts';
export { LAB_FILE, Problems, type LabProblem } from './format/problems.ts';
export { settingValue } from './format/setting-value.ts';
export {
  formatNamed,
  hasTables,
  isKnown,
  namesOf,
  newerName,
  type Name,
} from './format/vocabulary.ts';
export { INDEX_FILE, isScenarioIndex } from './import/scenario-file.ts';
