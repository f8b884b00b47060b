/** Entry point for the effects and assumptions of steps, and their repairs, which the page loads on demand. */
export { awaitedProbes, followEffects } from '../effects/follow';
export { needsRehearsal, type Rehearsal } from '../effects/rehearsal';
export { repairsFor, repairStep, type Repair } from './repair';
export { NEW_WATCH, watchedScripts, watchStep, withTrouble, type Watch } from './watch';
export type { Situation } from './watch';
export { oneLine, troubleText } from './words';
