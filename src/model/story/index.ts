/** Stories and their wording. The page loads them after the first command. */
export { beatsOf, withoutReason } from './beats';
export { statementText, timeText } from './words';
export { protocolBeats } from './protocol-beats';
