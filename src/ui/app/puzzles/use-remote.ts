/** A presenter's remote. Next shows a move and then plays it. After a win, it steps through the debrief. */
import { useLayoutEffect } from 'react';
import type { Play } from '../../guide/puzzles/use-play.ts';

function forward(play: Play, next: () => void): void {
  const { game, hint, review, replayed = -1 } = play;
  if (review && replayed < review.steps.length) play.setReplay({ shown: replayed + 1 });
  else if (game.isWon || game.goals.length === 0) next();
  else if (typeof hint !== 'object') void play.askForHint();
  else if (hint.kind === 'move') play.move(hint.move);
  else play.undo(hint.count);
}

function back({ replayed, undo, setReplay }: Play): void {
  if (replayed === undefined) undo();
  else setReplay(replayed > 0 ? { shown: replayed - 1 } : undefined);
}

export function useRemote(isOn: boolean, play: Play, next: () => void, leave: () => void): void {
  // A key that follows a redraw at once must act on what is drawn.
  useLayoutEffect(() => {
    if (!isOn) return undefined;
    const listen = (event: KeyboardEvent) => {
      const { key, target, defaultPrevented, altKey, ctrlKey, metaKey } = event;
      if (defaultPrevented || altKey || ctrlKey || metaKey) return;
      if ((target as Element).closest('dialog, select, [role=menu]')) return;
      if (key === 'PageDown' || key === 'ArrowRight') forward(play, next);
      else if (key === 'PageUp' || key === 'ArrowLeft') back(play);
      else if (key === 'Escape') leave();
      else return;
      event.preventDefault();
    };
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  });
}
