import { expect, test } from 'vitest';
import type { FilterName, Objection } from '../../../api';
import { remedyOf } from './remedy';

const table = (filters: FilterName[], ...objections: (Objection | null)[][]) => ({
  filters,
  nodes: objections.map((list, i) => ({ name: `node${i + 1}`, objections: list })),
});

const not = (key: string, value: string): Objection => ({
  text: `not ${key}==${value}`,
  constraint: { key, operator: '==', value },
});

test('the remedy addresses the filter that rejects the most nodes', () => {
  const mixed = table(
    ['ready', 'constraints'],
    [{ text: 'ready, drain', isUp: true }, null],
    [null, null],
    [null, null],
  );
  expect(remedyOf(mixed, 'web')?.command).toBe('docker node update --availability active node1');
  const label = table(
    ['ready', 'constraints'],
    [null, not('node.labels.disk', 'ssd')],
    [null, not('x', '')],
  );
  expect(remedyOf(label, 'web')?.command).toBe('docker node update --label-add disk=ssd node1');
  const role = table(['constraints'], [not('node.role', 'worker')]);
  expect(remedyOf(role, 'web')?.command).toBe(
    "docker service update --constraint-rm 'node.role==worker' web",
  );
  expect(remedyOf(table(['ready'], [null]), 'web')).toBeUndefined();
});
