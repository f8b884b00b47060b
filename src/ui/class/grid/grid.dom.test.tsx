import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import '../../../testing/dom.ts';
import { NO_CELL, type Cell, type Column } from '../../../labs/class/index.ts';
import { ClassGrid } from './ClassGrid.tsx';

test('a live row counts a written answer, as the student’s own page does', () => {
  const states: Cell['state'][] = ['passed', 'written', 'working'];
  const cells = states.map((state) => ({ ...NO_CELL, state }));
  const columns = states.map((title, step) => ({ part: 0, step, lab: 'Lab', title }) as Column);
  const rows = [{ id: 'ann', name: 'Ann', cells, notes: [], isOnline: true }];
  render(<ClassGrid columns={columns} rows={rows} selected={undefined} onSelect={() => {}} />);
  expect(screen.getByRole('button', { name: /Ann/ }).textContent).toMatch(/2\/3$/);
});
