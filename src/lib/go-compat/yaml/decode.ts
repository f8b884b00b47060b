/**
 * Decoding of nodes into untyped values (go-yaml v3, decode.go), including merges, aliases and duplicate
 * keys.
 */
import { NO_BYTES, Nesting, decodeUtf8, fromBase64 } from '../../base/index.ts';
import { goQuote } from '../quote.ts';
import { YamlError } from './cursor.ts';
import type { YamlNode } from './nodes.ts';
import { GoDate, GoFloat, resolveScalar, type YamlScalarValue } from './resolve.ts';
import { YAML_DEPTH_MAX, YAML_TOO_DEEP } from './scanner.ts';

/** A decoded YAML value. A mapping is a plain object, or a Map if any of its keys is not a string. */
export type YamlData = YamlScalarValue | YamlData[] | YamlDict | Map<YamlScalarValue, YamlData>;
export interface YamlDict {
  [key: string]: YamlData;
}

const MERGES = 'map merge requires map or sequence of maps as the value';
const RESOLVED = ['!!bool', '!!int', '!!float', '!!null', '!!timestamp'];

/** Creates a mapping without a prototype, so that any key is safe to look up. */
export function newDict(): YamlDict {
  return Object.create(null) as YamlDict;
}

/**
 * The largest fraction of decoded values that may come from expanding aliases, which is go-yaml's defense against
 * "billion laughs" input. It falls from 99% to 10% as the number of `decoded` values grows.
 */
export function aliasShare(decoded: number): number {
  const low = 400_000;
  const high = 4_000_000;
  if (decoded <= low) return 0.99;
  return decoded >= high ? 0.1 : 0.99 - (0.89 * (decoded - low)) / (high - low);
}

export const isMergeKey = ({ kind, value, tag }: YamlNode): boolean =>
  kind === 'scalar' && value === '<<' && tag === '!!merge';

export class NodeDecoder {
  private readonly version: 3 | 4;
  /** Errors of the form "line N: ...". go-yaml keeps going and reports them all at once. */
  private readonly complaints: string[] = [];
  private readonly nesting = new Nesting(YAML_DEPTH_MAX, () => new YamlError(YAML_TOO_DEEP));
  private decoded = 0;
  private aliased = 0;
  private aliasDepth = 0;
  private readonly open = new Set<YamlNode>();

  constructor(version: 3 | 4 = 3) {
    this.version = version;
  }

  /** Throws if any errors were collected. */
  finish(): void {
    if (this.complaints.length === 0) return;
    if (this.version === 4) throw new YamlError(`construct errors: ${this.complaints.join('; ')}`);
    throw new YamlError(`unmarshal errors:\n  ${this.complaints.join('\n  ')}`);
  }

  value(node: YamlNode): YamlData {
    this.count();
    if (node.kind === 'alias') return this.follow(node, (target) => this.value(target));
    if (node.kind === 'scalar') return scalar(node);
    return this.nesting.within(() => {
      if (node.kind === 'sequence') return node.content.map((item) => this.value(item));
      return this.mapping(node);
    });
  }

  /** Returns the string under the key `name` in a mapping, or '' if the key is missing. */
  field(node: YamlNode, name: string, type: string): string {
    if (node.tag === '!!null') return '';
    if (node.kind !== 'mapping') {
      this.mismatch(node, type);
      return '';
    }
    if (!this.areUnique(node)) return '';
    const at = node.content.findIndex(({ value }, index) => index % 2 === 0 && value === name);
    const own = at < 0 ? undefined : node.content[at + 1]!;
    const found = own?.kind === 'alias' ? own.target : own;
    if (found === undefined || found.tag === '!!null') return '';
    if (found.kind === 'scalar') return found.value;
    this.mismatch(found, 'string');
    return '';
  }

  private mismatch({ line, tag, kind, value }: YamlNode, type: string): void {
    const short = value.length > 10 ? `${value.slice(0, 7)}...` : value;
    const shown = kind === 'scalar' ? ` \`${short}\`` : '';
    const verb = this.version === 4 ? 'construct' : 'unmarshal';
    this.complaints.push(`line ${line}: cannot ${verb} ${tag}${shown} into ${type}`);
  }

