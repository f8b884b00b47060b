/** A diagram in a lab, drawn as boxes and arrows. A screen reader gets all of it as text. */
import { labText } from '../../../labs/index.ts';
import { Crown, X } from 'lucide-react';
import { Fragment } from 'react';
import { t } from '../../../i18n/index.ts';
import type { PictureBox } from '../../../labs/index.ts';
import './challenge.css';

interface Props {
  readonly rows: readonly (readonly PictureBox[])[];
  readonly caption?: string | undefined;
}

export function Picture({ rows, caption }: Props) {
  const kinds = [...new Set(rows.flat().flatMap(({ holds }) => holds))];
  return (
    <figure className="picture" aria-label={t`Picture`}>
      {caption && <figcaption>{caption}</figcaption>}
      {rows.map((row, i) => (
        <div key={i}>
          {row.map((box, k) => (
            <Fragment key={k}>
              {box.arrow !== undefined && (
                <span className="picture-arrow">
                  <span className="visually-hidden">{t`leads to`} </span>
                  {labText(box.arrow)}
                </span>
              )}
              <Box box={box} kinds={kinds} />
            </Fragment>
          ))}
        </div>
      ))}
    </figure>
  );
}

function Box({
  box: { name, note, holds },
  kinds,
}: {
  readonly box: PictureBox;
  readonly kinds: readonly string[];
}) {
  return (
    <div className="picture-box" data-note={note}>
      <b translate="no">{labText(name)}</b>
      {note !== '' && (
        <small>
          {note === 'leader' && <Crown size={12} aria-hidden />}
          {note === 'gone' && <X size={12} aria-hidden />}
          {labText(note)}
        </small>
      )}
      {holds.length > 0 && (
        <ul>
          {holds.map((held, i) => (
            <li key={i} style={{ borderColor: `var(--service-${kinds.indexOf(held) % 8})` }}>
              {labText(held)}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
