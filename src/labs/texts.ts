/** The door to what reads labs. The page loads it by itself, apart from the rest of this folder. */
export * from './check';
export * from './collection';
export * from './format/problems';
export * from './format/read-lab';
export * from './library';
export * from './import';
export * from './needs';
export { SENTENCES } from './sentences';
