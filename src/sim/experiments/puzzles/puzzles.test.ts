/** The puzzles' solutions, debriefs, hints and error handling, on chosen games. */
import { describe, expect, it } from 'vitest';
import {
  debrief,
  fewestMoves,
  formatMoves,
  hint,
  play,
  puzzleNamed,
  PUZZLES,
  splitMoves,
  type PuzzleName,
} from './index.ts';
import { MAX_MOVES, startOf } from './game.ts';

const named = (name: PuzzleName) => puzzleNamed(name)!;
const repeated = (id: string, length: number) => formatMoves(Array.from({ length }, () => id));

describe('a stored solution', () => {
  it.each(PUZZLES.filter(fewestMoves))(
    'wins $name, and checks off the other goals before',
    (puzzle) => {
      expect(play(puzzle, '').goals.filter(({ isMet }) => isMet)).toEqual([]);
      expect(play(puzzle, puzzle.solution)).toMatchObject({
        isWon: true,
        legal: [],
        error: undefined,
      });
      const { goals } = play(puzzle, formatMoves(splitMoves(puzzle.solution).slice(0, -1)));
      const open = puzzle.goals.slice(-1);
      expect(goals.filter(({ isMet }) => !isMet).map(({ goal }) => goal)).toEqual(open);
    },
  );

  it.each(PUZZLES.filter(({ off }) => off))('is harmless in $name with the rule on', (puzzle) => {
    let state = startOf(puzzle, true);
    for (const id of splitMoves(puzzle.solution)) {
      state = state.after(state.moves().find((move) => move.id === id)!);
      expect(state.ending).toBeUndefined();
    }
  });
});

describe('a debrief', () => {
  it.each([
    ['no-majority', 1, 'no-majority'],
    ['any-candidate', 4, 'log-behind'],
    ['double-vote', 4, 'vote-taken'],
    ['old-leader', 4, 'old-request'],
    ['unsaved-log', 3, 'kept-entry'],
    ['unsaved-vote', 5, 'vote-taken'],
    ['late-vote', 3, 'old-vote'],
    ['figure-8', 4, 'earlier-term'],
    ['ping-only', 3, 'forwarded-ack'],
    ['indirect-probes', 5, 'stream-ack'],
    ['tcp-fallback', 6, 'suspect'],
    ['old-news', 6, 'old-news'],
    ['silent-suspect', 9, 'unconfirmed'],
  ] as const)('of %s stops at move %i, with %s', (name, number, kind) => {
    const { steps } = debrief(named(name), named(name).solution)!;
    expect(steps).toHaveLength(number);
    expect(steps.at(-1)!.events.at(-1)!.kind).toBe(kind);
  });

  it('passes over an early commit that did no harm', () => {
    const { steps } = debrief(named('no-majority'), 'w1-da12t1-da13t1-w1-t3-dv32t2')!;
    expect(steps.at(-1)!.events[0]).toMatchObject({ entry: { write: 'scale web=6' } });
  });

  it('needs a win', () => expect(debrief(named('no-majority'), 'w1')).toBeUndefined());
});

describe('a game', () => {
  it.each([
    ['w1-dv2', 'damaged', 2],
    ['w1-', 'damaged', 2],
    ['w2', 'illegal', 1],
    ['w1-da12t1-da12t1', 'illegal', 3],
    ['w1-t2-dv23t2-t3', 'after-end', 4],
  ])('keeps the moves of %s before the one that is %s', (text, kind, number) => {
    const { error, moves } = play(named('no-majority'), text);
    expect(error).toEqual({ kind, number });
    expect(moves).toHaveLength(number - 1);
  });

  it('ends at the limit on moves, and refuses more', () => {
    const puzzle = named('every-rule');
    expect(play(puzzle, repeated('t2', MAX_MOVES))).toMatchObject({
      ending: { kind: 'out-of-moves' },
      legal: [],
      error: undefined,
    });
    expect(play(puzzle, repeated('t2', MAX_MOVES + 1)).error).toEqual({
      kind: 'too-many',
      limit: MAX_MOVES,
    });
  });

  it.each(PUZZLES.filter(({ protocol }) => protocol === 'gossip'))(
    'of $name is not won by waiting',
    (puzzle) => {
      expect(play(puzzle, repeated('z', 12)).ending).toEqual({ kind: 'out-of-time' });
    },
  );

  it('spreads a refutation to every node despite one lost ack', () => {
    const { ending } = play(named('silent-suspect'), `dp12-xa21-${repeated('z', 12)}`);
    expect(ending).toEqual({ kind: 'out-of-time' });
  });

  it('stops without a win at a violation that is not the goal', () => {
    const puzzle = named('any-candidate');
    const text = 't2-dv23t2-da23t2-dv21t2-t1-dv13t3';
    expect(play(puzzle, text)).toMatchObject({
      ending: { kind: 'lost-entry' },
      isWon: false,
      legal: [],
    });
    expect(hint(puzzle, text)).toEqual({ kind: 'undo', count: 1 });
  });
});

describe('a hint', () => {
  it('continues the player’s own plan', () => {
    expect(hint(named('any-candidate'), 'w1-da12t1')).toMatchObject({
      move: { id: 't3' },
      remaining: 2,
    });
  });

  it('takes back the move that wasted a drop', () => {
    expect(hint(named('indirect-probes'), 'xp12-z-xi13-z')).toEqual({ kind: 'undo', count: 1 });
  });

  it('needs a goal', () => expect(hint(named('every-rule'), '')).toBeUndefined());
});