  private count(): void {
    this.decoded++;
    if (this.aliasDepth > 0) this.aliased++;
    const isMuch = this.aliased > 100 && this.decoded > 1000;
    if (isMuch && this.aliased / this.decoded > aliasShare(this.decoded))
      throw new YamlError('document contains excessive aliasing');
  }

  private follow<T>(alias: YamlNode, work: (target: YamlNode) => T): T {
    if (this.open.has(alias)) throw new YamlError(`anchor '${alias.value}' value contains itself`);
    this.open.add(alias);
    this.aliasDepth++;
    const value = this.nesting.within(() => work(alias.target!));
    this.aliasDepth--;
    this.open.delete(alias);
    return value;
  }

  private mapping(node: YamlNode): YamlData {
    const keys = node.content.filter((_child, at) => at % 2 === 0);
    const isOfTexts = keys.every(({ tag }) => tag === '!!str' || tag === '!!merge');
    const entries = new Map<YamlScalarValue, YamlData>();
    this.fill(entries, node);
    if (!isOfTexts) return entries;
    const dict = newDict();
    for (const [key, value] of entries) dict[String(key)] = value;
    return dict;
  }

  /**
   * Adds a mapping's entries to `entries`. Existing ones are kept, so a mapping's own keys take precedence
   * over those merged in with `<<`.
   */
  private fill(entries: Map<YamlScalarValue, YamlData>, node: YamlNode): void {
    if (!this.areUnique(node)) return;
    let merged: YamlNode | undefined;
    for (let at = 0; at < node.content.length; at += 2) {
      const key = node.content[at]!;
      const value = node.content[at + 1]!;
      if (isMergeKey(key)) {
        merged = value;
        continue;
      }
      const name = this.value(key);
      if (
        typeof name === 'object' &&
        name !== null &&
        !(name instanceof GoFloat || name instanceof GoDate)
      )
        throw new YamlError(`invalid map key: ${goSyntax(name)}`);
      if (!entries.has(name)) entries.set(name, this.value(value));
    }
    if (merged) this.merge(entries, merged);
  }

  private areUnique({ content }: YamlNode): boolean {
    const before = this.complaints.length;
    const seen = new Map<string, YamlNode>();
    for (let at = 0; at < content.length; at += 2) {
      const { kind, value, line } = content[at]!;
      const first = seen.get(`${kind} ${value}`);
      if (first)
        this.complaints.push(
          `line ${line}: mapping key ${goQuote(value)} already defined at line ${first.line}`,
        );
      else seen.set(`${kind} ${value}`, content[at]!);
    }
    return this.complaints.length === before;
  }

  private merge(entries: Map<YamlScalarValue, YamlData>, node: YamlNode): void {
    for (const item of node.kind === 'sequence' ? node.content : [node]) {
      const target = item.kind === 'alias' ? item.target! : item;
      if (target.kind !== 'mapping') throw new YamlError(MERGES);
      this.count();
      if (item.kind === 'alias') this.follow(item, () => this.fill(entries, target));
      else this.nesting.within(() => this.fill(entries, target));
    }
  }
}

function scalar({ tag, value, style }: YamlNode): YamlScalarValue {
  if (tag === '!!binary') {
    const clean = value.replace(/[\r\n]/g, '');
    if (clean.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(clean))
      throw new YamlError('!!binary value contains invalid base64 data');
    return decodeUtf8(fromBase64(clean) ?? NO_BYTES);
  }
  if (tag === '!!str' || !RESOLVED.includes(tag)) return value;
  const found = resolveScalar(value);
  if (found.tag === tag) return found.value;
  if (tag === '!!float' && found.tag === '!!int') return new GoFloat(Number(found.value));
  if (style !== 'plain' && found.tag === '!!str') return value;
  throw new YamlError(`cannot decode ${found.tag} \`${value}\` as a ${tag}`);
}

/** Formats a value in Go syntax, like Go's `%#v`. */
function goSyntax(value: YamlData): string {
  if (value === null) return 'interface {}(nil)';
  if (typeof value === 'string') return goQuote(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (value instanceof Map) return 'map[interface {}]interface {}{}';
  if (value instanceof GoFloat || value instanceof GoDate) return String(value);
  if (typeof value !== 'object') return String(value);
  const parts = Object.entries(value).map(([key, item]) => `${goQuote(key)}:${goSyntax(item)}`);
  return `map[string]interface {}{${parts.join(', ')}}`;
}
