import { expect, test } from 'vitest';
import { findItems } from './find-items.ts';

const items = [
  {
    group: 'Faults',
    label: 'Isolate from all others: node1',
    hint: 'chaos partition node1',
  },
  { group: 'Faults', label: 'Crash: node2', hint: 'chaos crash node2' },
  { group: 'Page', label: 'Start a new run' },
];
const find = (text: string) => findItems(items, text).map(({ label }) => label);

test('an exact match ranks above a fuzzy one', () => {
  expect(find('new run')[0]).toBe('Start a new run');
  expect(find('crash node2')).toEqual(['Crash: node2']);
  expect(find('start')).toEqual(['Start a new run']);
  expect(find('page')).toContain('Start a new run');
  expect(find(' ')).toHaveLength(3);
  expect(find('zebra')).toEqual([]);
});

test.each([
  ['anadir', 'Añadir un nodo'],
  ['ELEIÇAO', 'Eleição de líder'],
  ['节点', '添加节点'],
  ['打开node1', '打开 node1 的终端'],
])('"%s" finds "%s"', (text, wanted) => {
  const labels = [
    'Añadir un nodo',
    'Eleição de líder',
    '调节时间点',
    '添加节点',
    '打开 node1 的终端',
  ];
  expect(
    findItems(
      labels.map((label) => ({ group: '', label })),
      text,
    )[0]?.label,
  ).toBe(wanted);
});
