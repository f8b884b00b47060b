/** Entry point for the guide. */
export { needsRehearsal, type Rehearsal } from '../effects/rehearsal.ts';
export { survey } from '../effects/state.ts';
export { blameOf, commandText, isOwnChange, mayWriteFiles } from './blame.ts';
export { rehearsalFor, withChoices, writtenLab } from './choice.ts';
export { keyOf, type Difference } from './difference.ts';
export { guide, newAttempt, NEW_GUIDE, troubleOf, untoldSettings } from './guide.ts';
export { NOTE_WORDS } from './note-words.ts';
export { partsOfGoals, plainReason, shownGoals } from './shown-goals.ts';
export type { Guidance } from './guide.ts';
export type { GuideState, Observation } from './observation.ts';
