import { expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs';
import { linkedStep, RELEASED_STEPS, stepToResume } from './released-steps';

test('every released step number still opens its step', () => {
  for (const [id, outline] of RELEASED_STEPS) {
    const lab = ownLab(id);
    const opened = outline.map((_, i) => lab.steps[linkedStep(lab, String(i + 1))]?.id);
    expect(opened, id).toEqual(outline.map(([stepId]) => stepId));
  }
});

const LAB = ownLab('01-first-container');
const PORT = LAB.steps.find(({ id }) => id === 'publish-a-port')!;
const EDITED = { ...LAB, steps: [LAB.steps[0]!, { ...PORT, title: 'Open a port' }] };

test.each(['4', 'Publish a port', 'publish-a-port', ' open a PORT'])(
  'the link "%s" finds a step that was moved and reworded',
  (name) => expect(linkedStep(EDITED, name)).toBe(1),
);

test.each([
  [{ step: 3, steps: 8 }, 1],
  [{ step: 6, steps: 9, stepId: 'publish-a-port' }, 1],
  [{ step: 1, steps: 1 }, 0],
  [{ step: 0.5 }, 0],
  [undefined, 0],
])('the stored place %j resumes at step %i', (place, step) => {
  expect(stepToResume(EDITED, place)).toBe(step);
});
