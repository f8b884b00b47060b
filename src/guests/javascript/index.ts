/** The programs in Node images. */
export { frontEnd } from './bundler';
export { node } from './node';
export { npm, npxProgram } from './npm';
export { packedNode, pkg, pkgFetch } from './pkg';
export { tsc } from './tsc';
export { yarn } from './yarn';
/** For shells of other programs. */
export { Shell } from './shell';
