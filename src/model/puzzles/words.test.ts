/** The puzzles' words, on played games. */
import { expect, it } from 'vitest';
import { debriefText, hintText, positionWords, puzzleWords, stepText } from './index.ts';
import { suspicionTimeoutUs } from '../../cluster/gossip/index.ts';
import { RandomStream, SECOND_US } from '../../lib/base/index.ts';
import {
  debrief,
  formatMoves,
  hint,
  play,
  puzzleNamed,
  PUZZLES,
} from '../../sim/experiments/puzzles/index.ts';

it.each(PUZZLES)(
  'words every move of $name, and labels the messages of a link differently',
  (puzzle) => {
    expect('rule' in puzzleWords(puzzle)).toBe(puzzle.off !== undefined);
    const random = new RandomStream(1, puzzle.name);
    let game = play(puzzle, '');
    while (!game.ending && game.moves.length < 20)
      game = play(puzzle, formatMoves([...game.moves, random.pick(game.legal).id]));
    for (const step of [...game.steps, ...play(puzzle, puzzle.solution).steps]) {
      expect(stepText(step)).toMatch(/^(?!.*undefined)\w.*[.]$/);
      const labels = positionWords(step.position).messages.map(
        ({ from, to, label }) => from + to + label,
      );
      expect(labels).toEqual([...new Set(labels)]);
    }
  },
);

it('says in a debrief why the vote was refused', () => {
  expect(debriefText(debrief(puzzleNamed('any-candidate')!, 'w1-da12t1-t3-dv32t2')!)).toBe(
    'Move 4, with the rule on: node2 refuses to vote for node3, because the candidate’s log is ' +
      'older than its own.\n\nWithout the rule: node2 votes for node3. node3 becomes the leader of ' +
      'term 2.',
  );
});

it('names the term of the message in a hint', () => {
  expect(hintText(hint(puzzleNamed('late-vote')!, 't2-t2')!)).toBe(
    'Deliver “Vote for me” (term 2) from node2 to node3.',
  );
});

it('says that Swarm needs more nodes for Lifeguard than its puzzle has', () => {
  const unconfirmed = (nodes: number) => suspicionTimeoutUs(nodes, 0) / SECOND_US;
  expect([2, 3, 4, 10].map(unconfirmed)).toEqual([4, 4, 24, 24]);
  const puzzle = puzzleNamed('silent-suspect')!;
  // Released links and submissions hold moves between these three nodes.
  expect(puzzle).toMatchObject({ nodes: 3 });
  expect(play(puzzle, 'dp12-xa21-z-xg21-z-z-z-z-z').isWon).toBe(true);
  const { lesson, settings } = puzzleWords(puzzle);
  for (const text of [lesson, settings.at(-1)])
    expect(text).toContain('extends a suspicion only with four or more nodes');
  expect(settings.join()).toContain(
    '4 seconds with up to three nodes, and 4 to 24 seconds with four to ten',
  );
});
