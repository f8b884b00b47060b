/** The buttons that move between steps. */
import { render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { button, click, user } from '../../../testing/dom.ts';
import { readLab } from '../../../labs/texts.ts';
import { noteRunLoaded, switchLab, useLab } from '../../lab-state/lab-store.ts';
import { startSession } from '../../state/cluster.ts';
import { StepActions } from './StepActions.tsx';

test('a double click on Next moves one step', async () => {
  void startSession({ nodes: 1, seed: 1, kind: 'worker' });
  const steps = ['One', 'Two', 'Three'].map((title) => `## ${title}\nRead this.\n`);
  switchLab(readLab('own', `---\ntitle: Own\n---\n${steps.join('\n')}`).lab!, true);
  noteRunLoaded();
  render(<StepActions />);
  await user.dblClick(await button(/^Next/));
  expect(useLab.getState().progress.step).toBe(1);
  await click(/^Next/);
  expect(useLab.getState().progress.step).toBe(2);
});
