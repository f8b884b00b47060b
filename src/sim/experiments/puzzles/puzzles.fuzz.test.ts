/** Exhaustive searches of the puzzles, and seeded random games. */
import { describe, expect, it } from 'vitest';
import { sample } from '../../../testing/sample.ts';
import {
  debrief,
  fewestMoves,
  formatMoves,
  hint,
  play,
  PUZZLES,
  splitMoves,
  type Puzzle,
} from './index.ts';
import { assert, RandomStream } from '../../../lib/base/index.ts';
import { isWin, startOf } from './game.ts';
import { MOVE_SYNTAX } from './moves.ts';
import { search } from './search.ts';
import type { State } from './game-data.ts';

const WITH_GOAL = PUZZLES.filter(fewestMoves);
const EVERY_MOVE = { tries: Infinity, movesOf: (state: State) => state.moves() };

/** Half of the games start with a part of the solution, because few would get near a violation otherwise. */
function randomGame(puzzle: Puzzle, start: State, random: RandomStream, length: number) {
  const opening = splitMoves(
    puzzle.solution,
    random.below(2) * random.below(fewestMoves(puzzle) || 1),
  );
  const ids: string[] = [];
  let state = start;
  while (ids.length < opening.length + length && !state.ending) {
    const legal = state.moves();
    assert(new Set(legal.map(({ id }) => id)).size === legal.length, 'moves are distinct');
    const move =
      legal.find(({ id }) => id === opening[ids.length]) ??
      random.pick([...legal, ...state.promisingMoves()]);
    assert(MOVE_SYNTAX.test(move.id), 'a legal move can be read');
    ids.push(move.id);
    state = state.after(move);
    assert(state.position().messages.length <= 12, 'few messages wait');
  }
  return { ids, state };
}

describe('a search of every legal move', { timeout: 60_000 }, () => {
  it.each(sample(WITH_GOAL, 2))('finds no shorter win of $name than the stored one', (puzzle) => {
    const depth = fewestMoves(puzzle);
    expect(search(puzzle, startOf(puzzle), { ...EVERY_MOVE, depth })?.remaining).toBe(depth);
  });

  it.each(
    sample(
      PUZZLES.filter(({ off }) => off),
      2,
    ),
  )('finds no such win of $name with the rule on', (puzzle) => {
    expect(
      search(puzzle, startOf(puzzle, true), { ...EVERY_MOVE, depth: fewestMoves(puzzle) }),
    ).toBeUndefined();
  });
});

describe('random games', { timeout: 60_000 }, () => {
  it.each(PUZZLES)(
    'of $name raise no internal error, and each win has a debrief',
    { tags: ['slow'] },
    (puzzle) => {
      const start = startOf(puzzle);
      const random = new RandomStream(1, puzzle.name);
      let wins = 0;
      for (let game = 0; game < 1000; game++) {
        const { ids, state } = randomGame(puzzle, start, random, 25);
        const text = formatMoves(ids);
        if (!puzzle.off)
          expect([undefined, puzzle.goals.at(-1)], text).toContain(state.ending?.kind);
        if (!isWin(puzzle, state)) continue;
        wins++;
        if (!puzzle.off) continue;
        const { steps, without } = debrief(puzzle, text)!;
        expect(steps.at(-1)!.isSkipped, text).toBeUndefined();
        expect(steps.at(-1)!.events, text).not.toEqual(without.events);
      }
      expect(wins > 0).toBe(WITH_GOAL.includes(puzzle));
    },
  );

  it.each(sample(WITH_GOAL, 8))('of $name are won by following the hints', (puzzle) => {
    const random = new RandomStream(2, puzzle.name);
    for (const length of [1, 3, 6, 12, 25]) {
      const { ids } = randomGame(puzzle, startOf(puzzle), random, length);
      for (let asked = 0; asked < 20; asked++) {
        const next = hint(puzzle, formatMoves(ids));
        if (!next) break;
        if (next.kind === 'move') ids.push(next.move.id);
        else {
          expect(asked, 'only the first hint may be to undo').toBe(0);
          ids.splice(-next.count);
        }
      }
      expect(play(puzzle, formatMoves(ids))).toMatchObject({ isWon: true, error: undefined });
    }
  });

  it('with damaged text are either played in full or refused', { tags: ['slow'] }, () => {
    const random = new RandomStream(3, 'damage');
    const pieces = [
      '',
      ...'-0139tdxzkw %\n\0é'.split(''),
      'constructor',
      '-z',
      '-t2'.repeat(200),
      '9'.repeat(5000),
    ];
    for (let round = 0; round < 1000; round++) {
      const puzzle = random.pick(PUZZLES);
      const { solution } = random.chance(1, 5) ? random.pick(PUZZLES) : puzzle;
      const at = random.below(solution.length + 1);
      const text =
        solution.slice(0, at) + random.pick(pieces) + solution.slice(at + random.below(4));
      const { moves, error } = play(puzzle, text);
      expect(text.startsWith(formatMoves(moves)), text).toBe(true);
      expect(formatMoves(moves) === text, text).toBe(error === undefined);
    }
  });
});
