/** Parser that turns YAML documents into node trees (libyaml's parser under go-yaml v3's `Node`). */
import { Nesting } from '../../base/index.ts';
import { YamlError, type Mark } from './cursor.ts';
import { resolveScalar } from './resolve.ts';
import {
  Scanner,
  YAML_DEPTH_MAX,
  YAML_TOO_DEEP,
  type ScalarStyle,
  type Token,
  type TokenType,
} from './scanner.ts';

export interface YamlNode {
  readonly kind: 'scalar' | 'mapping' | 'sequence' | 'alias';
  /** The short tag, such as `!!str`: either explicit or inferred from the text. */
  readonly tag: string;
  /** The explicit tag, or empty. */
  readonly givenTag: string;
  /** A scalar's text, or an alias's name. */
  readonly value: string;
  readonly style: ScalarStyle;
  /** One-based line number. */
  readonly line: number;
  /** For mappings, alternating keys and values. Consumers of the tree may remove entries. */
  content: YamlNode[];
  readonly target?: YamlNode;
}

const LONG = 'tag:yaml.org,2002:';
const shortTag = (tag: string) => (tag.startsWith(LONG) ? `!!${tag.slice(LONG.length)}` : tag);

interface Properties {
  readonly start: Mark;
  readonly tag: string;
  readonly anchor: string;
}

export class YamlDocuments {
  private readonly scanner: Scanner;
  private readonly nesting = new Nesting(
    YAML_DEPTH_MAX,
    () => new YamlError(YAML_TOO_DEEP, this.scanner.peek().start.line + 1),
  );
  private isFirst = true;
  private readonly anchors = new Map<string, YamlNode>();
  private handles = new Map<string, string>();

  constructor(text: string, version: 2 | 3 | 4 = 3) {
    this.scanner = new Scanner(text, version);
  }

  /** Parses the next document; returns undefined after the last one. */
  next(): YamlNode | undefined {
    const { scanner } = this;
    if (this.is('stream-start')) scanner.next();
    if (!this.isFirst) while (this.is('document-end')) scanner.next();
    const isBare =
      this.isFirst && !this.is('version', 'tag-directive', 'document-start', 'stream-end');
    this.isFirst = false;
    if (this.is('stream-end')) return undefined;
    this.readDirectives();
    if (!isBare) {
      if (!this.is('document-start')) throw this.refuse('did not find expected <document start>');
      scanner.next();
    }
    const isEmpty =
      !isBare &&
      this.is('version', 'tag-directive', 'document-start', 'document-end', 'stream-end');
    const node = isEmpty ? this.empty(scanner.peek().start) : this.node(true, false);
    if (this.is('document-end')) scanner.next();
    return node;
  }

  private is(one: TokenType, ...others: readonly TokenType[]): boolean {
    const { type } = this.scanner.peek();
    return type === one || others.includes(type);
  }

  private refuse(words: string, start?: Mark, name = ''): YamlError {
    const at = this.scanner.peek().start;
    return new YamlError(words, start?.line ?? 0, at.line, {
      stage: 'parser',
      at,
      within: start && { name, start },
    });
  }

  private readDirectives(): void {
    this.handles = new Map();
    let hasVersion = false;
    while (this.is('version', 'tag-directive')) {
      const { type, value, suffix } = this.scanner.peek();
      if (type === 'version') {
        if (hasVersion) throw this.refuse('found duplicate %YAML directive');
        if (value !== '1.1') throw this.refuse('found incompatible YAML document');
        hasVersion = true;
      } else if (this.handles.has(value)) throw this.refuse('found duplicate %TAG directive');
      else this.handles.set(value, suffix);
      this.scanner.next();
    }
    if (!this.handles.has('!')) this.handles.set('!', '!');
    if (!this.handles.has('!!')) this.handles.set('!!', LONG);
  }

  private make(
    kind: YamlNode['kind'],
    { start, tag, anchor }: Properties,
    more: Partial<YamlNode> = {},
  ): YamlNode {
    const isTagged = tag !== '' && tag !== '!';
    const kindTag = kind === 'mapping' ? '!!map' : '!!seq';
    const own = kind === 'scalar' && !isTagged ? scalarTag(more) : kindTag;
    const { value = '', style = 'plain', target } = more;
    const node: YamlNode = {
      kind,
      tag: isTagged ? shortTag(tag) : (more.tag ?? own),
      givenTag: isTagged ? shortTag(tag) : '',
      value,
      style,
      line: start.line + 1,
      content: [],
      ...(target ? { target } : {}),
    };
    if (anchor !== '') this.anchors.set(anchor, node);
    return node;
  }

  private empty(start: Mark): YamlNode {
    return this.make('scalar', { start, tag: '', anchor: '' });
  }

  private node(isBlock: boolean, mayBeIndentless: boolean): YamlNode {
    return this.nesting.within(() => {
      if (this.is('alias')) return this.alias(this.scanner.next());
      const properties = this.properties();
      const { start, tag, anchor } = properties;
      const { type, value, style } = this.scanner.peek();
      if (mayBeIndentless && type === '-')
        return this.fill(this.make('sequence', properties), () => this.indentless());
      if (type === 'scalar') {
        this.scanner.next();
        return this.make('scalar', properties, { value, style });
      }
      if (type === '[')
        return this.collect('sequence', properties, (from) => this.flowSequence(from));
      if (type === '{')
        return this.collect('mapping', properties, (from) => this.flowMapping(from));
      if (isBlock && type === 'block-sequence')
        return this.collect('sequence', properties, (from) => this.blockSequence(from));
      if (isBlock && type === 'block-mapping')
        return this.collect('mapping', properties, (from) => this.blockMapping(from));
      if (tag !== '' || anchor !== '') return this.make('scalar', properties);
      throw this.refuse(
        'did not find expected node content',
        start,
        isBlock ? 'a block node' : 'a flow node',
      );
    });
  }

