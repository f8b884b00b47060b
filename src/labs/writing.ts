/** Entry point for the lab authoring tools other than the parser. */
export * from './authoring/verify.ts';
export { rehearseSteps } from './effects/rehearse.ts';
export * from './authoring/failed-commands.ts';
export * from './authoring/proposals.ts';
export * from './authoring/sentence-forms.ts';
export { BLOCKS, isBlock } from './format/pieces.ts';
export { SPLITS } from './format/show.ts';
export { LATEST_FORMAT, namesOf } from './format/vocabulary.ts';
