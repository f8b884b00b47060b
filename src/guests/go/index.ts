/** The programs in golang images, and the binaries they build. */
export { air, goCommand } from './command/index.ts';
export { goProgram } from './run.ts';
