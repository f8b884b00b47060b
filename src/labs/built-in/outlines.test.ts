/** Tests that the picture shows what each exercise of the three paths is aiming for. */
import { expect, test } from 'vitest';
import { listingFiles } from '../../../tools/generate/lab-tables.ts';
import { parseListings } from '../../../tools/generate/listing.ts';
import { expectedOf } from '../guide/expected.ts';
import { objectOf } from '../effects/object-id.ts';
import { storedRehearsal } from '../effects/stored.ts';
import { ownLab } from '../../testing/own-labs.ts';
import { allLabs } from './every-lab.ts';
import { isChallenge, type Lab } from '../lab/lab.ts';
import { goToStep } from '../progress/progress.ts';
import { goalObjects } from '../progress/unmet-goals.ts';

/** The exercises in the Overview that have no outline. Other views draw their own subject instead. */
const WITHOUT_OUTLINE = [...parseListings(listingFiles())].flatMap(([id, listing]) =>
  Object.keys(listing['no-outline'] ?? {}).map((step) => `${id} ${step}`),
);

/** The objects that exist throughout a step, which are never dashed, as `KIND NAME`. */
async function lasting(lab: Lab, step: number): Promise<string[]> {
  const { existing, lines } = expectedOf(lab, (await storedRehearsal(lab))!, step);
  const remade = lines.flatMap(({ effect }) => effect.made ?? []);
  return existing
    .filter((id) => !remade.includes(id))
    .map(objectOf)
    .map(({ kind, name }) => `${kind} ${name}`);
}

test('each exercise in the Overview has a dashed outline, or a reason to have none', async () => {
  const without: string[] = [];
  // In a project, the learner chooses the objects' names.
  for (const lab of allLabs().filter((each) => !isChallenge(each) && !each.project)) {
    for (const [i, { id, parts, show }] of lab.steps.entries()) {
      if (show?.view !== 'Overview' || !parts.some(({ kind }) => kind === 'task')) continue;
      const goals = goalObjects(lab, { ...goToStep(lab, i), answered: [...parts.keys()] });
      const there = await lasting(lab, i);
      if (goals.every(({ kind, name }) => there.includes(`${kind} ${name}`)))
        without.push(`${lab.id} ${id}`);
    }
  }
  expect(without.sort(), "no-outline in the labs' listing.yml").toEqual(WITHOUT_OUTLINE.toSorted());
});

test('the picture draws a number only if the step states it', () => {
  const counts = (id: string, title: string) => {
    const lab = ownLab(id);
    const step = lab.steps.findIndex((each) => each.title === title);
    return goalObjects(lab, goToStep(lab, step)).flatMap((goal) =>
      'count' in goal ? goal.count : [],
    );
  };
  expect(counts('capacity', 'Add replicas')).toEqual([]);
  expect(counts('capacity', 'Size for a crash')).toEqual([3]);
});