  private fill(node: YamlNode, content: () => Iterable<YamlNode>): YamlNode {
    for (const child of content()) node.content.push(child);
    return node;
  }

  /**
   * Parses a mapping or sequence, starting at its opening token. If the collection is unterminated, the error
   * reports that token's line.
   */
  private collect(
    kind: 'mapping' | 'sequence',
    properties: Properties,
    content: (from: Mark) => Iterable<YamlNode>,
  ): YamlNode {
    const node = this.make(kind, properties);
    const { start } = this.scanner.next();
    return this.fill(node, () => content(start));
  }

  private alias({ value, start }: Token): YamlNode {
    const target = this.anchors.get(value);
    if (!target)
      throw new YamlError(`unknown anchor '${value}' referenced`, 0, 0, {
        stage: 'composer',
        at: start,
      });
    return this.make('alias', { start, tag: '', anchor: '' }, { value, target, tag: target.tag });
  }

  private properties(): Properties {
    const { start, type: first } = this.scanner.peek();
    if (first !== 'anchor' && first !== 'tag') return { start, tag: '', anchor: '' };
    let anchor = '';
    let tag = '';
    for (const type of this.is('anchor')
      ? (['anchor', 'tag'] as const)
      : (['tag', 'anchor'] as const)) {
      if (!this.is(type)) continue;
      if (type === 'tag') tag = this.tagOf(this.scanner.peek(), start);
      const token = this.scanner.next();
      if (type === 'anchor') anchor = token.value;
    }
    return { start, tag, anchor };
  }

  private tagOf({ value, suffix, start: at }: Token, start: Mark): string {
    if (value === '') return suffix;
    const prefix = this.handles.get(value);
    if (prefix === undefined)
      throw new YamlError('found undefined tag handle', start.line, at.line);
    return prefix + suffix;
  }

  // --- generators for the items of each sequence and mapping syntax

  private *blockSequence(from: Mark): Iterable<YamlNode> {
    while (this.is('-')) {
      const { end } = this.scanner.next();
      yield this.is('-', 'block-end') ? this.empty(end) : this.node(true, false);
    }
    if (!this.is('block-end'))
      throw this.refuse("did not find expected '-' indicator", from, 'a block collection');
    this.scanner.next();
  }

  /** Parses a sequence whose dashes are at the same indentation as its key. */
  private *indentless(): Iterable<YamlNode> {
    while (this.is('-')) {
      const { end } = this.scanner.next();
      const isEmpty = this.is('-', 'key', 'value', 'block-end');
      yield isEmpty ? this.empty(end) : this.node(true, false);
    }
  }

  private *blockMapping(from: Mark): Iterable<YamlNode> {
    const part = (end: Mark) =>
      this.is('key', 'value', 'block-end') ? this.empty(end) : this.node(true, true);
    while (this.is('key')) {
      yield part(this.scanner.next().end);
      yield this.is('value')
        ? part(this.scanner.next().end)
        : this.empty(this.scanner.peek().start);
    }
    if (!this.is('block-end'))
      throw this.refuse('did not find expected key', from, 'a block mapping');
    this.scanner.next();
  }

  private *flowSequence(from: Mark): Iterable<YamlNode> {
    for (let isFirst = true; !this.is(']'); isFirst = false) {
      if (!isFirst) {
        if (!this.is(','))
          throw this.refuse("did not find expected ',' or ']'", from, 'a flow sequence');
        this.scanner.next();
      }
      if (this.is('key')) yield this.pair();
      else if (!this.is(']')) yield this.node(false, false);
    }
    this.scanner.next();
  }

  /** Parses a key-value pair inside a flow sequence, as in `[a: b]`, into a mapping with one entry. */
  private pair(): YamlNode {
    const { start } = this.scanner.next();
    const pair = this.make('mapping', { start, tag: '', anchor: '' });
    const isEnd = () => this.is(',', ']');
    const here = () => this.empty(this.scanner.peek().start);
    pair.content.push(this.is('value') || isEnd() ? here() : this.node(false, false));
    if (this.is('value')) {
      this.scanner.next();
      pair.content.push(isEnd() ? here() : this.node(false, false));
    } else pair.content.push(here());
    return pair;
  }

  private *flowMapping(from: Mark): Iterable<YamlNode> {
    const here = () => this.empty(this.scanner.peek().start);
    for (let isFirst = true; !this.is('}'); isFirst = false) {
      if (!isFirst) {
        if (!this.is(','))
          throw this.refuse("did not find expected ',' or '}'", from, 'a flow mapping');
        this.scanner.next();
      }
      if (this.is('key')) {
        this.scanner.next();
        yield this.is('value', ',', '}') ? here() : this.node(false, false);
        if (this.is('value')) {
          this.scanner.next();
          yield this.is(',', '}') ? here() : this.node(false, false);
        } else yield here();
      } else if (!this.is('}')) {
        yield this.node(false, false);
        yield here();
      }
    }
    this.scanner.next();
  }
}

function scalarTag({ value = '', style = 'plain' }: Partial<YamlNode>): string {
  if (style !== 'plain') return '!!str';
  return value === '<<' ? '!!merge' : resolveScalar(value).tag;
}
