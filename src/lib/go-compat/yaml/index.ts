/** go-yaml v3: parsing, error messages and output. */
export { YamlError } from './cursor.ts';
export { NodeDecoder, aliasShare, newDict, type YamlData, type YamlDict } from './decode.ts';
export { YamlDocuments, type YamlNode } from './nodes.ts';
export { YAML_DEPTH_MAX, YAML_TOO_DEEP } from './scanner.ts';
export { GoDate, GoFloat } from './resolve.ts';
export { marshalYaml, sortedAsYaml } from './emitter.ts';
