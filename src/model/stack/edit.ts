/** Minimal edits to a stack file. Text outside the changed values is kept, including comments and line endings. */
import {
  Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  type Pair,
  type ParsedNode,
  type YAMLMap,
} from 'yaml';
import { isDict, type Dict } from '../../docker/cli/stack/loader.ts';
import { differences } from '../../lib/base/index.ts';
import type { EditValue, StackEdit } from './plan.ts';
import type { KeyPath } from './refusal.ts';

type Entry = Pair<ParsedNode, ParsedNode | null>;
type Change = Omit<StackEdit, 'value'> & { readonly value: unknown };

const parse = (text: string) =>
  parseDocument(text, { merge: true, uniqueKeys: false, logLevel: 'error' });
const entryOf = (map: YAMLMap, key: unknown) =>
  (map.items as Entry[]).find((item) => isScalar(item.key) && item.key.source === key);
const isBlockMap = (node: unknown): node is YAMLMap.Parsed => isMap(node) && !node.flow;
const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
const lineStart = (text: string, at: number) => text.slice(0, at).lastIndexOf('\n') + 1;
const columnOf = (text: string, at: number) => at - lineStart(text, at);
const splice = (text: string, from: number, to: number, added: string) =>
  text.slice(0, from) + added + text.slice(to);
const indented = (text: string, column: number) => text.replace(/^(?=.)/gm, ' '.repeat(column));

/** Formats a value. Strings such as `no` are quoted, because older Docker clients read YAML 1.1. */
export function toYaml(value: unknown, indent = 2, flow = false): string {
  const document = new Document(value, { compat: 'yaml-1.1', aliasDuplicateObjects: false, flow });
  return document.toString({
    indent,
    lineWidth: 0,
    blockQuote: false,
    flowCollectionPadding: false,
    doubleQuotedAsJSON: true,
  });
}

/** Makes an edit write a value as JSON, which is the usual form of a command or a port mapping. */
export const asJson = (value: unknown) =>
  parse(JSON.stringify(value)).contents as unknown as EditValue;

/** The offset after a node's last line. The parser's own range includes the comments that follow. */
function endOf(text: string, node: ParsedNode): number {
  if (isBlockMap(node)) return endOf(text, node.items.at(-1)!.value ?? node.items.at(-1)!.key);
  if (isSeq(node) && !node.flow) return endOf(text, node.items.at(-1)!);
  return text.indexOf('\n', node.range[1] - 1) + 1;
}

function withValue(old: unknown, change: Change): unknown {
  const [key, ...path] = change.path;
  if (key === undefined) return change.appends ? [old ?? [], change.value].flat() : change.value;
  if (change.value === undefined && !isDict(old)) return old;
  // Labels and variables can also be a list of KEY=VALUE.
  if (Array.isArray(old) && typeof change.value === 'string')
    return [...old.filter((item) => !String(item).startsWith(`${key}=`)), `${key}=${change.value}`];
  const dict = isDict(old) ? old : {};
  return { ...dict, [key]: withValue(dict[key], { ...change, path }) };
}

