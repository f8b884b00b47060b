/** Entry point for the lab authoring tools other than the parser. */
export * from './verify';
export { rehearseSteps } from './effects/rehearse';
export * from './proposals';
export * from './sentence-forms';
export { BLOCKS, isBlock } from './format/pieces';
export { SPLITS } from './format/show';
export { LATEST_FORMAT, namesOf } from './format/vocabulary';
