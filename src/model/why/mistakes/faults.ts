/** The first place at which a file isn't YAML, or doesn't have the structure that the schema asks for. */
import { YamlDocuments, YamlError, type YamlNode } from '../../../lib/go-compat/index.ts';
import { textOf, newRow, type Row, type Rows } from './rows.ts';
import { isFree, shapeUnder, type Shape } from './shapes.ts';

export interface Fault {
  readonly row: Row;
  readonly kind: 'syntax' | 'unknown-key' | 'duplicate' | 'empty' | 'text' | 'item' | 'pair';
  /** The key in question, and the key whose value it is or is in. */
  readonly key?: string;
  readonly owner?: string;
  /** What the schema takes there. */
  readonly shape?: Shape;
  /** The first of two equal keys. */
  readonly twin?: Row;
}

export interface Grammar {
  readonly schema: Shape;
  /** An override file may leave a key empty. */
  readonly isOverride: boolean;
}

export interface Survey {
  readonly fault: Fault | undefined;
  /** The number of rows that only continue the value above them. */
  readonly folded: number;
}

class Walk {
  private readonly rows: Rows;
  private readonly isOverride: boolean;
  readonly faults: Fault[] = [];
  /** An anchor is checked once for each shape that it is used as. */
  private readonly seen = new Map<YamlNode, Set<Shape>>();

  constructor(rows: Rows, isOverride: boolean) {
    this.rows = rows;
    this.isOverride = isOverride;
  }

  private rowAt({ line }: YamlNode): Row {
    return this.rows[line - 1] ?? this.rows.at(-1) ?? newRow(0, '', line);
  }

  /** `holder` is the node of the value's key. */
  value(node: YamlNode, shape: Shape, holder?: YamlNode): void {
    if (node.target) {
      const shapes = this.seen.get(node.target) ?? new Set();
      if (shapes.has(shape)) return;
      this.seen.set(node.target, shapes.add(shape));
      return this.value(node.target, shape, holder);
    }
    if (node.givenTag !== '') return;
    const owner = holder?.value ?? '';
    const add = (kind: Fault['kind'], at = node) =>
      void this.faults.push({ row: this.rowAt(at), kind, owner, shape });
    if (node.kind === 'mapping') return shape.fields ? this.keys(node, shape, holder) : add('pair');
    if (node.kind === 'sequence') {
      if (!shape.items) return add('item');
      for (const item of node.content) this.value(item, shape.items, holder);
    } else if (node.tag !== '!!null') {
      if (!shape.takesScalar) add('text');
    } else if (holder && !shape.takesNull && !this.isOverride) add('empty');
  }

  private keys(node: YamlNode, shape: Shape, holder: YamlNode | undefined): void {
    const owner = holder?.value ?? '';
    const known = new Map<string, YamlNode>();
    const pairs = node.content.flatMap((key, i) => {
      const value = node.content[i + 1];
      return i % 2 === 0 && value ? [[key, value] as const] : [];
    });
    for (const [name, value] of pairs) {
      const key = name.value;
      const row = this.rowAt(name);
      const twin = known.get(key);
      const inner = shapeUnder(shape, key);
      known.set(key, name);
      if (twin) this.faults.push({ row, kind: 'duplicate', key, owner, twin: this.rowAt(twin) });
      else if (name.tag === '!!merge')
        for (const each of value.kind === 'sequence' ? value.content : [value])
          this.value(each, shape, holder);
      else if (!inner) this.faults.push({ row, kind: 'unknown-key', key, owner, shape });
      // An alias could make a free value endless, and its anchor has been checked already.
      else if (!isFree(inner) || !value.target) this.value(value, inner, name);
    }
  }
}

function parse(rows: Rows): YamlNode[] | YamlError {
  const documents = new YamlDocuments(textOf(rows));
  const nodes: YamlNode[] = [];
  try {
    for (let node = documents.next(); node; node = documents.next()) nodes.push(node);
  } catch (error) {
    if (error instanceof YamlError) return error;
    throw error;
  }
  return nodes;
}

function countFolded(rows: Rows, documents: readonly YamlNode[]): number {
  const starts = new Set<number>();
  const open = [...documents];
  for (let node = open.pop(); node; node = open.pop()) {
    starts.add(node.line);
    for (const child of node.content) open.push(child);
  }
  return rows.filter(({ body }, at) => body !== '' && !starts.has(at + 1)).length;
}

/** A file with a syntax error is checked up to that error, because an earlier fault often causes it. */
export function survey(whole: Rows, { schema, isOverride }: Grammar, isCut = false): Survey {
  let rows = whole;
  let parsed = parse(whole);
  let syntax: Fault | undefined;
  while (parsed instanceof YamlError) {
    const at = Math.max(1, Math.min(parsed.line, rows.length)) - 1;
    const row = rows[at];
    if (row) syntax = { row, kind: 'syntax' };
    rows = rows.slice(0, at);
    parsed = parse(rows);
  }
  const walk = new Walk(rows, isOverride);
  for (const document of parsed) walk.value(document, schema);
  const last = syntax || isCut ? rows.findLast(({ body }) => body !== '') : undefined;
  const fault = walk.faults
    .filter(({ kind, row }) => kind !== 'empty' || row !== last)
    .reduce<Fault | undefined>(
      (first, each) => (first && first.row.line <= each.row.line ? first : each),
      syntax,
    );
  return { fault, folded: countFolded(rows, parsed) };
}
