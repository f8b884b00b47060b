/** The buttons that move between steps. */
import { render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { button, click, user } from '../../../testing/dom';
import { readLab } from '../../../labs/texts';
import { noteRunLoaded, switchLab, useLab } from '../../lab-state/lab-store';
import { startSession } from '../../state/cluster';
import { StepActions } from './StepActions';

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
