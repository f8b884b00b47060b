/** Breadth-first search for a win, and the hints that come from it. */
import { splitMoves, type Puzzle } from './catalog.ts';
import { isWin, MAX_MOVES, replay, startOf } from './game.ts';
import type { Hint, Move, State } from './game-data.ts';

/** The moves that one search for a hint may try. Counting moves instead of time gives everyone the same hint. */
const TRIES = { raft: 40_000, gossip: 5000 };
/** The numbers of moves to take back when the present position has no short win. */
const UNDO_COUNTS = [1, 2, 4, 8];

interface Bounds {
  readonly depth: number;
  readonly tries: number;
  readonly movesOf: (state: State) => Move[];
}

/** The first move and the length of a shortest win within the bounds. */
export function search(puzzle: Puzzle, start: State, { depth, tries, movesOf }: Bounds) {
  const seen = new Set([start.key()]);
  let level: { state: State; first?: Move }[] = start.ending ? [] : [{ state: start }];
  let tried = 0;
  for (let remaining = 1; remaining <= depth; remaining++) {
    const nextLevel: typeof level = [];
    for (const { state, first } of level)
      for (const move of movesOf(state)) {
        if (++tried > tries) return undefined;
        const next = state.after(move);
        if (isWin(puzzle, next)) return { move: first ?? move, remaining };
        if (next.ending || remaining === depth) continue;
        const key = next.key();
        if (seen.has(key)) continue;
        seen.add(key);
        nextLevel.push({ state: next, first: first ?? move });
      }
    level = nextLevel;
  }
  return undefined;
}

/** Undefined if the game is won or has no goal. */
export function hint(puzzle: Puzzle, text: string): Hint | undefined {
  // A fresh start, so that the states of the search aren't kept in memory.
  const { states, moves, last } = replay(puzzle, text, startOf(puzzle));
  if (puzzle.goals.length === 0 || isWin(puzzle, last)) return undefined;
  const solution = splitMoves(puzzle.solution);
  const strayedAt = moves.findIndex(({ id }, i) => id !== solution[i]);
  if (strayedAt < 0) {
    const move = last.moves().find(({ id }) => id === solution[moves.length])!;
    return { kind: 'move', move, remaining: solution.length - moves.length };
  }
  const winAfter = (played: number, tries: number) =>
    search(puzzle, states[played]!, {
      depth: MAX_MOVES - played,
      tries,
      movesOf: (state) => state.promisingMoves(),
    });
  const tries = TRIES[puzzle.protocol];
  const win = winAfter(moves.length, tries);
  if (win) return { kind: 'move', ...win };
  const strayed = moves.length - strayedAt;
  const count = UNDO_COUNTS.find(
    (back) => back < strayed && winAfter(moves.length - back, tries / UNDO_COUNTS.length),
  );
  return { kind: 'undo', count: count ?? strayed };
}
