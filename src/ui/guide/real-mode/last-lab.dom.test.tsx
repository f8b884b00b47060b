/** The lab that a class's link opens in real mode. The page never reaches a backend here. */
import { expect, test, vi } from 'vitest';
import '../../../testing/dom.ts';
import { startSession } from '../../state/cluster.ts';

const LAB = '41-requests-hang';

test('the plain link reopens the latest lab, and a link to a lab makes it the latest', async () => {
  vi.stubGlobal('WebSocket', EventTarget);
  document.documentElement.dataset['backend'] = 'rooms';
  localStorage.setItem('drydock.lab', LAB);
  localStorage.setItem('drydock.variation', `${LAB} 6`);
  void startSession({ nodes: 1, seed: 0, kind: 'real' });
  // These choose the lab when they load.
  const { useLab } = await import('../../lab-state/lab-store.ts');
  const { loadText } = await import('../setup/lab-loading.ts');
  await vi.waitUntil(() => !useLab.getState().isLoading, 20_000);
  expect(useLab.getState().lab).toMatchObject({ id: LAB, variation: { number: 6 } });

  localStorage.clear();
  history.replaceState(null, '', `/?lab=${LAB}&variation=2`);
  await loadText();
  const stored = ['drydock.lab', 'drydock.variation'].map((key) => localStorage.getItem(key));
  expect(stored).toEqual([LAB, `${LAB} 2`]);
});
