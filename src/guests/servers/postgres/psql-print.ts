/** How psql shows results and errors. */
import type { Answer } from './connection.ts';
import { isNumberType, type ErrorFields } from './protocol.ts';
import type { Format } from './psql-options.ts';
import { aligned } from './table-text.ts';

export interface Shown {
  readonly title?: string;
  /** Stands under the table in place of the number of rows. */
  readonly lines?: readonly string[];
}

export function resultText(
  { columns = [], rows }: Answer,
  format: Format,
  { title, lines }: Shown = {},
): string {
  const filled = rows.map((row) => row.map((value) => value ?? format.missing));
  const names = columns.map((column) => column.name);
  if (format.isCsv) return [...(format.isBare ? [] : [names]), ...filled].map(csvLine).join('');
  if (format.isExpanded) return expanded(names, filled, format);
  const count = format.hasFooter ? [`(${rows.length} ${rows.length === 1 ? 'row' : 'rows'})`] : [];
  if (!format.isAligned) {
    const all = format.isBare
      ? filled
      : [...(title === undefined ? [] : [[title]]), names, ...filled];
    const foot = format.isBare ? [] : (lines ?? count);
    return [...all.map((row) => row.join(format.separator)), ...foot]
      .map((line) => `${line}\n`)
      .join('');
  }
  return aligned({
    columns: columns.map(({ name, oid }) => ({ name, isNumber: isNumberType(oid) })),
    rows: filled,
    isBare: format.isBare,
    foot: lines ?? count,
    ...(title !== undefined && { title }),
  });
}

const csvLine = (row: readonly string[]) =>
  `${row.map((value) => (/[",\n\r]/.test(value) || value === '\\.' ? `"${value.replaceAll('"', '""')}"` : value)).join(',')}\n`;

const wide = (text: string) => [...text].length;
/** A table may have more lines than a function of the host takes arguments. */
const widest = (texts: readonly string[]) =>
  texts.reduce((most, text) => Math.max(most, wide(text)), 0);

/** `\x`: a record a block, a column a line. */
function expanded(
  names: readonly string[],
  rows: readonly (readonly string[])[],
  { isAligned, isBare, separator }: Format,
): string {
  if (!isAligned)
    return rows
      .map((row) => row.map((value, i) => `${names[i]}${separator}${value}\n`).join(''))
      .join('\n');
  if (rows.length === 0 || names.length === 0)
    return isBare ? '' : `(${rows.length} row${rows.length === 1 ? '' : 's'})\n\n`;
  const left = widest(names);
  const right = widest(rows.flatMap((row) => row.flatMap((value) => value.split('\n'))));
  let text = '';
  for (const [i, row] of rows.entries()) {
    const head = `-[ RECORD ${i + 1} ]`;
    const rule = `${'-'.repeat(left + 1)}+${'-'.repeat(right + 1)}`;
    if (!isBare) text += `${head}${rule.slice(head.length)}\n`;
    else if (i > 0) text += '\n';
    for (const [at, value] of row.entries()) {
      const lines = value.split('\n');
      for (const [line, part] of lines.entries()) {
        const name = line === 0 ? names[at]! : '';
        const goesOn = line < lines.length - 1;
        const before = `${name}${' '.repeat(left - wide(name))} ${line === 0 ? '|' : '|'} `;
        text += goesOn
          ? `${before}${part}${' '.repeat(right - wide(part))}+\n`
          : `${before}${part}\n`;
      }
    }
  }
  return `${text}\n`;
}

/** How much of a long line is shown, and how much of it behind the place at least. */
const LINE_MAX = 60;
const BEHIND_MIN = 10;

/** An error with the line that it is about, and a mark under the place. */
export function errorText(error: ErrorFields, statement: string): string {
  let text = `${error['S']}:  ${error['M']}\n`;
  const position = error['P'];
  if (position !== undefined) text += placeText(statement, Number(position) - 1);
  const inner = error['q'];
  const place = error['p'];
  if (inner !== undefined && place !== undefined) text += placeText(inner, Number(place) - 1);
  if (error['D'] !== undefined) text += `DETAIL:  ${error['D']}\n`;
  if (error['H'] !== undefined) text += `HINT:  ${error['H']}\n`;
  if (inner !== undefined) text += `QUERY:  ${inner}\n`;
  if (error['W'] !== undefined) text += `CONTEXT:  ${error['W']}\n`;
  return text;
}

function placeText(statement: string, at: number): string {
  const before = statement.slice(0, at);
  const number = before.split('\n').length;
  const letters = [...(statement.split('\n')[number - 1] ?? '').replaceAll('\t', ' ')];
  const place = wide(before.slice(before.lastIndexOf('\n') + 1));
  let from = 0;
  let to = letters.length;
  if (to > LINE_MAX && LINE_MAX >= place + BEHIND_MIN) to = LINE_MAX;
  else if (to > LINE_MAX) {
    to = Math.min(to, place + BEHIND_MIN);
    from = Math.max(0, to - LINE_MAX);
  }
  const start = from > 0 ? '...' : '';
  const end = to < letters.length ? '...' : '';
  const head = `LINE ${number}: ${start}`;
  const column = head.length + place - from;
  return `${head}${letters.slice(from, to).join('')}${end}\n${' '.repeat(column)}^\n`;
}
