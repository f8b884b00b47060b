/**
 * Entry point for the lab parser. The web page loads this module separately from the rest of this directory.
 */
export * from './check';
export * from './collection';
export * from './demos/play-sides';
export * from './demos/play-what-if';
export * from './demos/read-demo';
export * from './demos/what-if';
export * from './demos/what-if-choices';
export * from './format/problems';
export * from './format/read-lab';
export * from './format/wanted';
export * from './library';
export * from './import/scenario-file';
export * from './needs';
export { realVariation } from './real-limits';
export { stepToResume } from './released-steps';
export { SENTENCES } from '../sim/conditions';
export { parseScript, problemText } from '../sim/script';
export * from './translation/po-files';
