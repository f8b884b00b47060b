/** Rendering of `?puzzles` and `?puzzle=NAME`, which need no cluster. */
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { t } from '../../../i18n/index.ts';
import { puzzleNamed } from '../../../sim/experiments/puzzles/catalog.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import { PageTitle, renderPage } from '../../kit/render.tsx';
import { useLabRecords } from '../../lab-state/use-lab-records.ts';
import { unknownText } from '../../guide/puzzles/links.ts';
import { PuzzleList } from '../../guide/puzzles/PuzzleList.tsx';
import { showTheme, usePage } from '../../state/page-store.ts';
import { Header } from '../welcome/Header.tsx';
import { PuzzlePage } from './PuzzlePage.tsx';
import '../welcome/opening.css';
import './puzzle-page.css';

export function draw(place: HTMLElement): void {
  showTheme(usePage.getState().theme);
  renderPage(place, () => (
    <Boundary name={t`The puzzle`}>
      <Page />
    </Boundary>
  ));
}

function Puzzles() {
  const [records] = useLabRecords();
  return <PuzzleList records={records} />;
}

/** Moves between puzzles without a page load, which would end full screen. */
function Page() {
  const [query, setQuery] = useState(() => new URLSearchParams(location.search));
  const follow = () => setQuery(new URLSearchParams(location.search));
  useEffect(() => {
    addEventListener('popstate', follow);
    return () => removeEventListener('popstate', follow);
  }, []);
  const go = (url: string) => {
    history.pushState(null, '', url);
    flushSync(follow);
    document.querySelector('h1')!.focus();
  };
  const name = query.get('puzzle') ?? '';
  const puzzle = puzzleNamed(name);
  if (puzzle) return <PuzzlePage key={String(query)} puzzle={puzzle} query={query} go={go} />;
  return (
    <div className="opening puzzles-page">
      <PageTitle text={t`Puzzles`} />
      <Header />
      <main>
        <h1 tabIndex={-1}>{t`Puzzles`}</h1>
        {name !== '' && <p role="alert">{unknownText(name)}</p>}
        <p>
          {t`Break a cluster that lacks one rule, and then watch that rule stop you.`}{' '}
          <ManualLink to="puzzles">{t`Assign, embed or present them`}</ManualLink>
        </p>
        <Puzzles />
      </main>
    </div>
  );
}
