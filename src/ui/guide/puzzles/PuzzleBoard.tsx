/** A puzzle's position on the Raft or gossip drawing, below a line about the last move or the hint. */
import { useEffect, useRef } from 'react';
import { t } from '../../../i18n/index.ts';
import {
  endingText,
  hintText,
  moveLabel,
  positionWords,
  seriesWords,
  stepText,
} from '../../../model/puzzles/index.ts';
import type { Move } from '../../../sim/experiments/puzzles/index.ts';
import { GossipBoard } from '../../views/board/GossipBoard.tsx';
import { RaftBoard } from '../../views/board/RaftBoard.tsx';
import type { Play } from './use-play.ts';

function statusOf({ puzzle, game, hint, review, replayed }: Play): [tone: string, text: string] {
  if (replayed !== undefined) {
    const step = review!.steps[replayed - 1];
    return ['replay', step ? stepText(step) : t`The same start, with the rule on.`];
  }
  if (hint === 'searching') return ['hint', t`Looking for a hint…`];
  if (hint === 'failed')
    return ['hint', t`The hint couldn’t be loaded. Check your connection, and try again.`];
  if (hint) return ['hint', hintText(hint)];
  if (game.ending) return ['ending', endingText(game.ending)];
  const last = game.steps.at(-1);
  return ['move', last ? stepText(last) : seriesWords(puzzle.protocol).howToPlay];
}

const shownPosition = ({ game, review, replayed }: Play) =>
  replayed === undefined ? game.position : (review!.steps[replayed - 1]?.position ?? review!.start);

export function PuzzleBoard({ play }: { readonly play: Play }) {
  const { game, hint, replayed } = play;
  const place = useRef<HTMLElement>(null);
  const hasMoved = useRef(false);
  const hinted = typeof hint === 'object' && hint.kind === 'move' ? hint.move.id : undefined;
  // A move often removes the button that made it.
  useEffect(() => {
    if (hasMoved.current && document.activeElement === document.body)
      (place.current!.querySelector<HTMLElement>('[data-message]') ?? place.current!).focus({
        preventScroll: true,
      });
    // On a phone, the table starts below the screen.
    if (hasMoved.current && !game.ending) place.current!.scrollIntoView({ block: 'nearest' });
    hasMoved.current = false;
  }, [game]);
  useEffect(() => {
    if (hint || replayed !== undefined) place.current!.scrollIntoView({ block: 'nearest' });
  }, [hint, replayed]);
  const actions = (isOwn: (move: Move) => boolean) =>
    game.legal.filter(isOwn).map((move) => ({
      label: moveLabel(move),
      isHinted: move.id === hinted,
      run: () => {
        hasMoved.current = true;
        play.move(move);
      },
    }));
  const words = positionWords(shownPosition(play));
  const boardOf = <Node extends { readonly name: string }>(nodes: readonly Node[]) => ({
    ...words,
    nodes: nodes.map((node) => ({
      ...node,
      actions: actions((move) => 'node' in move && move.node === node.name),
    })),
    messages: words.messages.map((message) => ({
      ...message,
      actions: actions((move) => 'message' in move && move.message.id === message.id),
    })),
  });
  const [wait] = actions(({ kind }) => kind === 'wait');
  const [tone, status] = statusOf(play);
  return (
    <section className="puzzle-board" aria-label={t`Board`} tabIndex={-1} ref={place}>
      <p role="status" data-tone={tone}>
        {status}
      </p>
      <div>
        {words.protocol === 'raft' ? (
          <RaftBoard board={boardOf(words.nodes)} />
        ) : (
          <GossipBoard board={boardOf(words.nodes)}>
            {wait && (
              <button
                type="button"
                className="puzzle-button"
                data-hinted={wait.isHinted}
                onClick={wait.run}
              >
                {wait.label}
              </button>
            )}
          </GossipBoard>
        )}
      </div>
    </section>
  );
}
