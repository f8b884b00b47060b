/**
 * Entry point that exports only the Markdown helpers and the names of lab files, so that importing it doesn't
 * pull in the lab parser or the built-in labs.
 */
export { firstContent } from './format/front-matter';
export { escapeHtml, htmlWithTables, markdownHtml } from './format/markdown-html';
export { checkFences, markdownNodes, type Fence } from './format/markdown-nodes';
export { splitMarkdown } from './format/markdown-split';
export { nearest } from '../lib/base';
export { isMarkdown, plainPath } from './format/paths';
export { readPicture } from './format/picture';
export { plainText } from './format/plain-text';
export { LAB_FILE, Problems, type LabProblem } from './format/problems';
export { settingValue } from './format/setting-value';
export {
  formatNamed,
  hasTables,
  isKnown,
  namesOf,
  newerName,
  type Name,
} from './format/vocabulary';
export { INDEX_FILE, isScenarioIndex } from './import/scenario-file';
