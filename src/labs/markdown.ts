/** Entry point for Markdown and the names of a lab's files, without the lab reader and the built-in labs. */
export { firstContent } from './format/front-matter';
export { markdownHtml } from './format/markdown-html';
export { checkFences, markdownNodes, type Fence } from './format/markdown-nodes';
export { splitMarkdown } from './format/markdown-split';
export { nearest } from './format/near';
export { plainPath } from './format/paths';
export { plainText } from './format/plain-text';
export { LAB_FILE, Problems, type LabProblem } from './format/problems';
export { settingValue } from './format/setting-value';
export { INDEX_FILE, isScenarioIndex } from './import/katacoda-index';
