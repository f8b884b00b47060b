/** A lab step that is a puzzle. The winning moves are the answer to its question. */
import { useEffect, type ReactNode } from 'react';
import { puzzleIn } from '../../../labs/index.ts';
import { termsIn } from '../../../labs/variants/terms.ts';
import { formatMoves, puzzleNamed } from '../../../sim/experiments/puzzles/index.ts';
import { showHint } from '../steps/Hints.tsx';
import { ForeignNote } from '../setup/ForeignNote.tsx';
import { Steps } from '../steps/Steps.tsx';
import { moveStep } from '../steps/move-step.ts';
import { Prose } from '../text/Prose.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { answerQuestion, useLab } from '../../lab-state/lab-store.ts';
import { Player } from './Player.tsx';
import { usePlay } from './use-play.ts';

interface Props {
  /** Shown above the lab's steps. */
  readonly children?: ReactNode;
  /** The stage has its own caption, and its own way to the next step. */
  readonly isOnStage?: boolean;
}

export function LabPuzzle(props: Props) {
  const key = useLab(({ lab, progress }) => `${lab.title} ${progress.step}`);
  return <PuzzleStep key={key} {...props} />;
}

function PuzzleStep({ children, isOnStage }: Props) {
  const { lab, progress, files, isForeign } = useLab();
  const step = lab.steps[progress.step]!;
  const { name, at } = puzzleIn(step)!;
  const play = usePlay({
    puzzle: puzzleNamed(name)!,
    moves: String(progress.given?.[at] ?? ''),
    onChange: ({ isWon, moves }) =>
      isWon && answerQuestion(at, { answer: formatMoves(moves), isRight: true }),
    onHint: () => showHint(step),
  });
  // The button that led here is gone.
  useEffect(() => {
    if (document.activeElement === document.body)
      document.querySelector<HTMLElement>('.puzzle h1')?.focus();
  }, []);
  const rules = {
    allowsHints: termsIn(files)?.allowsHints ?? true,
    allowsHelp: useHelp('puzzleHelp'),
  };
  if (isOnStage) return <Player play={play} {...rules} />;
  const texts = step.parts.flatMap((part, i) =>
    part.kind === 'prose' && (i < at || play.game.isWon) ? part.markdown : [],
  );
  return (
    <main className="lab-puzzle">
      <Player
        play={play}
        {...rules}
        progress={
          <>
            {children}
            {isForeign && <ForeignNote />}
            <Steps lab={lab} current={progress.step} />
          </>
        }
        onNext={() => moveStep(progress.step + 1)}
      >
        <Prose markdown={[progress.step === 0 ? lab.intro : '', ...texts].join('\n\n')} />
      </Player>
    </main>
  );
}
