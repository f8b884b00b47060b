/** Entry point for the guide. */
export { needsRehearsal, type Rehearsal } from '../effects/rehearsal';
export { survey } from '../effects/state';
export { blameOf, commandText, isOwnChange, mayWriteFiles } from './blame';
export { rehearsalFor, withChoices, writtenLab } from './choice';
export { keyOf, type Difference } from './difference';
export { guide, newAttempt, NEW_GUIDE, troubleOf, untoldSettings } from './guide';
export { NOTE_WORDS } from './note-words';
export { partsOfGoals, plainReason, shownGoals } from './shown-goals';
export type { Guidance } from './guide';
export type { GuideState, Observation } from './observation';
