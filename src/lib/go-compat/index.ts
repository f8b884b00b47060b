/**
 * The only public entry point of go-compat/: the output and parsing behavior of Go's libraries, for all code
 * that models Go programs.
 */
export * from './csv';
export * from './duration';
export * from './instant';
export * from './json-scanner';
export * from './json-shape';
export * from './json-text';
export * from './match';
export * from './media-type';
export * from './netip';
export * from './numbers';
export * from './output';
export * from './path';
export * from './quote';
export * from './strings';
export * from './tabwriter';
export { ArchiveError } from './tar-fields';
export { TarReader, isTar, readTar, readTarHead, type ReadEntry, type TarHead } from './tar-reader';
export { gnuHeaders, tarParts, writeTar, type TarEntry, type TarType } from './tar-writer';
export * from './template';
export * from './time';
export * from './units';
export * from './yaml-scalar';
export * from './yaml';
