/** Tests of the stored rehearsals. built-in/play.test.ts checks that they are up to date. */
import { expect, test } from 'vitest';
import { allLabs } from '../built-in/every-lab.ts';
import { needsRehearsal, partsOfLines } from './rehearsal.ts';
import { storedRehearsal } from './stored.ts';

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
