/** An embedded puzzle. It has no cluster, and stores nothing. */
import { createRef, useImperativeHandle } from 'react';
import { flushSync } from 'react-dom';
import { t } from '../../i18n/index.ts';
import { formatMoves, puzzleNamed, type Puzzle } from '../../sim/experiments/puzzles/index.ts';
import { Boundary } from '../errors/Boundary.tsx';
import { renderPage } from '../kit/render.tsx';
import { puzzleUrl, unknownText } from '../guide/puzzles/links.ts';
import { Player } from '../guide/puzzles/Player.tsx';
import { usePlay, type Play } from '../guide/puzzles/use-play.ts';
import { connect } from './connection.ts';
import './embed.css';

const shown = createRef<Play>();

const linkTo = ({ puzzle, game }: Play) =>
  new URL(puzzleUrl(puzzle, formatMoves(game.moves)), location.href).href;

export function draw(place: HTMLElement): void {
  const query = new URLSearchParams(location.search);
  const name = query.get('puzzle')!;
  const puzzle = puzzleNamed(name);
  // The host page's first call may come right after `connect`.
  flushSync(() =>
    renderPage(place, () => (
      <Boundary name={t`The puzzle`}>
        {puzzle ? (
          <Embedded puzzle={puzzle} moves={query.get('moves') ?? ''} />
        ) : (
          <p className="embed-failure" role="alert">
            {unknownText(name)}
          </p>
        )}
      </Boundary>
    )),
  );
  connect(
    puzzle ? { reset: () => shown.current!.restart(), link: () => linkTo(shown.current!) } : {},
  );
}

function Embedded(options: { readonly puzzle: Puzzle; readonly moves: string }) {
  const play = usePlay(options);
  useImperativeHandle(shown, () => play);
  return (
    <div className="embed">
      <main>
        <Player play={play} />
      </main>
      <footer className="embed-foot">
        <a href={linkTo(play)} target="_blank" rel="noreferrer">{t`Open in Drydock`}</a>
      </footer>
    </div>
  );
}
