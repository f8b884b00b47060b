/**
 * Entry point for the lab parser. The web page loads this module separately from the rest of this directory.
 */
export * from './format/check.ts';
export * from './format/collection.ts';
export * from './demos/play-sides.ts';
export * from './demos/play-what-if.ts';
export * from './demos/read-demo.ts';
export * from './format/what-if.ts';
export * from './demos/what-if-choices.ts';
export * from './format/problems.ts';
export * from './format/read-lab.ts';
export { sortOutFiles } from './format/used-files.ts';
export * from './format/wanted.ts';
export * from './built-in/library.ts';
export * from './import/scenario-file.ts';
export { realVariation } from './built-in/real-limits.ts';
export { stepToResume } from './progress/released-steps.ts';
export { SENTENCES } from '../sim/conditions/index.ts';
export { problemText } from '../sim/script/index.ts';
export * from './format/po-files.ts';
