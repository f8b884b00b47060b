/** The frame of both boards: a caption, the ring of nodes, and a table beside or below it. */
import { useCallback, useState, type CSSProperties, type ReactNode } from 'react';
import { observeSize, type Size } from '../../kit/use-size.ts';
import type { Board, BoardCard, BoardNode } from './board.ts';
import { Card, CardContext, type OpenCard } from './Card.tsx';
import { clamp } from './geometry.ts';
import type { Face } from './NodeDisc.tsx';
import { Ring } from './Ring.tsx';
import './board.css';
import './table.css';

export interface Table {
  readonly rows: number;
  /** The height of its title and column headings. */
  readonly head: number;
  /** The width from which more room is of no use. */
  readonly width: number;
  readonly draw: (width: number, rowHeight: number) => ReactNode;
}

interface Props {
  readonly kind: 'raft' | 'gossip';
  readonly board: Board<BoardNode>;
  readonly faces: readonly Face[];
  readonly table: Table | undefined;
  /** Shown beside the caption. */
  readonly children?: ReactNode;
}

const GAP = 1;
const MIN_ROW = 1.7;
const MAX_ROW = 3.5;
/** The height from which the ring has room for all its messages. */
const ROOMY = 24;

function divide(area: Size, table: Table | undefined) {
  if (!table) return { ring: area, rest: area, row: 0, isStacked: false };
  const { width, height } = area;
  const { rows, head } = table;
  const isStacked = width < 46 || (width < 2 * height && height - head - 2.4 * rows > ROOMY);
  const row = clamp(MIN_ROW, (height - head - (isStacked ? ROOMY + 2 : 0)) / rows, MAX_ROW);
  const rest = {
    width: Math.min(table.width, isStacked ? width : width / 2),
    height: Math.min(head + row * rows, isStacked ? height / 2 : height),
  };
  const ring = isStacked
    ? { width, height: height - rest.height - GAP / 4 }
    : { width: width - rest.width - GAP, height };
  return { ring, rest, row, isStacked };
}

function useSizeInEm() {
  const [size, setSize] = useState<Size>();
  const ref = useCallback(
    (element: HTMLDivElement) =>
      observeSize(element, ({ width, height }) => {
        const em = parseFloat(getComputedStyle(element).fontSize);
        if (width > 0) setSize({ width: width / em, height: height / em });
      }),
    [],
  );
  return [ref, size] as const;
}

export function Frame({ kind, board, faces, table, children }: Props) {
  const [ref, measured] = useSizeInEm();
  const [card, setCard] = useState<OpenCard>();
  const open = useCallback(
    (at: Element, content: BoardCard) =>
      setCard({ ...content, anchor: at.getBoundingClientRect() }),
    [],
  );
  const { still, caption } = board;
  const size = still ?? measured;
  const parts = size && divide(size, table);
  return (
    <div
      className="board"
      data-kind={kind}
      data-still={still !== undefined}
      style={still && ({ '--across': still.width, '--down': still.height } as CSSProperties)}
    >
      {!still && (caption !== undefined || children) && (
        <div className="board-head">
          <p aria-live={kind === 'raft' ? 'polite' : undefined}>{caption}</p>
          {children}
        </div>
      )}
      <div ref={still ? undefined : ref} className="board-body" data-stacked={parts?.isStacked}>
        {parts && (
          <CardContext value={open}>
            <Ring board={board} faces={faces} area={parts.ring} hasCrown={kind === 'raft'} />
            {table && (
              <div
                className="board-table"
                data-scrolls={
                  parts.rest.height < table.head + parts.row * table.rows - 0.1 || undefined
                }
                style={{ width: `${parts.rest.width}em`, height: `${parts.rest.height}em` }}
              >
                {table.draw(parts.rest.width, parts.row)}
              </div>
            )}
          </CardContext>
        )}
        {still && children}
      </div>
      {card && <Card card={card} onClose={() => setCard(undefined)} />}
    </div>
  );
}
