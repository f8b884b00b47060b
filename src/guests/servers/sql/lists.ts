/** Arrays and rows as the texts that PostgreSQL writes: `{a,"b c",NULL}` and `(1,"b c",)`. */
import { textOf } from './text-of.ts';
import { said } from './errors.ts';
import type { SqlValue } from './statements.ts';

/** The items of an array; those of an array of arrays are arrays themselves. */
export function listItems(text: string): (string | null)[] {
  const items: (string | null)[] = [];
  const inner = text.trim().slice(1, -1);
  for (let at = 0; at < inner.length;) {
    while (inner[at] === ' ') at++;
    if (inner[at] === '"') {
      let item = '';
      for (at++; at < inner.length && inner[at] !== '"'; at++)
        item += inner[at] === '\\' ? inner[++at] : inner[at];
      items.push(item);
      at = inner.indexOf(',', at);
      at = at < 0 ? inner.length : at + 1;
      continue;
    }
    const end = inner[at] === '{' ? listEnd(inner, at) : inner.indexOf(',', at);
    const item = inner.slice(at, end < 0 ? inner.length : end).trim();
    items.push(item.toUpperCase() === 'NULL' ? null : item);
    at = end < 0 ? inner.length : end + 1;
  }
  return items;
}

/** The comma behind an array that is an item. */
function listEnd(text: string, begin: number): number {
  let depth = 0;
  let isQuoted = false;
  for (let at = begin; at < text.length; at++) {
    const letter = text[at];
    if (letter === '\\') at++;
    else if (letter === '"') isQuoted = !isQuoted;
    else if (isQuoted) continue;
    else if (letter === '{') depth++;
    else if (letter === '}') depth--;
    else if (letter === ',' && depth === 0) return at;
  }
  return -1;
}

export function listText(items: readonly SqlValue[], isNested = false): string {
  const shown = items.map((item) => {
    if (item === null) return 'NULL';
    const text = textOf(item);
    if (isNested) return text;
    const isPlain = text !== '' && !/[\s{},"\\]/.test(text) && text.toUpperCase() !== 'NULL';
    return isPlain ? text : `"${text.replace(/["\\]/g, '\\$&')}"`;
  });
  return `{${shown.join(',')}}`;
}

/** How many items there are at each level. */
export function listSizes(text: string): number[] {
  const sizes: number[] = [];
  for (let items = listItems(text); items.length > 0;) {
    sizes.push(items.length);
    const [first] = items;
    if (sizes.length > 6 || !first?.startsWith('{') || !text.trim().startsWith('{{')) break;
    items = text.trim().startsWith('{'.repeat(sizes.length + 1)) ? listItems(first) : [];
  }
  return sizes;
}

/** All items, whatever arrays they are in. */
export function flatItems(text: string): (string | null)[] {
  const depth = listSizes(text).length;
  let items = listItems(text);
  for (let i = 1; i < depth; i++) items = items.flatMap((item) => listItems(item!));
  return items;
}

const DIMENSIONS_MAX = 6;

/** The text of an array as it is kept, once each item is as its type wants it. */
export function readList(
  text: string,
  read: (item: string) => SqlValue,
  at: number | undefined,
  dimension = 1,
): string {
  if (dimension > DIMENSIONS_MAX) {
    const wrong = `(${dimension}) exceeds the maximum allowed (${DIMENSIONS_MAX})`;
    throw said('54000', `number of array dimensions ${wrong}`, { at });
  }
  const own = text.trim();
  const wrong = (detail: string) =>
    said('22P02', `malformed array literal: "${text}"`, { at, detail });
  if (!own.startsWith('{'))
    throw wrong('Array value must start with "{" or dimension information.');
  if (!own.endsWith('}')) throw wrong('Unexpected end of input.');
  const isNested = /^\{\s*\{/.test(own);
  const items = listItems(own).map((item) => {
    if (item === null) return null;
    return isNested ? readList(item, read, at, dimension + 1) : read(item);
  });
  return listText(items, isNested);
}

/** The fields of `(1,"b c",)`. */
export function rowItems(text: string): (string | null)[] {
  const inner = text.trim().slice(1, -1);
  const items: (string | null)[] = [];
  let item = '';
  let isQuoted = false;
  let isNull = true;
  for (let at = 0; at <= inner.length; at++) {
    const letter = inner[at];
    if (letter === undefined || (letter === ',' && !isQuoted)) {
      items.push(isNull ? null : item);
      [item, isNull] = ['', true];
      continue;
    }
    isNull = false;
    if (letter === '\\') item += inner[++at] ?? '';
    else if (letter !== '"') item += letter;
    else if (isQuoted && inner[at + 1] === '"') item += inner[++at];
    else isQuoted = !isQuoted;
  }
  return items;
}

export function rowText(items: readonly SqlValue[]): string {
  const shown = items.map((item) => {
    if (item === null) return '';
    const text = textOf(item);
    const isPlain = text !== '' && !/[\s(),"\\]/.test(text);
    return isPlain ? text : `"${text.replace(/["\\]/g, (mark) => mark + mark)}"`;
  });
  return `(${shown.join(',')})`;
}
