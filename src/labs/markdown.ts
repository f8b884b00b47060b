/** Entry point for rendering Markdown and reading talks, without the lab reader and the importers. */
export { firstContent } from './format/front-matter';
export { markdownHtml } from './format/markdown-html';
export { checkFences, markdownNodes, type Fence } from './format/markdown-nodes';
export { splitMarkdown } from './format/markdown-split';
export { nearest } from './format/near';
export { plainPath } from './format/paths';
export { plainText } from './format/plain-text';
export { Problems, type LabProblem } from './format/problems';
export { settingValue } from './format/setting-value';
