/** Rows as values: `ROW(1, 2)`, and a table's name that stands for its whole row. */
import { jsonOfValue } from './json.ts';
import { rowItems, rowText } from './lists.ts';
import type { Frame, Typed } from './scope.ts';

/** A row as JSON; anything else stays what it is. */
export function jsonOfRow(value: Typed): Typed {
  const { fields } = value;
  if (!fields) return value;
  const run = (frame: Frame) => {
    const row = value.run(frame);
    if (row === null) return null;
    const items = rowItems(String(row));
    const parts = fields.map(({ name, type }, i) => {
      const item = items[i] ?? null;
      const own = type === 'boolean' && item !== null ? item === 't' : item;
      return `${JSON.stringify(name)}:${jsonOfValue(own, type)}`;
    });
    return `{${parts.join(',')}}`;
  };
  return { type: 'json', run };
}

export function rowOf(values: readonly Typed[]): Typed {
  const run = (frame: Frame) => rowText(values.map((value) => value.run(frame)));
  const fields = values.map(({ type }, i) => ({ name: `f${i + 1}`, type }));
  return { type: 'record', run, fields, parts: values };
}
