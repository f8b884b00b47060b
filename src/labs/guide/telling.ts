/** Entry point for telling and repairing differences, which the page loads on demand. */
export { runsBehind } from './compared-runs.ts';
export { repairsFor, repairStep, type Repair } from './repair.ts';
export {
  blameText,
  consequenceText,
  goneText,
  settingOf,
  settingText,
  troubleText,
} from './words.ts';
