/**
 * YAML values as go-yaml v2 decodes them (decode.go): plain scalars follow YAML 1.1, merges apply in document
 * order, and aliases are copied, up to a limit.
 */
import { NO_BYTES, Nesting, decodeUtf8, fromBase64 } from '../../../lib/base/index.ts';
import {
  YAML_DEPTH_MAX,
  YAML_TOO_DEEP,
  YamlError,
  aliasShare,
  goQuote,
  resolveYaml,
  type YamlNode,
  type YamlNumber,
  type YamlScalar,
} from '../../../lib/go-compat/index.ts';

export type YamlValue = YamlScalar | readonly YamlValue[] | YamlMapping;
export type YamlMapping = Map<string | number | boolean | null, YamlValue>;

const MERGES = 'map merge requires map or sequence of maps as the value';

export function isNumber(value: YamlValue): value is YamlNumber {
  return typeof value === 'object' && value !== null && 'text' in value;
}

export class OldYamlDecoder {
  private readonly nesting = new Nesting(YAML_DEPTH_MAX, () => new YamlError(YAML_TOO_DEEP));
  private decoded = 0;
  private aliased = 0;
  private aliasDepth = 0;
  private readonly open = new Set<YamlNode>();

  value(node: YamlNode): YamlValue {
    this.decoded++;
    if (this.aliasDepth > 0) this.aliased++;
    const share = this.aliased / this.decoded;
    if (this.aliased > 100 && this.decoded > 1000 && share > aliasShare(this.decoded))
      throw new YamlError('document contains excessive aliasing');
    if (node.kind === 'alias') return this.follow(node, (target) => this.value(target));
    if (node.kind === 'scalar') return scalar(node);
    return this.nesting.within(() => {
      if (node.kind === 'sequence') return node.content.map((item) => this.value(item));
      const mapping: YamlMapping = new Map();
      this.fill(mapping, node);
      return mapping;
    });
  }

  private follow<T>(alias: YamlNode, work: (target: YamlNode) => T): T {
    const target = alias.target!;
    if (this.open.has(target)) throw new YamlError(`anchor '${alias.value}' value contains itself`);
    this.open.add(target);
    this.aliasDepth++;
    const value = this.nesting.within(() => work(target));
    this.aliasDepth--;
    this.open.delete(target);
    return value;
  }

  /**
   * Fills a mapping from a YAML node. A later key overrides an earlier one, even if it comes from a `<<`
   * merge.
   */
  private fill(mapping: YamlMapping, { content }: YamlNode): void {
    for (let at = 0; at < content.length; at += 2) {
      const key = content[at]!;
      const value = content[at + 1]!;
      if (key.tag === '!!merge') {
        this.merge(mapping, value);
        continue;
      }
      const name = this.value(key);
      if (Array.isArray(name) || name instanceof Map)
        throw new YamlError(`invalid map key: ${goSyntax(name)}`);
      mapping.set(isNumber(name) ? name.value : (name as string), this.value(value));
    }
  }

  private merge(mapping: YamlMapping, node: YamlNode): void {
    // When a YAML merge key (`<<`) lists several mappings, earlier ones take precedence.
    const items = node.kind === 'sequence' ? node.content.toReversed() : [node];
    for (const item of items)
      if (item.kind === 'alias') this.follow(item, (target) => this.mergeOne(mapping, target));
      else this.mergeOne(mapping, item);
  }

  private mergeOne(mapping: YamlMapping, node: YamlNode): void {
    if (node.kind !== 'mapping') throw new YamlError(MERGES);
    this.decoded++;
    this.nesting.within(() => this.fill(mapping, node));
  }
}

function scalar({ value: text, givenTag, style }: YamlNode): YamlScalar {
  const tag = givenTag.startsWith('!!') ? givenTag.slice(2) : undefined;
  if (tag === 'binary') return binary(text);
  if (tag === undefined || tag === 'str')
    return style === 'plain' && givenTag === '' ? resolveYaml(text) : text;
  const value = resolveYaml(text);
  if (tag === 'float' && isNumber(value)) return value;
  const found = tagOf(value);
  if (['int', 'float', 'bool', 'null'].includes(tag) && found !== tag)
    throw new YamlError(`cannot decode !!${found} \`${text}\` as a !!${tag}`);
  return value;
}

function tagOf(value: YamlScalar): string {
  if (value === null) return 'null';
  if (typeof value === 'object') return /^[-+]?\d+$/.test(value.text) ? 'int' : 'float';
  return typeof value === 'boolean' ? 'bool' : 'str';
}

function binary(text: string): string {
  const clean = text.replace(/\s/g, '');
  if (clean.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(clean))
    throw new YamlError('!!binary value contains invalid base64 data');
  return decodeUtf8(fromBase64(clean) ?? NO_BYTES);
}

/** Formats a value like Go's `%#v`. Numeric mapping keys are passed in as plain JavaScript numbers. */
function goSyntax(value: YamlValue | number): string {
  if (value === null) return 'interface {}(nil)';
  if (typeof value === 'string') return goQuote(value);
  if (typeof value === 'boolean' || typeof value === 'number') return String(value);
  if (isNumber(value)) return value.text;
  if (value instanceof Map) {
    const parts = [...value].map(
      ([key, item]) => `${goSyntax(key as YamlValue)}:${goSyntax(item)}`,
    );
    return `map[interface {}]interface {}{${parts.join(', ')}}`;
  }
  return `[]interface {}{${(value as readonly YamlValue[]).map(goSyntax).join(', ')}}`;
}
