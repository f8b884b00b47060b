/** Reading of a user's stack file into a plan for deploying it on a simulated swarm. */
export { composeIntro, composeText } from './compose-words.ts';
export { changedLines, editStack, type ChangedLine } from './edit.ts';
export { decodeStackFile, gatherFiles, withFile } from './gather.ts';
export type * from './plan.ts';
export { maskDeployment, maskInput, quoteMasker, type Masking } from './mask.ts';
export { conversionAfterRefusal, conversionOf, planRunning, readStack } from './read.ts';
export { STACK_LIMITS } from './refusal.ts';
export { WARNING_KINDS } from './warnings/warning.ts';
export { warningGroups } from './warnings/words.ts';
export {
  assumptionLines,
  errorText,
  messageText,
  questionText,
  type StackQuestion,
} from './words.ts';
