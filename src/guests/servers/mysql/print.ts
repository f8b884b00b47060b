/** How the program mysql shows results: between tabs, in a frame, or a column a line. */
import { wordTable } from '../../../lib/base/index.ts';
import type { Reply } from './protocol.ts';

export type Rows = Reply & { readonly kind: 'rows' };

export interface Manner {
  readonly way: 'tabs' | 'frame' | 'lines';
  readonly hasNames: boolean;
  readonly isRaw: boolean;
}

export function resultText(rows: Rows, manner: Manner): string {
  if (rows.rows.length === 0) return '';
  if (manner.way === 'tabs') return tabs(rows, manner);
  return manner.way === 'lines' ? vertical(rows) : framed(rows, manner);
}

const MARKS: Readonly<Record<string, string>> = wordTable({
  '\n': '\\n',
  '\t': '\\t',
  '\0': '\\0',
  '\\': '\\\\',
});

function tabs({ columns, rows }: Rows, { hasNames, isRaw }: Manner): string {
  const shown = (value: string | null) =>
    isRaw ? (value ?? 'NULL') : (value ?? 'NULL').replace(/[\n\t\0\\]/g, (mark) => MARKS[mark]!);
  const names = hasNames ? [columns.map((column) => column.name)] : [];
  return [...names, ...rows].map((row) => `${row.map(shown).join('\t')}\n`).join('');
}

/** Letters of the east take two places. */
const wide = (text: string) => {
  let width = 0;
  for (const letter of text)
    width += /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uff00-\uff60]/.test(letter) ? 2 : 1;
  return width;
};

function framed({ columns, rows }: Rows, { hasNames }: Manner): string {
  const cells = rows.map((row) => row.map((value) => value ?? 'NULL'));
  // Where there may be a NULL there is room for it.
  const widths = columns.map(({ name, isRequired }) =>
    Math.max(hasNames ? wide(name) : 0, isRequired === true ? 0 : 4),
  );
  for (const row of cells)
    for (const [i, value] of row.entries()) widths[i] = Math.max(widths[i]!, wide(value));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const isNumber = columns.map(({ type }) => /int|numeric|real|double|boolean/.test(type));
  const line = (row: readonly string[], isHead: boolean) => {
    const shown = row.map((text, i) => {
      const gap = ' '.repeat(widths[i]! - wide(text));
      return isNumber[i] && !isHead ? ` ${gap}${text} ` : ` ${text}${gap} `;
    });
    return `|${shown.join('|')}|\n`;
  };
  const names = columns.map((column) => column.name);
  const head = hasNames ? `${rule}${line(names, true)}` : '';
  return `${head}${rule}${cells.map((row) => line(row, false)).join('')}${rule}`;
}

function vertical({ columns, rows }: Rows): string {
  const width = columns.reduce((most, { name }) => Math.max(most, wide(name)), 0);
  return rows
    .map((row, i) => {
      const stars = '*'.repeat(27);
      const lines = row.map((value, at) => {
        const { name } = columns[at]!;
        return `${' '.repeat(width - wide(name))}${name}: ${value ?? 'NULL'}\n`;
      });
      return `${stars} ${i + 1}. row ${stars}\n${lines.join('')}`;
    })
    .join('');
}

export const errorLine = (
  { code, state, text }: { code: number; state: string; text: string },
  line?: number,
) => `ERROR ${code} (${state})${line === undefined ? '' : ` at line ${line}`}: ${text}`;

/** What the prompt says behind a result. */
export function spoken(reply: Reply, manner: Manner, seconds: string): string {
  if (reply.kind === 'error') return errorLine(reply);
  const count = reply.kind === 'rows' ? reply.rows.length : reply.changed;
  const rows = count === 1 ? 'row' : 'rows';
  if (reply.kind === 'done') return `Query OK, ${count} ${rows} affected (${seconds} sec)\n`;
  if (count === 0) return `Empty set (${seconds} sec)\n`;
  return `${resultText(reply, manner)}${count} ${rows} in set (${seconds} sec)\n`;
}
