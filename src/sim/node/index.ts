/** The single entry point of a simulated node, which hosts use to create machines. */
export { createMachine } from './machine';
export { loadPart, type PartName } from '../../guests';
export { hashHere, hashLargeWith } from '../../docker/engine';

/** Downloads the simulator code that isn't needed to show the first shell prompt. */
export const loadDeferred = () => import('./deferred-code');
