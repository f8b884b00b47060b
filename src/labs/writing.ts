/** Entry point for the lab authoring tools other than the parser. */
export * from './verify';
export * from './proposals';
export * from './sentence-forms';
export { FIELDS } from './format/front-matter';
export { BLOCKS, isBlock } from './format/pieces';
export { SHOW_FIELDS, SPLITS } from './format/show';
