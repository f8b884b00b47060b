/** The programs of Ruby's images. */
export { ruby } from './program';
