/** The nodes of a board, with the partitions around them, and the links and messages between them. */
import { ArrowRight } from 'lucide-react';
import { use, useMemo } from 'react';
import { formatList, t } from '../../../i18n/index.ts';
import { firstFitting } from '../../kit/measure-text.ts';
import type { Size } from '../../kit/use-size.ts';
import { Arrow, Link } from './Arrows.tsx';
import type { Board, BoardMessage, BoardNode, BoardSide } from './board.ts';
import { CardContext } from './Card.tsx';
import { styleOf, type Box } from './geometry.ts';
import { layOut, WALL, type Layout, type Needs } from './layout.ts';
import { NodeDisc, type Face } from './NodeDisc.tsx';
import { placeMarks, routerOf } from './routes.ts';

interface Props {
  readonly board: Board<BoardNode>;
  readonly faces: readonly Face[];
  readonly area: Size;
  readonly hasCrown: boolean;
}

function needsOf({ board: { sides }, faces, area, hasCrown }: Props): Needs {
  const hasButtons = faces.some(({ actions }) => (hasCrown ? actions : actions?.length));
  return {
    groups: sides?.map(({ names }) => names) ?? [faces.map(({ name }) => name)],
    area,
    heading: sides?.some(({ headings }) => headings) ? 1.7 : 0,
    crown: hasCrown ? 1.4 : 0,
    buttons: hasButtons ? (hasCrown ? 3 : 1) : 0,
  };
}

export function Ring({ board, faces, area, hasCrown }: Props) {
  const { sides = [], links = [], lit = [], isLate = false } = board;
  const needs = JSON.stringify(needsOf({ board, faces, area, hasCrown }));
  const layout = useMemo(() => layOut(JSON.parse(needs) as Needs), [needs]);
  const marks = useMemo(() => placeMarks(board.marks ?? [], layout), [board.marks, layout]);
  const route = useMemo(
    () =>
      routerOf(
        layout,
        marks.map(({ box }) => box),
      ),
    [layout, marks],
  );
  const routes = route(board.messages);
  return (
    <div
      className="board-ring"
      data-shape={layout.shape}
      data-late={isLate}
      style={{ width: `${area.width}em`, height: `${area.height}em` }}
    >
      {sides.length === layout.sides.length &&
        sides.map((side, i) => (
          <Side key={i} side={side} box={layout.sides[i]!} at={i} lit={lit} />
        ))}
      <svg className="board-lines" viewBox={`0 0 ${area.width} ${area.height}`}>
        {links.map((link) => (
          <Link key={`${link.from} ${link.to}`} link={link} layout={layout} lit={lit} />
        ))}
        {routes.map(({ message, points }) => (
          <Arrow
            key={message.id}
            fate={message.fate}
            points={points}
            isQuiet={message.label === ''}
            isLate={isLate}
          />
        ))}
      </svg>
      {faces.map((face) => {
        const place = layout.places.get(face.name);
        const isLit = lit.includes(`node:${face.name}`);
        return (
          place && (
            <NodeDisc key={face.name} face={face} place={place} layout={layout} isLit={isLit} />
          )
        );
      })}
      {marks.map(({ mark, box, hasText }, i) => (
        <div key={i} className="board-mark" style={styleOf(box)}>
          {mark.draw(hasText)}
        </div>
      ))}
      {routes.map(
        ({ message, label }) =>
          label && (
            <Label
              key={message.id}
              message={message}
              box={label}
              layout={layout}
              isStill={!!board.still}
            />
          ),
      )}
    </div>
  );
}

interface LabelProps {
  readonly message: BoardMessage;
  readonly box: Box;
  readonly layout: Layout;
  readonly isStill: boolean;
}

function Label({ message, box, layout: { places }, isStill }: LabelProps) {
  const open = use(CardContext);
  const { id, from, to, label, detail, fate, actions } = message;
  const look = { className: 'board-message', 'data-fate': fate, style: styleOf(box) };
  if (isStill) return <span {...look}>{label}</span>;
  const a = places.get(from)!.node;
  const b = places.get(to)!.node;
  // Several arrows may pass under a label, so it shows its own direction.
  const rotate = `${Math.atan2(b.y - a.y, b.x - a.x)}rad`;
  return (
    <button
      {...look}
      type="button"
      data-message={id}
      data-hinted={actions.some(({ isHinted }) => isHinted)}
      aria-haspopup="dialog"
      aria-label={
        fate === 'lost' ? t`${from} to ${to}: ${label}, lost` : t`${from} to ${to}: ${label}`
      }
      onClick={({ currentTarget }) =>
        open(currentTarget, { title: t`${from} to ${to}`, detail, actions, isAbove: b.y > a.y })
      }
    >
      {firstFitting([label], box.width - 1.6)}
      <ArrowRight size="1em" strokeWidth={3} style={{ rotate }} aria-hidden />
    </button>
  );
}

interface SideProps {
  readonly side: BoardSide;
  readonly box: Box;
  readonly at: number;
  readonly lit: readonly string[];
}

const ZIGZAG = Array.from({ length: 13 }, (_, step) => `${step % 2 ? 8 : 2},${step}`).join(' ');

function Side({ side: { names, headings, isWorking, isApart }, box, at, lit }: SideProps) {
  return (
    <>
      {at > 0 && !isApart && (
        <svg
          className="board-wall"
          data-object={`wall:${at}`}
          data-lit={lit.some((object) => object.startsWith('wall:'))}
          role="img"
          aria-label={t`Network partition`}
          viewBox="0 0 10 12"
          preserveAspectRatio="none"
          style={styleOf({ ...box, x: box.x - (box.width + WALL) / 2, width: WALL })}
        >
          <polyline points={ZIGZAG} />
        </svg>
      )}
      {headings && (
        <div
          className="board-side"
          data-object={`partition:${names.join()}`}
          data-working={isWorking}
          role="img"
          aria-label={`${formatList(names)}, ${headings[0]}`}
          style={styleOf(box)}
        >
          <b data-lit={names.some((name) => lit.includes(`partition:${name}`))}>
            {firstFitting(headings, box.width - 1)}
          </b>
        </div>
      )}
    </>
  );
}
