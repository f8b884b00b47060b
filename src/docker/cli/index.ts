/**
 * The docker command line: one program over system calls, which talks to the engine's API only.
 */
export { composeOf } from './standalone';
export { dockerOf } from './program';
export { askBuildLimits, limitsText } from './limits';
export { lookAtProjects, type Origins } from './compose/preview';
export { root as dockerCommands } from './commands';
export { commandsOf } from './tree';
export type { Command, Flag, Group } from './command';
