/** The puzzles as links, series by series, with the solved ones marked. */
import { CircleCheck } from 'lucide-react';
import { form, plural, t } from '../../../i18n/index.ts';
import { SERIES } from '../../../labs/built-in/puzzle-labs.ts';
import { puzzleWords, seriesWords } from '../../../model/puzzles/index.ts';
import { fewestMoves, type Puzzle } from '../../../sim/experiments/puzzles/catalog.ts';
import type { LabRecords } from '../../lab-state/lab-records.ts';
import { bestOf, puzzleUrl } from './links.ts';
import { solvedText } from './Outcome.tsx';
import './puzzle-list.css';

interface Props {
  readonly records: LabRecords;
  /** `_blank` where the page has a cluster to keep running. */
  readonly target?: string;
}

export function PuzzleList(props: Props) {
  return SERIES.map(({ protocol, puzzles }) => (
    <section key={protocol} className="puzzle-list">
      <h2>{seriesWords(protocol).title}</h2>
      <p>{seriesWords(protocol).howToPlay}</p>
      <ol>
        {puzzles.map((puzzle) => (
          <Entry key={puzzle.name} puzzle={puzzle} {...props} />
        ))}
      </ol>
    </section>
  ));
}

function Entry({ puzzle, records, target }: Props & { readonly puzzle: Puzzle }) {
  const best = bestOf(puzzle, records);
  const count = fewestMoves(puzzle);
  return (
    <li>
      <a href={puzzleUrl(puzzle)} target={target} data-solved={best !== undefined}>
        <b>{puzzleWords(puzzle).title}</b>{' '}
        {best === undefined ? (
          <span>
            {count === 0 ? t`No goal` : plural(count, form`${count} move`, form`${count} moves`)}
          </span>
        ) : (
          <span>
            <CircleCheck size={14} aria-hidden /> {solvedText(best)}
          </span>
        )}
      </a>
    </li>
  );
}
