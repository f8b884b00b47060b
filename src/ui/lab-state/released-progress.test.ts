/** Links and progress from every release, opened in today's labs (CONTRIBUTING.md#edit-a-released-lab). */
import { expect, test } from 'vitest';
import { EDITION, outlineOf } from '../../labs/index.ts';
import {
  currentStep,
  linkedStep,
  numberedSteps,
  stepToResume,
} from '../../labs/progress/released-steps.ts';
import { readLabArchive } from '../../bin/labs/built-in.ts';
import { LAB_RELEASES } from '../../labs/released/releases.ts';
import { parseLab } from '../../labs/texts.ts';
import { ownLab, ownLabIds } from '../../testing/own-labs.ts';
import { readSavedLab } from './saved-lab.ts';

const LABS = new Map(ownLabIds().map((id) => [id, ownLab(id)]));

function indexToday(labId: string, stepId: string): number {
  const ids = LABS.get(labId)!.steps.map(({ id }) => id);
  const index = currentStep(labId, ids, stepId);
  expect(index, `${labId} lacks ${stepId}: list it in replaced-steps.json`).not.toBe(-1);
  return index;
}

test('every released step number still opens its step', () => {
  for (const [id, lab] of LABS)
    for (const [i, stepId] of numberedSteps(id).entries())
      expect(linkedStep(lab, String(i + 1)), id).toBe(indexToday(id, stepId));
});

test.each(LAB_RELEASES.filter(({ isDraft }) => !isDraft))(
  'links, records and runs of $name find their steps',
  ({ name }) => {
    const { labs } = readLabArchive(name);
    for (const [id, archived] of Object.entries(labs)) {
      const files = new Map(archived.files);
      const old = parseLab(id, files.get('lab.md')!, files);
      const lab = LABS.get(id)!;
      const saved = { edition: EDITION, outline: outlineOf(old) };
      const restored = (step: number) =>
        readSavedLab({ ...saved, progress: { step } }, lab, false).progress;
      for (const [step, { id: stepId }] of old.steps.entries()) {
        const today = indexToday(id, stepId);
        const where = `${id} ${stepId}`;
        expect(linkedStep(lab, stepId), where).toBe(today);
        expect(restored(step).step, where).toBe(today);
        if (step > 0) expect(stepToResume(lab, { step, stepId }), where).toBe(today);
        if (step >= numberedSteps(id).length)
          expect(today, `${where} has moved: extend later-steps.json`).toBe(step);
      }
      expect(restored(old.steps.length).finished, id).toBe(true);
    }
  },
);
