import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, test, vi } from 'vitest';
import { Trouble } from './Trouble.tsx';

const page = vi.hoisted(() => ({ mode: '' }));

vi.mock('../../state/cluster.ts', () => ({
  currentMode: () => page.mode,
  host: () => ({ can: { own: true } }),
}));
vi.mock('../../state/page-store.ts', () => ({}));
vi.mock('../../lab-state/lab-store.ts', () => ({}));
vi.mock('../undo/use-undo.ts', () => ({ useCanUndo: () => false }));
vi.mock('../solutions/perform.ts', () => ({}));
vi.mock('../checks/guide-store.ts', () => ({
  useGuide: () => ({ differences: [], broken: [{ sentence: 'node2 is a manager', script: {} }] }),
}));
vi.mock('../checks/observation.ts', () => ({ observation: () => ({}) }));
vi.mock('../solutions/run-repair.ts', () => ({ currentRepairs: () => [] }));

afterEach(() => void vi.unstubAllGlobals());

function adviceIn(mode: string, search = ''): string {
  page.mode = mode;
  vi.stubGlobal('location', { search });
  return renderToStaticMarkup(createElement(Trouble));
}

test('without a repair, real nodes get only Start over, since an earlier lab may be the cause', () => {
  const advice = adviceIn('real');
  expect(advice).toMatch(/node2 is a manager.*<button[^>]*>Start over on clean nodes/);
  expect(advice).not.toContain('Go back');
});

test("a teacher isn't offered to clear a student's nodes", () => {
  const advice = adviceIn('real', '?of=ab12');
  expect(advice).toContain('Go back to the step');
  expect(advice).not.toContain('Start over');
});
