/** Tests that the picture shows what each exercise of the three paths is aiming for. */
import { expect, test } from 'vitest';
import { expectedOf } from '../guide/expected.ts';
import { objectOf } from '../effects/object-id.ts';
import { storedRehearsal } from '../effects/stored.ts';
import { ownLab } from '../../testing/own-labs.ts';
import { allLabs } from './every-lab.ts';
import { isChallenge, type Lab } from '../lab/lab.ts';
import { goToStep } from '../progress/progress.ts';
import { goalObjects } from '../progress/unmet-goals.ts';

/** The exercises in the Overview that have no outline, by reason. Other views draw their own subject instead. */
const WITHOUT_OUTLINE: Readonly<Record<string, readonly string[]>> = {
  'only stops or removes something on one host': [
    '01-first-container clean-up',
    '03-entrypoint stop-the-container',
    '04-volumes remove-unused-volumes',
    '05-compose-to-swarm remove-the-project-and-its-data',
    '06-disk-space remove-the-right-volume',
  ],
  'changes what a file contains, or how an existing object behaves': [
    '03-entrypoint shut-down-gracefully',
    '03-non-root give-the-user-access',
    '05-compose write-a-compose-file',
    '06-health repair-the-container',
    '06-health trigger-the-restart-policy',
    '06-health watch-the-health-check-fail',
    '08-what-would-break keep-the-orders',
    '08-what-would-break survive-a-broken-release',
    '09-a-and-b switch-back-to-version-a',
    '11-logs log-to-stdout',
    'replicate-it-yourself read-from-a-majority',
    'replicate-it-yourself save-before-you-answer',
    'replicate-it-yourself sync-before-you-answer',
    'replicate-it-yourself write-to-a-majority',
  ],
  'ends with a request, not with an object': [
    '04-debugging look-from-the-inside',
    '04-networks connect-by-ip-address',
    '13-remote connect-with-your-certificate',
    '90-swarm-project visit-the-storefront',
  ],
  'leaves the name of the new object open': [
    '04-volumes spot-an-anonymous-volume',
    '06-registry push-from-the-second-host',
    '12-secrets rotate-the-password',
    '91-swarm-review task-add-a-secret',
  ],
  'would give its answer away': [
    '05-names connect-the-shop',
    '08-what-would-break survive-a-crash',
    '90-raft-project place-the-managers',
    '91-containers-review task-connect-two-containers',
    'capacity add-replicas',
  ],
  'is about a rack, which the map of a large cluster highlights': ['12-scale power-off-a-rack'],
};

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
  for (const lab of allLabs().filter((each) => !isChallenge(each))) {
    for (const [i, { id, parts, show }] of lab.steps.entries()) {
      if (show?.view !== 'Overview' || !parts.some(({ kind }) => kind === 'task')) continue;
      const goals = goalObjects(lab, { ...goToStep(lab, i), answered: [...parts.keys()] });
      const there = await lasting(lab, i);
      if (goals.every(({ kind, name }) => there.includes(`${kind} ${name}`)))
        without.push(`${lab.id} ${id}`);
    }
  }
  expect(without.sort()).toEqual(Object.values(WITHOUT_OUTLINE).flat().sort());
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
