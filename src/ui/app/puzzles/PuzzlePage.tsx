/** The page of one puzzle. Its address always holds the moves so far. With `&stage`, it suits a projector. */
import { useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { SERIES } from '../../../labs/built-in/puzzle-labs.ts';
import { puzzleWords, seriesWords } from '../../../model/puzzles/index.ts';
import {
  formatMoves,
  PUZZLES,
  type Game,
  type Puzzle,
} from '../../../sim/experiments/puzzles/index.ts';
import { useStageZoom } from '../../demos/stage/use-stage-zoom.ts';
import { copyText } from '../../kit/clipboard.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { PageTitle } from '../../kit/render.tsx';
import { readRecords } from '../../lab-state/lab-records.ts';
import { bestOf, noteWin, puzzleUrl } from '../../guide/puzzles/links.ts';
import { Player } from '../../guide/puzzles/Player.tsx';
import { usePlay, type Play } from '../../guide/puzzles/use-play.ts';
import { Header } from '../welcome/Header.tsx';
import { useRemote } from './use-remote.ts';

/** This page's address with some options changed. `undefined` removes one. */
function urlWith(changes: Readonly<Record<string, string | undefined>>): string {
  const query = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(changes))
    if (value === undefined) query.delete(name);
    else query.set(name, value);
  return `?${query}`;
}

interface Props {
  readonly puzzle: Puzzle;
  readonly query: URLSearchParams;
  readonly go: (url: string) => void;
}

export function PuzzlePage({ puzzle, query, go }: Props) {
  const isOnStage = query.has('stage');
  const zoom = useStageZoom();
  const play = usePlay({
    puzzle,
    moves: query.get('moves') ?? '',
    onChange: ({ moves, isWon }) => {
      history.replaceState(null, '', urlWith({ moves: formatMoves(moves) || undefined }));
      if (isWon && !isOnStage) noteWin(puzzle, moves.length);
    },
  });
  const open = (other?: Puzzle) =>
    go(other ? urlWith({ puzzle: other.name, moves: undefined }) : '?puzzles');
  const next = () => open(PUZZLES[PUZZLES.indexOf(puzzle) + 1]);
  const toggleStage = () => go(urlWith({ stage: isOnStage ? undefined : '' }));
  useRemote(isOnStage, play, next, toggleStage);
  const { puzzles } = SERIES.find(({ protocol }) => protocol === puzzle.protocol)!;
  const series = seriesWords(puzzle.protocol).title;
  const number = puzzles.indexOf(puzzle) + 1;
  const count = puzzles.length;
  const records = readRecords();
  const progress = (
    <ol className="guide-progress" aria-label={series} onKeyDown={(event) => moveFocus(event)}>
      {puzzles.map((each) => (
        <li key={each.name}>
          <button
            type="button"
            title={puzzleWords(each).title}
            aria-label={puzzleWords(each).title}
            aria-current={each === puzzle ? 'step' : undefined}
            tabIndex={each === puzzle ? 0 : -1}
            onClick={() => each === puzzle || open(each)}
          >
            <i data-state={each === puzzle ? 'now' : bestOf(each, records) ? 'done' : 'later'} />
          </button>
        </li>
      ))}
    </ol>
  );
  return (
    <div className="opening puzzle-page">
      <PageTitle text={puzzleWords(puzzle).title} />
      <Header>
        <a href="?puzzles" title={t`All puzzles`}>{t`${series}: puzzle ${number} of ${count}`}</a>
        {isOnStage ? <span>{t`Press → for the next move.`}</span> : <CopyLink play={play} />}
        <button type="button" className="puzzle-present" onClick={toggleStage}>
          {isOnStage ? t`Leave the stage` : t`Present`}
        </button>
      </Header>
      <main style={isOnStage ? { zoom } : undefined}>
        <Player play={play} progress={progress} onNext={next} />
      </main>
    </div>
  );
}

function CopyLink({ play: { puzzle, game } }: { readonly play: Play }) {
  const [last, setLast] = useState<{ game: Game; isCopied: boolean }>();
  const copy = async () => {
    const { href } = new URL(puzzleUrl(puzzle, formatMoves(game.moves)), location.href);
    setLast({ game, isCopied: await copyText(href) });
  };
  const result = last?.isCopied ? t`Copied` : t`Copy it from the address bar`;
  return (
    <button
      type="button"
      aria-live="polite"
      title={t`The link contains your moves`}
      onClick={() => void copy()}
    >
      {last?.game === game ? result : t`Copy link`}
    </button>
  );
}
