/** PostgreSQL's functions of arrays. */
import { notSimulated, said } from './errors.ts';
import type { Functions, SqlFunction } from './function-kinds.ts';
import { flatItems, listItems, listSizes, listText } from './lists.ts';
import type { SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Work } from './work.ts';

const isNested = (text: string) => text.startsWith('{{');
const itemText = (value: SqlValue) => (value === null ? null : textOf(value));

/** A function whose first list says what comes out. */
const list = (
  count: number,
  run: (lists: readonly SqlValue[]) => string,
  takesNull = true,
): SqlFunction => ({
  args: [count, count],
  type: 'list',
  takesNull,
  run: (args) => run(args),
});

const sizeAt: SqlFunction = {
  args: [2, 2],
  type: 'integer',
  run: ([own = null, dimension = 1]) => listSizes(textOf(own))[Number(dimension) - 1] ?? null,
};

const place: SqlFunction = {
  args: [2, 3],
  type: 'integer',
  takesNull: true,
  run([own = null, item = null, from = 1]) {
    if (own === null) return null;
    const at = listItems(textOf(own)).indexOf(itemText(item), Number(from) - 1);
    return at < 0 ? null : at + 1;
  },
};

function split(args: readonly SqlValue[], work: Work): SqlValue {
  const [text = null, between = null, missing = null] = args;
  if (text === null) return null;
  const own = textOf(text);
  work.write(own.length * 2);
  const parts = between === null ? [...own] : between === '' ? [own] : own.split(textOf(between));
  return listText(own === '' ? [] : parts.map((part) => (part === missing ? null : part)));
}

export const LIST_FUNCTIONS: Functions = {
  array_length: sizeAt,
  array_upper: sizeAt,
  array_lower: {
    args: [2, 2],
    type: 'integer',
    run: ([own = null, at = 1]) => (listSizes(textOf(own)).length < Number(at) ? null : 1),
  },
  array_ndims: {
    args: [1, 1],
    type: 'integer',
    run: ([own = null]) => listSizes(textOf(own)).length || null,
  },
  array_dims: {
    args: [1, 1],
    type: 'text',
    run: ([own = null]) =>
      listSizes(textOf(own))
        .map((size) => `[1:${size}]`)
        .join('') || null,
  },
  cardinality: {
    args: [1, 1],
    type: 'integer',
    run: ([own = null]) => flatItems(textOf(own)).length,
  },
  array_to_string: {
    args: [2, 3],
    type: 'text',
    takesNull: true,
    run([own = null, between = null, missing = null], work) {
      if (own === null || between === null) return null;
      const items = flatItems(textOf(own)).filter((item) => item !== null || missing !== null);
      work.write(textOf(own).length + items.length * textOf(between).length);
      return items.map((item) => item ?? textOf(missing)).join(textOf(between));
    },
  },
  string_to_array: { args: [2, 3], type: 'text[]', takesNull: true, run: split },
  array_append: list(2, ([own = null, item = null]) =>
    listText([...(own === null ? [] : listItems(textOf(own))), itemText(item)]),
  ),
  array_prepend: {
    args: [2, 2],
    type: 'second list',
    takesNull: true,
    run: ([item = null, own = null]) =>
      listText([itemText(item), ...(own === null ? [] : listItems(textOf(own)))]),
  },
  array_cat: list(2, ([a = null, b = null]) => {
    const [x, y] = [a, b].map(textOf) as [string, string];
    const items = (text: string) => (text === '' ? [] : listItems(text));
    return listText([...items(x), ...items(y)], isNested(x));
  }),
  array_remove: list(2, ([own = null, item = null]) =>
    listText(listItems(textOf(own)).filter((one) => one !== itemText(item))),
  ),
  array_replace: list(3, ([own = null, from = null, to = null]) =>
    listText(listItems(textOf(own)).map((one) => (one === itemText(from) ? itemText(to) : one))),
  ),
  trim_array: list(2, ([own = null, count = 0]) => {
    const items = listItems(textOf(own));
    if (Number(count) > items.length || Number(count) < 0)
      throw said('2202E', `number of elements to trim must be between 0 and ${items.length}`);
    return listText(items.slice(0, items.length - Number(count)));
  }),
  array_position: place,
  array_positions: {
    args: [2, 2],
    type: 'integer[]',
    run: ([own = null, item = null]) =>
      listText(listItems(textOf(own)).flatMap((one, i) => (one === itemText(item) ? [i + 1] : []))),
  },
  array_fill: {
    args: [2, 2],
    type: 'item list',
    run([item = null, sizes = null], work) {
      const [count = 0, ...more] = listItems(textOf(sizes)).map(Number);
      if (more.length > 0) throw notSimulated('array_fill with more than one dimension');
      work.keep(count);
      return listText(Array.from({ length: count }, () => item));
    },
  },
};
