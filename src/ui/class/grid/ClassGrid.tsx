/** The grid of students by steps. It always fits its width: the narrower the cells, the less they say. */
import { labText } from '../../../labs/index.ts';
import { useGradeWords } from './grade-words.ts';
import {
  Check,
  Ellipsis,
  Hand,
  Minus,
  PenLine,
  TriangleAlert,
  WandSparkles,
  X,
} from 'lucide-react';
import { memo, useMemo, type CSSProperties, type ReactNode } from 'react';
import { useLanguage } from '../../kit/language.ts';
import { useSize } from '../../kit/use-size.ts';
import { t } from '../../../i18n/index.ts';
import {
  isDone,
  NO_CELL,
  numberedTitle,
  STATE_LABELS,
  scoreOf,
  type Column,
  type Row,
} from '../../../labs/class/index.ts';
import { useGradual } from '../use-gradual.ts';
import './grid.css';
import { useSeen } from './use-seen.ts';
import { cellText, focusOf, lookOf, placeOf, stuckFor, type Look } from './words.ts';

/** A student, by the ID of their row, and one of their steps. */
export interface Selected {
  readonly id: string;
  readonly column: number;
}

interface Props {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly selected: Selected | undefined;
  readonly onSelect: (selected: Selected) => void;
}

/** What a cell has room for: text, an icon, or only its color and shape. */
type Detail = 'words' | 'marks' | 'bars';

const ONE_LINE_PX = 860;
const NAME_PX = 420;
const STACKED_NAME_PX = 230;
const WORDS_PX = 96;
const MARKS_PX = 18;
/** The rows whose cells are drawn before they are in sight. */
const FIRST_ROWS = 32;
/** What a slow computer draws in a frame or two: cells in the first rows, and then rows without cells. */
const CELLS_AT_ONCE = 200;
const ROWS_AT_ONCE = 30;

function layoutOf(width: number, steps: number) {
  const isStacked = width < ONE_LINE_PX;
  const name = isStacked ? Math.min(STACKED_NAME_PX, Math.round(width * 0.55)) : NAME_PX;
  const cell = (width - name) / steps;
  const detail: Detail = cell >= WORDS_PX ? 'words' : cell >= MARKS_PX ? 'marks' : 'bars';
  const style = { '--name': `${name}px`, '--steps': Math.max(1, steps) } as CSSProperties;
  return { isStacked, detail, style };
}

export function ClassGrid({ columns, rows, selected, onSelect }: Props) {
  const words = useGradeWords(columns);
  const [ref, size] = useSize();
  const { isStacked, detail, style } = layoutOf(size?.width ?? innerWidth, columns.length);
  const titles = useMemo(
    () => columns.map((_, i) => numberedTitle(columns, i, words)),
    [columns, words],
  );
  const count = useGradual(rows.length, (drawn) =>
    drawn < FIRST_ROWS ? Math.ceil(CELLS_AT_ONCE / (columns.length + 1)) : ROWS_AT_ONCE,
  );
  const labs = columns.filter(({ part }, i) => part !== columns[i - 1]?.part);
  return (
    <div
      ref={ref}
      className="class-grid"
      role="region"
      aria-label={t`Students by steps`}
      tabIndex={0}
    >
      <table data-detail={detail} data-stacked={isStacked} style={style}>
        <thead>
          {(labs.length > 1 || detail !== 'words') && (
            <tr className="class-labs">
              <td />
              {labs.map(({ part, lab }) => {
                const span = columns.filter((column) => column.part === part).length;
                return (
                  <th
                    key={part}
                    scope="colgroup"
                    colSpan={span}
                    title={labText(lab)}
                    style={{ gridColumn: `span ${span}` }}
                  >
                    {labText(lab)}
                  </th>
                );
              })}
            </tr>
          )}
          <tr className="class-steps">
            <th scope="col">
              <span className="visually-hidden">{t`Student`}</span>
            </th>
            {titles.map((title, i) => (
              <th key={i} scope="col" title={title}>
                {detail === 'marks' && <b aria-hidden>{i + 1}</b>}
                <span>{title}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, count).map((row, i) => (
            <Line
              key={row.id}
              row={row}
              isNearTop={i < FIRST_ROWS || count === Infinity}
              onSelect={onSelect}
              titles={titles}
              detail={detail}
              column={selected?.id === row.id ? selected.column : undefined}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface LineProps extends Pick<Props, 'onSelect'> {
  readonly row: Row;
  readonly isNearTop: boolean;
  readonly titles: readonly string[];
  readonly detail: Detail;
  /** The selected column, if the row is selected. */
  readonly column: number | undefined;
}

const MARKS: Readonly<Partial<Record<Look, ReactNode>>> = {
  passed: <Check size={14} />,
  failed: <X size={14} />,
  working: <Ellipsis size={14} />,
  assisted: <WandSparkles size={14} />,
  ungraded: <Minus size={14} />,
  written: <PenLine size={14} />,
  partial: '½',
  stuck: '!',
  unconfirmed: '?',
};

/** Like the student's own count, this includes written answers. */
const doneIn = (cells: Row['cells']) =>
  scoreOf(cells) === undefined ? '–' : cells.filter(isDone).length;

const reveal = (button: HTMLElement | null) => button?.scrollIntoView({ block: 'nearest' });

/** A row has one tab stop. The student's panel offers the steps to the keyboard. */
const Line = memo(function Line({ row, isNearTop, titles, detail, column, onSelect }: LineProps) {
  useLanguage();
  const { id, name, cells, notes, isOnline, hasHandUp } = row;
  const [ref, wasSeen] = useSeen(isNearTop);
  const place = placeOf(row);
  const step = place && titles[place.column];
  return (
    <tr ref={ref} data-selected={column !== undefined}>
      <th scope="row">
        <button
          ref={column === undefined ? undefined : reveal}
          type="button"
          aria-pressed={column !== undefined}
          onClick={() => onSelect({ id, column: focusOf(row) })}
        >
          <span className="class-name">
            {isOnline !== undefined && (
              <i role="img" aria-label={isOnline ? t`online` : t`offline`} data-online={isOnline} />
            )}
            <bdi translate="no" title={name}>
              {name}
            </bdi>
            {hasHandUp && <Hand size={16} role="img" aria-label={t`hand raised`} />}
            {notes.length > 0 && (
              <TriangleAlert size={16} role="img" aria-label={t`see the notes`} />
            )}
          </span>{' '}
          <span className="class-place">
            <span title={step}>{step}</span>{' '}
            {place?.stuckSeconds !== undefined && <b>{stuckFor(place.stuckSeconds)}</b>}
          </span>{' '}
          <small>{row.score ?? `${doneIn(cells)}/${titles.length}`}</small>
        </button>
      </th>
      {(wasSeen ? titles : []).map((title, i) => {
        const cell = cells[i] ?? NO_CELL;
        const look = lookOf(cell, row);
        const text = cellText(cell, look);
        const label = look === 'passed' ? `${STATE_LABELS.passed} · ${text}` : text;
        return (
          <td
            key={i}
            data-look={look}
            data-selected={i === column}
            aria-label={label}
            title={`${title}\n${label}`}
          >
            <div onClick={() => onSelect({ id, column: i })}>
              {(detail === 'marks' ||
                (detail === 'words' && (look === 'passed' || look === 'failed'))) &&
                MARKS[look]}
              {detail === 'words' && look !== 'none' && text}
            </div>
          </td>
        );
      })}
    </tr>
  );
});
