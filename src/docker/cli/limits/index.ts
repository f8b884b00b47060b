/** What of a build is not simulated, asked before it. */
export { askBuildLimits, type PlannedBuild } from './ask';
export { limitsText } from './words';
