/** A YAML file as lines with their indentation. Unlike a parse, this outline also exists for a broken file. */
import { oncePer } from '../../../lib/base/index.ts';

export interface Row {
  readonly text: string;
  /** Its number in the user's file. An added row has that of the row that it was added for. */
  readonly line: number;
  readonly indent: number;
  /** The text without indentation and comment. Empty within a block scalar. */
  readonly body: string;
  readonly isItem: boolean;
  readonly key: string | undefined;
  /** The text after the dash and the key. */
  readonly value: string;
}

export type Rows = readonly Row[];

const BODY = /^(?:"[^"]*"|'[^']*'|\S|\s+(?=[^\s#]))*/;
const KEY = /^([^\s"'[{]\S*?|"[^"]*"|'[^']*') *:(?: +|$)/;

function rowOf(text: string, line: number): Row {
  const indent = text.search(/\S|$/);
  const rest = text.slice(indent);
  const body = /^(#|---\s*$)/.test(rest) ? '' : (BODY.exec(rest)?.[0] ?? '');
  const dash = /^-( +|$)/.exec(body)?.[0] ?? '';
  const [start = '', key] = KEY.exec(body.slice(dash.length)) ?? [];
  const value = body.slice(dash.length + start.length);
  return { text, line, indent, body, isItem: dash !== '', key, value };
}

export function rowsOf(text: string): Rows {
  let literal = Infinity;
  return text.split('\n').map((each, i) => {
    const row = rowOf(each, i + 1);
    if (each.search(/[^ ]/) > literal || each.trim() === '') return { ...row, body: '' };
    const hasKeyAfterDash = row.isItem && row.key !== undefined;
    literal = /^[|>][-+\d]*$/.test(row.value) ? row.indent + (hasKeyAfterDash ? 2 : 0) : Infinity;
    return row;
  });
}

export const textOf = (rows: Rows): string => rows.map(({ text }) => text).join('\n');

export const newRow = (indent: number, body: string, line: number): Row =>
  rowOf(' '.repeat(indent) + body, line);

/** Keeps the row's comment. */
export const rewritten = (row: Row, body: string, indent = row.indent): Row =>
  newRow(indent, body + row.text.slice(row.indent + row.body.length), row.line);

export function shifted(row: Row, by: number): Row {
  if (row.text.trim() === '') return row;
  const indent = Math.max(0, row.indent + by);
  return { ...row, indent, text: ' '.repeat(indent) + row.text.slice(row.indent) };
}

/** Whether the row's value is on the lines below it, if anywhere. */
export const isOpen = ({ value }: Row): boolean => /^([&!]\S*)?$/.test(value);

/** Whether a row that is indented under this one could only continue its value. */
export const isComplete = (row: Row): boolean => !isOpen(row) && !(row.isItem && row.key);

/** A list may have the indentation of its key. */
const holds = (outer: Row, row: Row) =>
  outer.indent < row.indent ||
  (outer.indent === row.indent && row.isItem && !outer.isItem && isOpen(outer));

/** The index of each row's parent; -1 at the top level, and for rows without a body. */
export const parentsOf = oncePer((rows: Rows): readonly number[] => {
  const open: { row: Row; at: number }[] = [];
  return rows.map((row, at) => {
    if (row.body === '') return -1;
    open.length = open.findLastIndex((outer) => holds(outer.row, row)) + 1;
    const parent = open.at(-1)?.at ?? -1;
    open.push({ row, at });
    return parent;
  });
});

export const parentOf = (rows: Rows, at: number): number => parentsOf(rows)[at] ?? -1;

/** Empty for the top level, which is row -1. */
export const bodyAt = (rows: Rows, at: number): string => rows[at]?.body ?? '';
export const keyAt = (rows: Rows, at: number): string => rows[at]?.key ?? '';

/** The rows at these indexes, without the top level. */
export const rowsAt = (rows: Rows, indexes: readonly number[]): Row[] =>
  indexes.flatMap((at) => rows[at] ?? []);

/** The row and its ancestors, innermost first. */
export function lineage(rows: Rows, at: number): number[] {
  const parents = parentsOf(rows);
  const found: number[] = [];
  for (let each = at; each >= 0; each = parents[each] ?? -1) found.push(each);
  return found;
}

export const childrenOf = (rows: Rows, parent: number): number[] =>
  parentsOf(rows).flatMap((each, at) => (each === parent && bodyAt(rows, at) !== '' ? at : []));

export const childNamed = (rows: Rows, parent: number, key: string): number | undefined =>
  childrenOf(rows, parent).find((at) => rows[at]?.key === key);

/** The nearest row with a body in one direction; -1 if there is none. */
export function neighbor(rows: Rows, at: number, direction: 1 | -1): number {
  for (let each = at + direction; rows[each]; each += direction)
    if (bodyAt(rows, each)) return each;
  return -1;
}

/** The index after the last row that belongs to a row. With `isRun`, its later siblings belong to it too. */
export function endOf(rows: Rows, at: number, isRun = false): number {
  const first = rows[at];
  let end = at + 1;
  for (let each = end; first; each++) {
    const row = rows[each];
    if (!row) break;
    const isSibling = isRun && row.indent === first.indent && (row.isItem || !first.isItem);
    const isInside = row.text.trim() !== '' && (holds(first, row) || isSibling);
    if (isInside && (row.body || row.indent > first.indent)) end = each + 1;
    else if (row.body) break;
  }
  return end;
}

/** The key that a row's value belongs to: its own, or that of its list. */
export const ownerOf = (rows: Rows, at: number): string =>
  lineage(rows, at)
    .map((each) => keyAt(rows, each))
    .find(Boolean) ?? '';

/** The file's usual step of indentation. */
export const stepOf = oncePer((rows: Rows): number => {
  const counts = new Map([[2, 1.5]]);
  const parents = parentsOf(rows);
  for (const [at, row] of rows.entries()) {
    const parent = parents[at] ?? -1;
    const outer = rows[parent];
    if (!outer || neighbor(rows, parent, 1) !== at) continue;
    if (!isOpen(outer) || row.isItem || outer.isItem || /^ *[^\S ]/.test(row.text)) continue;
    counts.set(row.indent - outer.indent, (counts.get(row.indent - outer.indent) ?? 0) + 1);
  }
  return [...counts].reduce((best, each) => (each[1] > best[1] ? each : best))[0];
});

/** The number of rows that aren't indented as the file's others are. */
export function irregularity(rows: Rows, step: number): number {
  let count = 0;
  const parents = parentsOf(rows);
  for (const [at, row] of rows.entries()) {
    const outer = rows[parents[at] ?? -1];
    if (row.body === '') continue;
    const own = row.indent - (outer?.indent ?? 0);
    const usual = !outer ? [0] : outer.isItem ? [2, 2 + step] : [step];
    if (!usual.includes(own)) count += row.isItem && own === 0 ? 0.2 : 1;
  }
  return count;
}

/** Text that fits between backticks in a sentence. */
export function shown(text: string, most = 40): string {
  const plain = text.replaceAll('`', "'") || ' ';
  return plain.length > most ? `${plain.slice(0, most - 1)}…` : plain;
}

/** A row as a sentence names it. */
export const nameOf = (row: Row): string => shown(row.isItem ? row.body : (row.key ?? row.body));
