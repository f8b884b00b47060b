/** A puzzle's column and board. The puzzle page, labs, embeds and the stage all show this. */
import { useEffect, useRef, type ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import { errorText, goalText, puzzleWords, stepText } from '../../../model/puzzles/index.ts';
import { fewestMoves } from '../../../sim/experiments/puzzles/index.ts';
import { CheckLine } from '../checks/CheckLine.tsx';
import { scrollWithin } from '../steps/scroll-within.ts';
import { Outcome } from './Outcome.tsx';
import { PuzzleBoard } from './PuzzleBoard.tsx';
import type { Play } from './use-play.ts';
import '../guide.css';
import '../steps/step-actions.css';
import './puzzle.css';

interface Props {
  readonly play: Play;
  /** Shown above the title. */
  readonly progress?: ReactNode;
  /** Shown below the title. */
  readonly children?: ReactNode;
  readonly onNext?: (() => void) | undefined;
  readonly allowsHints?: boolean;
  /** If false, there are no hints and no debrief. */
  readonly allowsHelp?: boolean;
}

export function Player(props: Props) {
  const { play, progress, children, allowsHelp = true } = props;
  const { puzzle, game, replayed } = play;
  const { title, intro, rule, settings } = puzzleWords(puzzle);
  const isOn = replayed !== undefined;
  return (
    <div className="puzzle">
      <div className="puzzle-head">
        {progress}
        <h1 tabIndex={-1}>{title}</h1>
      </div>
      <div className="puzzle-text">
        <div className="puzzle-brief">
          {game.error && <p role="alert">{errorText(game.error)}</p>}
          {children}
          {!game.isWon && <p>{intro}</p>}
          {rule && (
            <div className="puzzle-rule" data-on={isOn}>
              <h2>{isOn ? t`This rule is on again` : t`This rule is switched off`}</h2>
              <p>{rule}</p>
            </div>
          )}
        </div>
        <div className="puzzle-record">
          {game.ending && <Outcome play={play} hasDebrief={allowsHelp} />}
          <Moves play={play} />
          <details>
            <summary>{t`How this differs from Swarm`}</summary>
            {settings.map((setting) => (
              <p key={setting}>{setting}</p>
            ))}
          </details>
        </div>
      </div>
      <PuzzleBoard play={play} />
      <Footer {...props} />
    </div>
  );
}

function Moves({ play: { puzzle, game, review, replayed, setReplay } }: Pick<Props, 'play'>) {
  const count = game.moves.length;
  const fewest = fewestMoves(puzzle);
  const isReplay = replayed !== undefined;
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const last = list.current!.lastElementChild;
    if (last && !game.ending && !game.error) scrollWithin(last, last.closest('.puzzle-text')!);
  }, [game]);
  return (
    <div className="puzzle-moves">
      <h2>{isReplay ? t`Your moves, with the rule on` : t`Your moves`}</h2>
      {!isReplay && fewest > 0 && (
        <span>
          {game.ending ? t`The best is ${fewest}` : t`${count} so far · the best is ${fewest}`}
        </span>
      )}
      <ol ref={list}>
        {(isReplay ? review! : game).steps.map((step, i) => (
          <li key={i}>
            {isReplay ? (
              <button
                type="button"
                aria-current={i + 1 === replayed}
                onClick={() => setReplay({ shown: i + 1 })}
              >
                {stepText(step)}
              </button>
            ) : (
              stepText(step)
            )}
          </li>
        ))}
      </ol>
    </div>
  );
}

/** Its buttons are never `disabled`, which would drop the keyboard focus. */
function Footer({ play, onNext, allowsHints = true, allowsHelp = true }: Props) {
  const { goals, moves, isWon } = play.game;
  const hasGoal = goals.length > 0;
  const isDebriefNext = play.review && allowsHelp && play.replayed === undefined;
  return (
    <div className="step-actions">
      {hasGoal && play.replayed === undefined && (
        <ul className="guide-checks" aria-label={t`Goals`}>
          {goals.map(({ goal, isMet }) => (
            <CheckLine key={goal} goal={goalText(goal)} result={{ done: isMet, begun: false }} />
          ))}
        </ul>
      )}
      <nav aria-label={t`Puzzle`}>
        <button
          type="button"
          aria-disabled={moves.length === 0}
          onClick={() => play.undo()}
        >{t`Undo`}</button>
        {hasGoal && allowsHints && allowsHelp && (
          <button
            type="button"
            aria-disabled={isWon}
            onClick={() => isWon || void play.askForHint()}
          >{t`Hint`}</button>
        )}
        <button
          type="button"
          aria-disabled={moves.length === 0}
          onClick={play.restart}
        >{t`Start over`}</button>
        {onNext && (
          <button
            type="button"
            className={isWon ? 'guide-next primary' : 'guide-next'}
            data-skip={hasGoal && !isWon && !isDebriefNext}
            onClick={isDebriefNext ? play.startReplay : onNext}
          >
            {isDebriefNext ? t`Replay` : isWon || !hasGoal ? t`Next` : t`Skip`}
          </button>
        )}
      </nav>
    </div>
  );
}
