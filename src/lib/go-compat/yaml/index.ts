/** go-yaml v3: parsing, error messages and output. */
export { YamlError } from './cursor';
export { NodeDecoder, aliasShare, newDict, type YamlData, type YamlDict } from './decode';
export { YamlDocuments, type YamlNode } from './nodes';
export { YAML_DEPTH_MAX, YAML_TOO_DEEP } from './scanner';
export { GoDate, GoFloat } from './resolve';
export { marshalYaml, sortedAsYaml } from './emitter';
