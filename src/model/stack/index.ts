/** Reading of a user's stack file into a plan for deploying it on a simulated swarm. */
export { composeIntro, composeText } from './compose-words';
export { changedLines, editStack, type ChangedLine } from './edit';
export { decodeStackFile, gatherFiles, withFile } from './gather';
export type * from './plan';
export { maskDeployment, maskInput, quoteMasker, type Masking } from './mask';
export { conversionAfterRefusal, conversionOf, planRunning, readStack } from './read';
export { STACK_LIMITS } from './refusal';
export { WARNING_KINDS } from './warnings/warning';
export { warningGroups } from './warnings/words';
export { assumptionLines, errorText, messageText, questionText, type StackQuestion } from './words';
