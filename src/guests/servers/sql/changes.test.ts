import { expect, test } from 'vitest';
import { changeBetween, changed } from './changes.ts';

const rows = [
  ['a', 1],
  ['b', null],
  ['c', 3],
] as const;
const table = { columns: ['name', 'count'], rows, next: 4 };
const state = { tables: { pets: table, empty: { rows: [] } }, roles: { root: '' } };
const withRows = (next: readonly unknown[]) => ({
  ...state,
  tables: { ...state.tables, pets: { ...table, rows: next } },
});

test.each([
  ['nothing', { ...state }],
  ['a row behind the others', withRows([...rows, ['d', 4]])],
  ['a row in the middle', withRows([rows[0], ['b', 2], rows[2]])],
  ['a row that is gone', withRows([rows[0], rows[2]])],
  ['a row that is there twice', withRows([rows[0], rows[0], rows[1], rows[2]])],
  ['no rows', withRows([])],
  ['a new table', { ...state, tables: { ...state.tables, more: { rows } } }],
  ['a table that is gone', { ...state, tables: { pets: table } }],
  ['another order', { ...state, tables: { empty: { rows: [] }, pets: table } }],
  ['a key without a value', { ...state, roles: undefined }],
  ['a key with a name of its own', { ...state, roles: { ...state.roles, constructor: 'x' } }],
])('%s', (_, next) => {
  const change = changeBetween(state, next);
  const told = change && (JSON.parse(JSON.stringify(change)) as typeof change);
  const after = told ? changed(structuredClone(state), told) : state;
  expect(JSON.stringify(after)).toBe(JSON.stringify(next));
});

test('one row is told as one row', () => {
  const change = changeBetween(state, withRows([...rows, ['d', 4]]));
  expect(change).toEqual({
    in: { tables: { in: { pets: { in: { rows: { at: 3, cut: 0, add: [['d', 4]] } } } } } },
  });
});
