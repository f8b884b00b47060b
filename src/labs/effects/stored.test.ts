/** Tests that the stored rehearsals are what the labs, the simulator and the rehearsing code give today. */
import { expect, test } from 'vitest';
import { labCluster } from '../../testing/lab-cluster';
import { allLabs } from '../built-in/every-lab';
import { needsRehearsal, partsOfLines } from './rehearsal';
import { rehearse } from './rehearse';
import { storedRehearsal } from './stored';

test.each(allLabs().filter(needsRehearsal))(
  'the stored rehearsal of $id is up to date',
  async (lab) => {
    const steps = await rehearse(lab, labCluster(lab));
    expect(steps.map(({ isSolved }) => isSolved)).toEqual(lab.steps.map(() => true));
    expect(await storedRehearsal(lab), `Run: npm run gen:rehearsals -- ${lab.id}`).toEqual(steps);
  },
  300_000,
);

// A prediction excuses a failure only once it is settled, which takes the card's last command.
test('a command that fails before the end of its card is marked `fails`', async () => {
  const unmarked: string[] = [];
  for (const lab of allLabs().filter(needsRehearsal))
    for (const [i, { lines }] of (await storedRehearsal(lab))?.entries() ?? []) {
      const step = lab.steps[i]!;
      for (const [line, at] of partsOfLines(step).entries()) {
        const [part, next] = step.parts.slice(at);
        const hasFailed = lines[line]!.actions?.some(({ failure }) => failure);
        if (hasFailed && part?.kind === 'command' && next?.kind === 'command')
          unmarked.push(...(part.command.fails ? [] : [`${lab.id}: ${part.command.text}`]));
      }
    }
  expect(unmarked).toEqual([]);
});
