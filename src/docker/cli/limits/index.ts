/** Pre-build check for the parts of a build that are not simulated. */
export { askBuildLimits } from './ask';
export { limitsText } from './words';
