/** The programs in golang images, and the binaries they build. */
export { air, goCommand } from './command';
export { goProgram } from './run';
