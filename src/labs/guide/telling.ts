/** Entry point for telling and repairing differences, which the page loads on demand. */
export { runsBehind } from './compared-runs';
export { repairsFor, repairStep, type Repair } from './repair';
export { blameText, consequenceText, goneText, settingOf, settingText, troubleText } from './words';
