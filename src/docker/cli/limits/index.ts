/** A check that runs before a build and finds the parts of the build that are not simulated. */
export { askBuildLimits } from './ask.ts';
export { limitsText, reportText } from './words.ts';
export { hasComposeFile, reportProject } from './project.ts';
