/** The programs in Ruby images. */
export { ruby } from './program.ts';
