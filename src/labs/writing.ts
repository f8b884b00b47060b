/** Entry point for the lab authoring tools other than the parser. */
export * from './authoring/verify';
export { rehearseSteps } from './effects/rehearse';
export * from './authoring/failed-commands';
export * from './authoring/proposals';
export * from './authoring/sentence-forms';
export { BLOCKS, isBlock } from './format/pieces';
export { SPLITS } from './format/show';
export { LATEST_FORMAT, namesOf } from './format/vocabulary';
