/** The single entry point of a simulated node, which hosts use to create machines. */
export { createMachine } from './machine.ts';
export { loadPart, type PartName } from '../../guests/index.ts';
export { hashHere, hashLargeWith } from '../../docker/engine/index.ts';

/** Downloads the simulator code that isn't needed to show the first shell prompt. */
export const loadDeferred = () => import('./deferred-code.ts');
