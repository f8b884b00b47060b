/** The end of a game: the score, and the debrief with the rule on. */
import { useEffect, useRef } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import { debriefText, endingText, puzzleWords } from '../../../model/puzzles/index.ts';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import type { Play } from './use-play.ts';

export const solvedText = (count: number): string =>
  plural(count, form`Solved in ${count} move`, form`Solved in ${count} moves`);

export function Outcome({
  play,
  hasDebrief,
}: {
  readonly play: Play;
  readonly hasDebrief: boolean;
}) {
  const { puzzle, game, review, replayed, setReplay } = play;
  const place = useRef<HTMLElement>(null);
  const isPhone = useIsPhone();
  const isExplained = game.isWon && hasDebrief && replayed === review?.steps.length;
  useEffect(() => {
    // An embed that opens with a solution must not take the focus from its page.
    if (!document.hasFocus()) return;
    place.current!.querySelector('h2')!.focus({ preventScroll: true });
  }, []);
  useEffect(() => {
    // On a phone, scrolling to the lesson would hide the move that it explains.
    if (document.hasFocus() && ((isExplained && !isPhone) || replayed === undefined))
      place.current!.scrollIntoView({ block: 'nearest' });
  }, [isExplained, isPhone, replayed]);
  const { lesson, bug } = puzzleWords(puzzle);
  return (
    <section className="puzzle-outcome" data-won={game.isWon} ref={place}>
      <h2 tabIndex={-1}>{game.isWon ? solvedText(game.moves.length) : t`Game over`}</h2>
      {replayed === undefined && <p>{endingText(game.ending!)}</p>}
      {!game.isWon && <p>{t`Undo a move, or start over.`}</p>}
      <div aria-live="polite">
        {isExplained && review && (
          <p>
            <b>{debriefText(review)}</b>
          </p>
        )}
        {isExplained && <p>{lesson}</p>}
        {isExplained && bug && (
          <p>
            {bug.text}{' '}
            <a href={bug.url} target="_blank" rel="noreferrer">{t`Read the bug report`}</a>
          </p>
        )}
      </div>
      {review && hasDebrief && (
        <button
          type="button"
          className="puzzle-button"
          data-primary={replayed === undefined}
          onClick={() => (replayed === undefined ? play.startReplay() : setReplay(undefined))}
        >
          {replayed === undefined ? t`Replay with the rule on` : t`Back to your game`}
        </button>
      )}
    </section>
  );
}
