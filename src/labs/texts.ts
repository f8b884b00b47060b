/**
 * Entry point for the lab parser. The web page loads this module separately from the rest of this directory.
 */
export * from './format/check';
export * from './format/collection';
export * from './demos/play-sides';
export * from './demos/play-what-if';
export * from './demos/read-demo';
export * from './format/what-if';
export * from './demos/what-if-choices';
export * from './format/problems';
export * from './format/read-lab';
export { sortOutFiles } from './format/used-files';
export * from './format/wanted';
export * from './built-in/library';
export * from './import/scenario-file';
export { realVariation } from './built-in/real-limits';
export { stepToResume } from './progress/released-steps';
export { SENTENCES } from '../sim/conditions';
export { parseScript, problemText } from '../sim/script';
export * from './format/po-files';
