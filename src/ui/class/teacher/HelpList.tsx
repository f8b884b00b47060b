/** The students who need help, whose rows may be out of sight. */
import { Fragment } from 'react';
import type { Row } from '../../../labs/class/index.ts';
import { rich } from '../../kit/language.ts';
import type { Selected } from '../grid/ClassGrid.tsx';
import { focusOf, placeOf } from '../grid/words.ts';

const NAMES_SHOWN = 6;

interface Props {
  readonly rows: readonly Row[];
  readonly onSelect: (selected: Selected) => void;
}

export function HelpList({ rows, onSelect }: Props) {
  const hands = rows.filter(({ hasHandUp }) => hasHandUp);
  const stuck = rows
    .map((row) => ({ row, seconds: placeOf(row)?.stuckSeconds ?? 0 }))
    .filter(({ seconds }) => seconds > 0)
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ row }) => row);
  return (
    <div className="teach-help">
      <p role="status">
        {hands.length > 0 && rich`Hands raised: ${<Names rows={hands} onSelect={onSelect} />}`}
      </p>
      <p>{stuck.length > 0 && rich`Stuck: ${<Names rows={stuck} onSelect={onSelect} />}`}</p>
    </div>
  );
}

function Names({ rows, onSelect }: Props) {
  const names = rows.slice(0, NAMES_SHOWN).map((row, i) => (
    <Fragment key={row.id}>
      {i > 0 && ', '}
      <button type="button" onClick={() => onSelect({ id: row.id, column: focusOf(row) })}>
        <bdi translate="no">{row.name}</bdi>
      </button>
    </Fragment>
  ));
  const others = rows.length - NAMES_SHOWN;
  return others > 0 ? rich`${names} and ${others} more` : names;
}