/** Applies a change within a block mapping. `data` is the mapping's value, including merged keys. */
function editMap(
  text: string,
  map: YAMLMap.Parsed,
  data: Dict,
  change: Change,
  step: number,
): string {
  const [key = '', ...path] = change.path;
  const inner = { ...change, path };
  const old = data[key];
  const value = withValue(old, inner);
  if (isSame(old, value)) return text;
  const column = columnOf(text, map.items[0]!.key.range[0]);
  const block = value === undefined ? '' : indented(toYaml({ [key]: value }, step), column);
  const entry = entryOf(map, key);
  if (!entry) return splice(text, endOf(text, map), endOf(text, map), block);

  const node = entry.value;
  const end = endOf(text, node ?? entry.key);
  if (isBlockMap(node) && path.length > 0 && !isSame(value, {}))
    return editMap(
      text,
      node,
      old as Dict,
      inner,
      columnOf(text, node.items[0]!.key.range[0]) - column,
    );
  if (isAlias(node) && isDict(old) && path.length > 0 && change.value !== undefined) {
    const own = toYaml({ [path[0]!]: (value as Dict)[path[0]!] }, step);
    const merged = splice(text, end, end, indented(`<<: *${node.source}\n${own}`, column + step));
    return splice(merged, node.range[0] - 1, node.range[1], '');
  }
  if (isSeq(node) && !node.flow && Array.isArray(value) && value.length > 0)
    return editList(text, node.items, old as unknown[], value, columnOf(text, node.range[0]));
  const isInline = isScalar(node)
    ? old !== null && !node.type?.startsWith('BLOCK')
    : isAlias(node) || node?.flow;
  if (node && isInline && value !== undefined)
    return splice(text, node.range[0], node.range[1], toYaml(value, step, true).trimEnd());
  const [keyStart, keyEnd] = entry.key.range;
  const comment = /^:( +#.*)/.exec(text.slice(keyEnd, end))?.[1] ?? '';
  return splice(
    text,
    lineStart(text, keyStart),
    end,
    block.replace('\n', () => `${comment}\n`),
  );
}

function editList(
  text: string,
  nodes: readonly ParsedNode[],
  old: unknown[],
  items: unknown[],
  column: number,
): string {
  const keys = (list: unknown[]) => list.map((item) => JSON.stringify(item));
  const offsets = [
    lineStart(text, text.lastIndexOf('-', nodes[0]!.range[0] - 1)),
    ...nodes.map((node) => endOf(text, node)),
  ];
  return differences(keys(old), keys(items)).reduceRight((edited, { fromA, toA, fromB, toB }) => {
    const added = toB > fromB ? indented(toYaml(items.slice(fromB, toB)), column) : '';
    return splice(edited, offsets[fromA]!, offsets[toA]!, added);
  }, text);
}

function applyChange(text: string, change: Change): string {
  const document = parse(text);
  // Docker's loader has already refused a file with excessive aliases.
  const data = document.toJS({ maxAliasCount: -1 }) as Dict;
  if (!isBlockMap(document.contents))
    return `${JSON.stringify(withValue(data, change), null, 2)}\n`;
  const { path, value } = change;
  const node = document.getIn(path);
  if (!isDict(value) || !isBlockMap(node)) return editMap(text, document.contents, data, change, 2);
  // Replace a mapping key by key, to keep the comments inside it.
  const keys = new Set([...Object.keys(value), ...node.items.map(({ key }) => String(key))]);
  return [...keys]
    .map((key) => ({ path: [...path, key], value: value[key] }))
    .reduce(applyChange, text);
}

/** Edits a valid stack file. A change inside an anchored mapping also applies to its aliases. */
export function editStack(text: string, edits: readonly StackEdit[]): string {
  const mark = text.startsWith('\ufeff') ? '\ufeff' : '';
  const newline = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  const plain = text.slice(mark.length).replace(/\r\n?/g, '\n');
  const isEnded = plain.endsWith('\n');
  const edited = edits.reduce(applyChange, isEnded ? plain : `${plain}\n`);
  return mark + (isEnded ? edited : edited.slice(0, -1)).replaceAll('\n', newline);
}

/** The value at a path of keys, with aliases and merged keys resolved. */
export const valueAt = (text: string, path: readonly string[]): unknown =>
  path.reduce<unknown>(
    (value, key) => (isDict(value) ? value[key] : undefined),
    parse(text).toJS({ maxAliasCount: -1 }),
  );

export interface ChangedLine {
  readonly kind: 'context' | 'removed' | 'added';
  /** The line's number in the old file. An added line has that of the line before it. */
  readonly line: number;
  readonly text: string;
}

/** The differences between two files, each after one line of context. */
export function changedLines(before: string, after: string): ChangedLine[] {
  const a = before.split(/\r\n?|\n/);
  const b = after.split(/\r\n?|\n/);
  return differences(a, b).flatMap(({ fromA, toA, fromB, toB }) => [
    ...(fromA > 0 ? [{ kind: 'context' as const, line: fromA, text: a[fromA - 1]! }] : []),
    ...a
      .slice(fromA, toA)
      .map((text, i) => ({ kind: 'removed' as const, line: fromA + i + 1, text })),
    ...b.slice(fromB, toB).map((text) => ({ kind: 'added' as const, line: toA, text })),
  ]);
}

export const syntaxErrorLine = (text: string): number | undefined =>
  parse(text).errors[0]?.linePos?.[0].line;

/** Returns a function that finds the line of a setting, or of its closest ancestor in the file. */
export function lineFinder(source: string): (path: KeyPath) => number {
  const text = source.replace(/\r\n?/g, '\n');
  const document = parse(text);
  const resolved = (node: unknown) => (isAlias(node) ? node.resolve(document) : node);
  const find = (node: unknown, key: unknown): Entry | undefined => {
    const map = resolved(node);
    return isMap(map) ? (entryOf(map, key) ?? find(entryOf(map, '<<')?.value, key)) : undefined;
  };
  return (path) => {
    let node: unknown = document.contents;
    let offset = 0;
    for (const key of path) {
      const entry = find(node, key);
      node = isSeq(node) ? node.items[Number(key)] : resolved(entry?.value);
      const start = entry?.key ?? node;
      if (isNode(start)) offset = start.range![0];
    }
    return text.slice(0, offset).split('\n').length;
  };
}
