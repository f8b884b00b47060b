/** Parser for one CSV record, matching Go's encoding/csv. */
import { encodeUtf8 } from '../base/index.ts';

/** Parses one record. Returns its fields, or an error message as a string. */
export function splitCsv(text: string): readonly string[] | string {
  if (text === '') return 'EOF';
  const fields: string[] = [];
  for (let at = 0; ; at++) {
    let field: string;
    if (text[at] === '"') {
      const quoted = quotedField(text, at + 1);
      if (typeof quoted === 'string') return quoted;
      ({ field, at } = quoted);
    } else {
      const comma = text.indexOf(',', at);
      field = text.slice(at, comma < 0 ? undefined : comma);
      const quote = field.indexOf('"');
      if (quote >= 0) return wrong(text, at + quote, 'bare " in non-quoted field');
      at += field.length;
    }
    fields.push(field);
    if (at >= text.length) return fields;
  }
}

/** Parses a field from after its opening quote; returns it with its end position. */
function quotedField(text: string, start: number): { field: string; at: number } | string {
  const reason = 'extraneous or missing " in quoted-field';
  let field = '';
  for (let at = start; ;) {
    const quote = text.indexOf('"', at);
    if (quote < 0) return wrong(text, text.length, reason);
    field += text.slice(at, quote);
    const next = text[quote + 1];
    if (next === undefined || next === ',') return { field, at: quote + 1 };
    if (next !== '"') return wrong(text, quote, reason);
    field += '"';
    at = quote + 2;
  }
}

function wrong(text: string, at: number, reason: string): string {
  const column = encodeUtf8(text.slice(0, at)).length + 1;
  return `parse error on line 1, column ${column}: ${reason}`;
}
