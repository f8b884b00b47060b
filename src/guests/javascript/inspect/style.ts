/** How `util.inspect` writes text and where it breaks lines. */
import { squareRoot, wordTable } from '../../../lib/base/index.ts';
import type { JsObject } from '../values.ts';

export interface InspectOptions {
  depth: number;
  colors: boolean;
  showHidden: boolean;
  customInspect: boolean;
  compact: number | boolean;
  breakLength: number;
  maxArrayLength: number;
  maxStringLength: number;
  sorted: boolean;
  getters: boolean;
}
export const DEFAULTS: Readonly<InspectOptions> = Object.freeze({
  depth: 2,
  colors: false,
  showHidden: false,
  customInspect: true,
  compact: 3,
  breakLength: 80,
  maxArrayLength: 100,
  maxStringLength: 10_000,
  sorted: false,
  getters: false,
});

export type StyleName =
  | 'special'
  | 'number'
  | 'bigint'
  | 'boolean'
  | 'undefined'
  | 'null'
  | 'string'
  | 'symbol'
  | 'date'
  | 'regexp';
const COLORS: Readonly<Record<StyleName, readonly [number, number]>> = {
  special: [36, 39],
  number: [33, 39],
  bigint: [33, 39],
  boolean: [33, 39],
  undefined: [90, 39],
  null: [1, 22],
  string: [32, 39],
  symbol: [32, 39],
  date: [35, 39],
  regexp: [31, 39],
};

/** What one call of `inspect` keeps in mind. */
export interface Context {
  readonly options: InspectOptions;
  readonly above: JsObject[];
  readonly circular: Map<JsObject, number>;
  indent: number;
  /** How deep the innermost object was. */
  deepest: number;
}

export function colored(c: Context, text: string, style: StyleName): string {
  if (!c.options.colors) return text;
  const [on, off] = COLORS[style];
  return `\u001b[${on}m${text}\u001b[${off}m`;
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\b': '\\b',
  '\f': '\\f',
  '\v': '\\v',
  '\\': '\\\\',
});

/** In the quotes that need no escaping, if there are such. */
export function quote(text: string): string {
  let mark = "'";
  if (text.includes("'")) {
    if (!text.includes('"')) mark = '"';
    else if (!text.includes('`') && !text.includes('${')) mark = '`';
  }
  const body = text.replace(
    /[\0-\x1f\x27\\\x7f-\x9f]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g,
    (char) => {
      if (char === "'") return mark === "'" ? "\\'" : char;
      const code = char.charCodeAt(0);
      const hex = code.toString(16).toUpperCase();
      return ESCAPES[char] ?? (code > 255 ? `\\u${hex}` : `\\x${hex.padStart(2, '0')}`);
    },
  );
  return mark + body + mark;
}

const widthOf = (c: Context, text: string): number =>
  (c.options.colors ? text.replace(/\u001b\[\d+m/g, '') : text).length;

/** Many short items of an array stand in columns. `right`: they are all numbers. */
function inColumns(c: Context, parts: readonly string[], hasMore: boolean, right: boolean) {
  const count = hasMore ? parts.length - 1 : parts.length;
  const widths = parts.slice(0, count).map((part) => widthOf(c, part));
  const total = widths.reduce((sum, width) => sum + width + 2, 0);
  const widest = Math.max(...widths) + 2;
  const { breakLength, compact } = c.options;
  if (widest * 3 + c.indent >= breakLength || (total / widest <= 5 && widest > 8)) return parts;
  const bias = squareRoot(widest - total / parts.length);
  const biased = Math.max(widest - 3 - bias, 1);
  const columns = Math.min(
    Math.round(squareRoot(2.5 * biased * count) / biased),
    Math.floor((breakLength - c.indent) / widest),
    Number(compact) * 4,
    15,
  );
  if (columns <= 1) return parts;
  const columnWidths = Array.from({ length: columns }, (_, column) =>
    Math.max(...widths.filter((_width, i) => i % columns === column), 0),
  );
  const rows: string[] = [];
  for (let start = 0; start < count; start += columns) {
    const row = parts.slice(start, Math.min(start + columns, count));
    const cells = row.map((part, i) => {
      const isLast = i === row.length - 1;
      const text = isLast ? part : `${part}, `;
      const room = columnWidths[i]! - widths[start + i]!;
      if (right) return ' '.repeat(room) + text;
      return isLast ? text : text + ' '.repeat(room);
    });
    rows.push(cells.join(''));
  }
  if (hasMore) rows.push(parts[count]!);
  return rows;
}

export interface Shape {
  readonly base: string;
  readonly open: string;
  readonly close: string;
  readonly isArray: boolean;
  readonly hasMore: boolean;
  readonly allNumbers: boolean;
  readonly depth: number;
}

/** On one line if it is short and holds little, else each part on a line of its own. */
export function layOut(c: Context, given: readonly string[], shape: Shape): string {
  const { base, open, close } = shape;
  const { compact, breakLength } = c.options;
  const first = base === '' ? '' : `${base} `;
  const pad = `\n${' '.repeat(c.indent)}`;
  let parts = given;
  const fits = (start: number) =>
    parts.reduce((sum, part) => sum + widthOf(c, part), parts.length + start) <= breakLength &&
    parts.length * 2 + start <= breakLength &&
    !base.includes('\n');
  if (compact === true) {
    if (fits(0)) return `${open}${base === '' ? '' : ` ${base}`} ${parts.join(', ')} ${close}`;
    return `${open}${first === '' ? ' ' : ` ${base}${pad}  `}${parts.join(`,${pad}  `)} ${close}`;
  }
  if (typeof compact === 'number' && compact >= 1) {
    if (shape.isArray && parts.length > 6)
      parts = inColumns(c, parts, shape.hasMore, shape.allNumbers);
    if (c.deepest - shape.depth < compact && parts.length === given.length) {
      const start = parts.length + c.indent + open.length + base.length + 10;
      const text = parts.join(', ');
      if (fits(start) && !text.includes('\n')) return `${first}${open} ${text} ${close}`;
    }
  }
  return `${first}${open}${pad}  ${parts.join(`,${pad}  `)}${pad}${close}`;
}
