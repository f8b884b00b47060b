/** Stories and their wording. The page loads them after the first command. */
export { beatsOf, withoutReason } from './beats.ts';
export { statementText, timeText } from './words.ts';
export { protocolBeats } from './protocol-beats.ts';
