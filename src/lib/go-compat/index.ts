/**
 * The only public entry point of go-compat/: the output and parsing behavior of Go's libraries, for all code
 * that models Go programs.
 */
export * from './csv.ts';
export * from './duration.ts';
export * from './instant.ts';
export * from './json-scanner.ts';
export * from './json-shape.ts';
export * from './json-text.ts';
export * from './match.ts';
export * from './media-type.ts';
export * from './netip.ts';
export * from './numbers.ts';
export * from './output.ts';
export * from './path.ts';
export * from './quote.ts';
export * from './strings.ts';
export * from './tabwriter.ts';
export { ArchiveError } from './tar-fields.ts';
export {
  TarReader,
  isTar,
  readTar,
  readTarHead,
  type ReadEntry,
  type TarHead,
} from './tar-reader.ts';
export { gnuHeaders, tarParts, writeTar, type TarEntry, type TarType } from './tar-writer.ts';
export * from './template/index.ts';
export * from './time.ts';
export * from './units.ts';
export * from './yaml-scalar.ts';
export * from './yaml/index.ts';
