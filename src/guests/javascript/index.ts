/** The programs in Node images. */
export { frontEnd } from './bundler/index.ts';
export { node } from './node.ts';
export { npm, npxProgram } from './npm.ts';
export { packedNode, pkg, pkgFetch } from './pkg.ts';
export { tsc } from './tsc.ts';
export { yarn } from './yarn.ts';
/** For shells of other programs. */
export { Shell } from './shell.ts';
