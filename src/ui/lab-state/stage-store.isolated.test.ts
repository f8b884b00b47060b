import { expect, test, vi } from 'vitest';

vi.mock('../state/cluster.ts', () => ({}));
vi.mock('../state/page-store.ts', () => ({}));

test.each([
  ['?stage=#run=abc', undefined],
  ['?stage=worker-crash&beat=2', undefined],
  ['?stage', 'programme'],
  ['#run=abc', 'programme'],
])('the stage’s first panel at %s is %s', async (address, panel) => {
  vi.stubGlobal('location', new URL(address, 'http://localhost/'));
  vi.resetModules();
  const { useStage } = await import('./stage-store.ts');
  expect(useStage.getState().panel).toBe(panel);
});
