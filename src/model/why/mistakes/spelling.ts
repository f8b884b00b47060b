/** Repairs within a line: punctuation, quotes, spaces and misspelled keys. */
import { distance, nearest } from '../../../lib/base/index.ts';
import type { Remark, Reading, Remedy } from './mistake.ts';
import type { Repair, Suspect } from './repair.ts';
import {
  childrenOf,
  isOpen,
  newRow,
  ownerOf,
  rewritten,
  shown,
  stepOf,
  parentOf,
  rowsAt,
  type Row,
  type Rows,
} from './rows.ts';
import { shapeInside, shapeUnder, type Shape } from './shapes.ts';

interface Rewrite {
  readonly cost: number;
  readonly reading: Reading;
  readonly remedy: Remedy;
  /** The row's new body. `shape` is that of the block that the row is in. */
  edit(row: Row, shape: Shape | undefined): string | undefined;
  /** The changes of indentation to try with it. */
  readonly shifts?: readonly number[];
}

const replacing = (from: RegExp, to: string) => (row: Row) => row.body.replace(from, to);

export const withValue = ({ body, value }: Row, next: string): string =>
  body.slice(0, body.length - value.length) + next;

export const quoted = (text: string): string =>
  /["\\]/.test(text) ? `'${text.replaceAll("'", "''")}'` : `"${text}"`;

export const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/, '$2');

const PLAIN: Readonly<Record<string, string>> = {
  '“': '"',
  '”': '"',
  '„': '"',
  '‘': "'",
  '’': "'",
  '–': '-',
  '—': '-',
  '•': '-',
  '：': ': ',
  '，': ',',
};
const TYPOGRAPHIC = new RegExp(`[${Object.keys(PLAIN).join('')}]`, 'g');

/** Variables and labels are a list of `NAME=value`, or a mapping. */
const takesPairs = (shape: Shape | undefined) => shape?.items && shape.named?.takesScalar;

function asAssignment({ isItem, key, value }: Row, shape: Shape | undefined) {
  if (!isItem || !key || !takesPairs(shape)) return undefined;
  const item = `${unquoted(key)}=${unquoted(value)}`;
  return `- ${/: | #|:$/.test(item) ? quoted(item) : item}`;
}

/** Adds the quote or bracket that one end of a value lacks. */
function closed(row: Row): string | undefined {
  const { value } = row;
  const isOdd = (mark: string) => value.split(mark).length % 2 === 0;
  const mark = ['"', "'"].find(isOdd);
  const bracket = /^\[[^\]]*$/.test(value) ? ']' : /^\{[^}]*$/.test(value) ? '}' : '';
  if (!mark) return withValue(row, value + bracket);
  if (value.startsWith('[')) {
    const item = new RegExp(`([[,] *)${mark}?([^,[\\]${mark}]+)${mark}?(?=[,\\]])`, 'g');
    return withValue(row, value.replace(item, `$1${mark}$2${mark}`));
  }
  return withValue(row, mark + value.replace(/^["']|["']$/g, '') + mark);
}

const REWRITES: readonly Rewrite[] = [
  {
    cost: 0.8,
    reading: 'typographic',
    remedy: 'retype',
    edit: ({ body }) => body.replace(TYPOGRAPHIC, (mark) => PLAIN[mark] ?? mark),
  },
  { cost: 0.8, reading: 'odd-space', remedy: 'spaces', edit: replacing(/[\u00a0\u3000]/g, ' ') },
  { cost: 0.9, reading: 'not-item', remedy: 'dash-space', edit: replacing(/^-(?=\S)/, '- ') },
  {
    cost: 1,
    reading: 'not-key',
    remedy: 'colon-space',
    edit: replacing(/^((?:- )?\w[\w.-]*|<<):(?=\S)/, '$1: '),
  },
  {
    cost: 1,
    reading: 'not-key',
    remedy: 'colon',
    edit: replacing(/^((?:- )?\w[\w.-]*|<<)(?=$| +[^\s=:])/, '$1:'),
  },
  { cost: 1, reading: 'unclosed', remedy: 'write', edit: closed },
  { cost: 1, reading: 'pair', remedy: 'equals', edit: asAssignment },
  {
    cost: 1.1,
    reading: 'pair',
    remedy: 'write',
    edit: ({ isItem, body }, shape) =>
      isItem && !takesPairs(shape) ? body.replace(/ *: */g, ':') : undefined,
  },
  {
    cost: 1.2,
    reading: 'not-item',
    remedy: 'dash',
    edit: (row) => (row.isItem || (row.key && isOpen(row)) ? undefined : `- ${row.body}`),
    shifts: [0, -1, -2],
  },
  {
    cost: 1.2,
    reading: 'item',
    remedy: 'no-dash',
    edit: ({ body, key }) => (key ? body.replace(/^- +/, '') : undefined),
    shifts: [0, 2],
  },
  // A single value on a line of its own is valid, but unusual.
  { cost: 2.5, reading: 'item', remedy: 'no-dash', edit: replacing(/^- +/, '') },
  {
    cost: 1.3,
    reading: 'not-key',
    remedy: 'write',
    edit: replacing(/^(?:- )?(\w[\w.-]*) *[=;] */, '$1: '),
  },
  {
    cost: 1.3,
    reading: 'syntax',
    remedy: 'write',
    edit: (row) =>
      row.value.startsWith('[') ? row.body.replace(/(["']) +(?=["'])/g, '$1, ') : undefined,
  },
  {
    cost: 2.4,
    reading: 'symbol',
    remedy: 'write',
    edit: (row) => {
      const own = row.isItem && row.key ? { ...row, value: row.body.replace(/^- +/, '') } : row;
      const isSpecial = /: |:$|^\*(?![\w-]+$)|^[&!%@`{|>]|^"[^]*\\/.test(own.value);
      const isValue = (row.isItem || row.key) && !own.value.startsWith('[');
      return isSpecial && isValue ? withValue(own, quoted(unquoted(own.value))) : undefined;
    },
  },
];

/** Each rewrite of the row, alone and with the siblings below it, which often have the same slip. */
function* rewrites({ rows, at, row, schema }: Suspect): Iterable<Repair> {
  const parent = parentOf(rows, at);
  const shape = shapeInside(schema, rows, parent);
  for (const rewrite of REWRITES) {
    const { cost, reading, remedy, shifts = [0] } = rewrite;
    const body = rewrite.edit(row, shape);
    if (body === undefined || body === row.body) continue;
    const remark = (): Remark => ({
      line: row.line,
      reading,
      remedy,
      text: shown(reading === 'pair' ? row.body.replace(/^- +/, '') : row.body),
      owner: ownerOf(rows, parent),
      to: shown(body),
    });
    const isAlike = ({ indent, isItem, key }: Row) =>
      indent === row.indent && isItem === row.isItem && !key === !row.key;
    const siblings = rowsAt(
      rows,
      childrenOf(rows, parent).filter((each) => each > at),
    ).filter(isAlike);
    for (const by of shifts.filter((each) => row.indent + each >= 0)) {
      const edited = (each: Row) =>
        rewritten(each, rewrite.edit(each, shape) ?? each.body, each.indent + by);
      yield { rows: rows.with(at, edited(row)), cost, remark };
      if (siblings.length === 0 || parent < 0) continue;
      const all = new Set([row, ...siblings]);
      const spread = rows.map((each) => (all.has(each) ? edited(each) : each));
      yield { rows: spread, cost: cost + 0.3, remark };
    }
  }
}

/** Indentation with tabs or no-break spaces, as a whole file has it after a paste. */
function* oddIndentation({ rows, row }: Suspect): Iterable<Repair> {
  const odd = /[^\S ]/.exec(row.text.slice(0, row.indent))?.[0];
  if (!odd) return;
  const reading = odd === '\t' ? 'tab' : 'odd-space';
  for (const width of odd === '\t' ? [stepOf(rows), 4, 8] : [1]) {
    const spaced = (each: Row) => {
      const start = each.text.slice(0, each.indent);
      if (!start.includes(odd)) return each;
      const indent = start.replaceAll(odd, ' '.repeat(width)).length;
      return { ...each, indent, text: ' '.repeat(indent) + each.text.slice(each.indent) };
    };
    yield {
      rows: rows.map(spaced),
      cost: 0.5,
      remark: () => ({ line: row.line, reading, remedy: 'spaces', text: shown(row.body) }),
    };
  }
}

/** A single value after a key that takes a list. */
function asList(rows: Rows, at: number, row: Row, shape: Shape | undefined): Rows | undefined {
  const { key, value, indent, line } = row;
  if (!key || row.isItem || !shape?.items || shape.takesScalar || /^($|[[{&*!|>])/.test(value))
    return undefined;
  const item = newRow(indent + stepOf(rows), `- ${value.replace(/^- */, '')}`, line);
  return rows.toSpliced(at, 1, rewritten(row, `${key}:`), item);
}

/** The allowed keys that a word could be meant as, each with its distance. */
function similarKeys(key: string, shape: Shape | undefined): (readonly [string, number])[] {
  const typed = key.toLowerCase();
  if (typed.startsWith('x-')) return [[`x${key.slice(1)}`, 1]];
  return [...(shape?.fields?.keys() ?? [])].flatMap((name) => {
    const isCut = typed.length >= 3 && (name.startsWith(typed) || typed.startsWith(name));
    if (nearest(typed, [name])) return [[name, distance(typed, name)] as const];
    return isCut ? [[name, 3] as const] : [];
  });
}

function* keys({ rows, at, row, schema, merged }: Suspect): Iterable<Repair> {
  const parent = parentOf(rows, at);
  const { key, line } = row;
  if (!key) return;
  const outer = shapeInside(schema, rows, parent);
  const shape = merged ?? (row.isItem ? outer?.items : outer);
  const list = asList(rows, at, row, shapeUnder(shape, key));
  if (list) {
    const text = shown(row.value);
    const remark = { line, reading: 'text', remedy: 'takes-list', text, owner: key } as const;
    yield { rows: list, cost: 1.5, remark: () => remark };
  }
  if (shapeUnder(shape, key)) return;
  for (const [to, apart] of similarKeys(key, shape)) {
    const renamed = rewritten(row, row.body.replace(key, to));
    const owner = ownerOf(rows, parent);
    const reading = owner ? 'unknown-key' : 'unknown-top-key';
    const remark = (): Remark => ({ line, reading, remedy: 'rename', text: key, owner, to });
    const cost = 0.7 + 0.3 * apart;
    const listed = asList(rows, at, renamed, shapeUnder(shape, to));
    yield { rows: listed ?? rows.with(at, renamed), cost, remark };
  }
}

/** An alias of an anchor that has a similar name. */
function* aliases({ rows, at, row }: Suspect): Iterable<Repair> {
  const name = /^\*([\w.-]+)$/.exec(row.value)?.[1];
  if (!name) return;
  const anchors = rows.slice(0, at).flatMap(({ value }) => /^&(\S+)/.exec(value)?.[1] ?? []);
  const meant = nearest(name, anchors);
  if (!meant || meant === name) return;
  const text = row.value;
  const to = `*${meant}`;
  yield {
    rows: rows.with(at, rewritten(row, withValue(row, to))),
    cost: 1,
    remark: () => ({ line: row.line, reading: 'unknown-anchor', remedy: 'write', text, to }),
  };
}

export const spellingRepairs = (suspect: Suspect): Repair[] =>
  [oddIndentation, keys, rewrites, aliases].flatMap((kind) => [...kind(suspect)]);
