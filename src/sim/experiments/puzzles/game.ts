/** Games and debriefs. A game is a puzzle and the text of its moves, and is always replayed from the start. */
import { splitMoves, type Puzzle } from './catalog.ts';
import { DEFENSES } from './gossip-member.ts';
import { GossipState } from './gossip-state.ts';
import { MOVE_SYNTAX } from './moves.ts';
import { RaftState } from './raft-state.ts';
import type {
  Debrief,
  Game,
  Goal,
  Move,
  MoveError,
  PuzzleEvent,
  State,
  Step,
} from './game-data.ts';

export const MAX_MOVES = 100;

const legalMove = (state: State, id: string) => state.moves().find((move) => move.id === id);

export const isWin = (puzzle: Puzzle, { ending }: State) =>
  ending !== undefined && ending.kind === puzzle.goals.at(-1);

export function startOf(puzzle: Puzzle, isRuleOn = false): State {
  const afterGiven = <S extends State>(fresh: S) =>
    splitMoves(puzzle.given).reduce((state, id) => state.after(legalMove(state, id)!) as S, fresh);
  if (puzzle.protocol === 'raft')
    return afterGiven(new RaftState(isRuleOn ? { ...puzzle, off: undefined } : puzzle));
  const defenses = DEFENSES.slice(0, DEFENSES.indexOf(puzzle.off) + Number(isRuleOn));
  return afterGiven(GossipState.fresh(puzzle, defenses)).withLimits();
}

let latest: { puzzle: Puzzle; text: string; start: State } | undefined;

/** A game that continues the latest one reuses its start, whose Raft nodes have cached the earlier moves. */
function cachedStart(puzzle: Puzzle, text: string): State {
  const start =
    latest?.puzzle === puzzle && text.startsWith(latest.text) ? latest.start : startOf(puzzle);
  latest = { puzzle, text, start };
  return start;
}

/** Plays up to the first error. `states[n]` is the state after `n` moves. */
export function replay(puzzle: Puzzle, text: string, start = cachedStart(puzzle, text)) {
  const states = [start];
  const moves: Move[] = [];
  const result = (error?: MoveError) => ({ states, moves, last: states.at(-1)!, error });
  const ids = splitMoves(text, MAX_MOVES + 1);
  if (ids.length > MAX_MOVES) return result({ kind: 'too-many', limit: MAX_MOVES });
  for (const id of ids) {
    const state = states.at(-1)!;
    const number = states.length;
    if (!MOVE_SYNTAX.test(id)) return result({ kind: 'damaged', number });
    if (state.ending) return result({ kind: 'after-end', number });
    const move = legalMove(state, id);
    if (!move) return result({ kind: 'illegal', number });
    moves.push(move);
    states.push(state.after(move));
  }
  return result();
}

const stepOf = (move: Move, state: State): Step => ({
  move,
  events: state.events,
  position: state.position(),
});

/** The event that checks off a goal. */
const MILESTONES: Partial<Record<Goal, PuzzleEvent['kind']>> = {
  candidate: 'campaigned',
  written: 'appended',
  committed: 'committed',
  'new-leader': 'elected',
  unanswered: 'no-ack',
  detected: 'suspect',
};

function reaches({ move, events }: Step, goal: Goal): boolean {
  if (goal === 'held') return move.kind === 'hold';
  return events.some(
    (event) => event.kind === MILESTONES[goal] && (!('entry' in event) || event.entry.write),
  );
}

export function play(puzzle: Puzzle, text: string): Game {
  const { states, moves, last, error } = replay(puzzle, text);
  const steps = moves.map((move, i) => stepOf(move, states[i + 1]!));
  const isWon = isWin(puzzle, last);
  const ending = last.ending ?? (moves.length === MAX_MOVES ? { kind: 'out-of-moves' } : undefined);
  return {
    moves: moves.map(({ id }) => id),
    steps,
    position: last.position(),
    legal: ending ? [] : last.moves(),
    goals: puzzle.goals.map((goal) => ({
      goal,
      isMet: isWon || steps.some((step) => reaches(step, goal)),
    })),
    ending,
    isWon,
    error,
  };
}

/**
 * Replays a won game with the rule on. The two games can differ for a while and then agree again, as when a write
 * that was committed too early does reach a majority. The debrief stops at the move where they part for good.
 */
export function debrief(puzzle: Puzzle, text: string): Debrief | undefined {
  const { states, moves, last } = replay(puzzle, text);
  if (!puzzle.off || !isWin(puzzle, last)) return undefined;
  let state = startOf(puzzle, true);
  const start = state.position();
  let parting = 0;
  const steps = moves.map((played, i): Step => {
    if (state.outline() === states[i]!.outline()) parting = i;
    const move = legalMove(state, played.id);
    if (!move) return { move: played, events: [], position: state.position(), isSkipped: true };
    state = state.after(move);
    return stepOf(move, state);
  });
  return {
    start,
    steps: steps.slice(0, parting + 1),
    without: stepOf(moves[parting]!, states[parting + 1]!),
  };
}
