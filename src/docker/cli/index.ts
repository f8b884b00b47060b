/** The docker CLI: a single program that runs on system calls and talks only to the Engine API. */
export { composeOf } from './standalone.ts';
export { asRelease } from './release.ts';
export { dockerOf } from './program.ts';
export {
  askBuildLimits,
  hasComposeFile,
  limitsText,
  reportProject,
  reportText,
} from './limits/index.ts';
export { lookAtProjects, type Origins } from './compose/preview/index.ts';
export { root as dockerCommands } from './commands/index.ts';
export { commandsOf } from './tree.ts';
export type { Command, Flag, Group } from './command.ts';
export { readDockerLine } from './read-line.ts';
export { ctr } from './ctr.ts';
