/** A puzzle in play: its moves, the hint for the present position, and the debrief's replay. */
import { useEffect, useMemo, useState } from 'react';
import {
  debrief,
  formatMoves,
  play,
  type Game,
  type Hint,
  type Move,
  type Puzzle,
} from '../../../sim/experiments/puzzles/index.ts';
import { findHint } from './find-hint.ts';

const REPLAY_MOVE_MS = 1100;

export interface PlayOptions {
  readonly puzzle: Puzzle;
  /** The moves to start with. */
  readonly moves: string;
  readonly onChange?: (game: Game) => void;
  readonly onHint?: () => void;
}

export function usePlay({ puzzle, moves, onChange, onHint }: PlayOptions) {
  const [game, setGame] = useState(() => play(puzzle, moves));
  const [asked, setAsked] = useState<{
    game: Game;
    hint: Hint | 'searching' | 'failed' | undefined;
  }>();
  /** `shown` counts the debrief's moves that are on the board. */
  const [replay, setReplay] = useState<{ shown: number; isRunning?: boolean }>();
  const text = formatMoves(game.moves);
  const review = useMemo(
    () => (game.isWon ? debrief(puzzle, text) : undefined),
    [puzzle, text, game.isWon],
  );
  const hint = asked?.game === game ? asked.hint : undefined;
  useEffect(() => {
    if (!replay?.isRunning || replay.shown === review?.steps.length) return undefined;
    const timer = setTimeout(
      () => setReplay({ ...replay, shown: replay.shown + 1 }),
      REPLAY_MOVE_MS,
    );
    return () => clearTimeout(timer);
  }, [replay, review]);
  const change = (ids: readonly string[]) => {
    const next = play(puzzle, formatMoves(ids));
    setGame(next);
    setReplay(undefined);
    onChange?.(next);
  };
  const askForHint = async () => {
    if (hint && hint !== 'failed') return;
    // untranslated: a state
    setAsked({ game, hint: 'searching' });
    const found = await findHint(puzzle, text).catch(() => 'failed' as const);
    setAsked((last) => (last?.game === game ? { game, hint: found } : last));
    if (typeof found === 'object') onHint?.();
  };
  return {
    puzzle,
    game,
    hint,
    review,
    replayed: replay?.shown,
    askForHint,
    move: ({ id }: Move) => change([...game.moves, id]),
    undo: (count = 1) => change(game.moves.slice(0, -count)),
    restart: () => change([]),
    setReplay,
    startReplay: () => setReplay({ shown: 0, isRunning: true }),
  };
}

export type Play = ReturnType<typeof usePlay>;
