/** The managers' logs, one above the other. */
import { use, type ReactNode } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import { firstFitting, textEms } from '../../kit/measure-text.ts';
import type { Board, BoardEntry, RaftNode } from './board.ts';
import { CardContext } from './Card.tsx';
import { moveInTable } from './grid-keys.ts';
import { chooseColumns, entryAt } from './log-columns.ts';
import { STATE_TEXT } from './words.ts';

interface Props {
  readonly board: Board<RaftNode>;
  readonly nodes: readonly RaftNode[];
  readonly width: number;
  readonly rowHeight: number;
}

/** An entry's border, padding and margin. */
const PADDING = 1.3;
/** From this height on, an entry has a second line for its term. */
const TWO_LINES = 3;

const termOf = ({ term }: BoardEntry, isTall: boolean) =>
  term === 0 ? '' : isTall ? t`term ${term}` : `t${term}`;

export function LogTable({ board, nodes, width, rowHeight }: Props) {
  const { still } = board;
  const isTall = rowHeight >= TWO_LINES;
  const nameWidth = Math.min(8, Math.max(...nodes.map(({ name }) => textEms(name)))) + 0.6;
  const logs = nodes.map(({ log }) => log);
  const columns = chooseColumns(logs, width - nameWidth, (entries) => {
    const term = Math.max(...entries.map((entry) => textEms(termOf(entry, isTall))));
    const widthFor = (form: number, most: number) => {
      const name = Math.min(
        most,
        Math.max(...entries.map(({ names }) => textEms(names.at(form)!))),
      );
      return PADDING + 0.01 + (isTall ? Math.max(name, term + 1) : name + term);
    };
    return [widthFor(-1, 12), Math.max(widthFor(0, 16), still ? 8.5 : 0)];
  });
  const shown = logs.map((log) => columns.map(({ index }) => entryAt(log, index)));
  const tabStop = shown.flat().find(Boolean);
  return (
    <>
      <Legend entries={shown.flat()} isStill={!!still} />
      <table className="board-logs" data-tall={isTall} onKeyDown={moveInTable}>
        {!still && <Indexes indexes={columns.map(({ index }) => index)} />}
        <tbody>
          {nodes.map((node, row) => (
            <Row key={node.name} node={node} board={board} width={nameWidth} height={rowHeight}>
              {columns.map((column, at) => {
                const entry = shown[row]![at];
                const span = still
                  ? spanOf(
                      shown.map((entries) => entries[at]),
                      row,
                    )
                  : 1;
                const size = { width: column.width - 0.3, height: span * rowHeight - 0.3 };
                if (span === 0) return null;
                return (
                  <td key={column.index} rowSpan={span}>
                    {entry ? (
                      <Entry
                        {...size}
                        node={node.name}
                        entry={entry}
                        isTall={isTall}
                        isStill={!!still}
                        isTabStop={entry === tabStop}
                      />
                    ) : (
                      <Gap {...size} isOlder={column.index < (node.log.at(-1)?.index ?? 0)} />
                    )}
                  </td>
                );
              })}
            </Row>
          ))}
        </tbody>
      </table>
    </>
  );
}

/** It names at most two states, which fit on a phone. */
function Legend({ entries, isStill }: { entries: (BoardEntry | undefined)[]; isStill: boolean }) {
  const words = isStill
    ? { uncommitted: t`uncommitted` }
    : { ...STATE_TEXT, conflict: t`conflicting` };
  const states = Object.entries(words).filter(([state]) =>
    entries.some((entry) => entry?.state === state),
  );
  return (
    <p className="board-title">
      <b>{isStill ? inContext('Raft')`log` : inContext('Raft')`Logs`}</b>
      {states.slice(-2).map(([state, text]) => (
        <span key={state} data-state={state}>
          {text}
        </span>
      ))}
    </p>
  );
}

/** A slide draws one box for an entry that neighboring logs share. The rows below the first span nothing. */
function spanOf(column: readonly (BoardEntry | undefined)[], row: number): number {
  const isSame = (other: number) => JSON.stringify(column[other]) === JSON.stringify(column[row]);
  if (!column[row]) return 1;
  if (isSame(row - 1)) return 0;
  let span = 1;
  while (isSame(row + span)) span++;
  return span;
}

interface RowProps extends Pick<Props, 'board'>, Record<'width' | 'height', number> {
  readonly node: RaftNode;
  readonly children: ReactNode;
}

function Row({ node: { name, role }, board: { still, lit }, width, height, children }: RowProps) {
  const object = `entry:${name}`;
  return (
    <tr
      aria-label={t`Log of ${name}`}
      data-object={still && object}
      style={{ height: `${height}em` }}
    >
      <th scope="row" translate="no" data-leads={role === 'leader'} style={{ width: `${width}em` }}>
        <span data-lit={lit?.includes(object)}>{firstFitting([name], width)}</span>
      </th>
      {children}
    </tr>
  );
}

function Indexes({ indexes }: { readonly indexes: readonly number[] }) {
  return (
    <thead>
      <tr>
        <td />
        {indexes.map((index, at) => (
          <th key={index} scope="col" data-skips={index > (indexes[at - 1] ?? index) + 1}>
            {index}
          </th>
        ))}
      </tr>
    </thead>
  );
}

/** An index that the log hasn't reached, or whose entry is too old to be reported. */
function Gap({ width, height, isOlder }: { width: number; height: number; isOlder: boolean }) {
  const style = { width: `${width}em`, height: `${height}em` };
  if (!isOlder) return <span className="board-entry" data-state="missing" style={style} />;
  const title = t`This log has an entry here too. Only its latest entries are shown.`;
  return (
    <span className="board-entry" data-state="older" style={style} title={title}>
      <span>{firstFitting([t`in the log`], width - 0.4)}</span>
    </span>
  );
}

interface EntryProps extends Record<'isTall' | 'isStill' | 'isTabStop', boolean> {
  readonly node: string;
  readonly entry: BoardEntry;
  readonly width: number;
  readonly height: number;
}

function Entry({ node, entry, width, height, isTall, isStill, isTabStop }: EntryProps) {
  const open = use(CardContext);
  const term = termOf(entry, isTall);
  const look = {
    className: 'board-entry',
    'data-state': entry.state,
    'data-write': entry.isWrite,
    style: { width: `${width}em`, height: `${height}em` },
  };
  const content = (
    <>
      <b>{firstFitting(entry.names, width + 0.3 - PADDING - (isTall ? 0 : textEms(term)))}</b>
      {term !== '' && <span>{term}</span>}
    </>
  );
  if (isStill) return <span {...look}>{content}</span>;
  const [change] = entry.names;
  const status = STATE_TEXT[entry.state];
  const detail = t`Entry ${entry.index}, term ${entry.term}: ${change}, ${status}.`;
  return (
    <button
      {...look}
      type="button"
      data-object={`entry:${node}:${entry.index}`}
      tabIndex={isTabStop ? 0 : -1}
      title={detail}
      aria-label={detail}
      onClick={
        entry.open ?? ((event) => open(event.currentTarget, { title: node, detail, actions: [] }))
      }
    >
      {content}
    </button>
  );
}
