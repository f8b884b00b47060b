import { expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { linkedStep, stepToResume } from './released-steps.ts';

const LAB = ownLab('01-swarm');
const WORKER = LAB.steps.find(({ id }) => id === 'ask-a-worker')!;
const EDITED = { ...LAB, steps: [LAB.steps[0]!, { ...WORKER, title: 'Try a worker' }] };

test.each(['4', 'Ask a worker', 'ask-a-worker', ' try a WORKER'])(
  'the link "%s" finds a step that was moved and reworded',
  (name) => expect(linkedStep(EDITED, name)).toBe(1),
);

test.each([
  [{ step: 3, steps: 8 }, 1],
  [{ step: 6, steps: 9, stepId: 'ask-a-worker' }, 1],
  [{ step: 1, steps: 1 }, 0],
  [{ step: 0.5 }, 0],
  [undefined, 0],
])('the stored place %j resumes at step %i', (place, step) => {
  expect(stepToResume(EDITED, place)).toBe(step);
});
