/** The lines of a board: the arrows of messages, and the links between nodes. */
import { memo, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import type { BoardLink, BoardMessage } from './board.ts';
import { beside, between, distance, type Point } from './geometry.ts';
import type { Layout } from './layout.ts';
import { curve } from './routes.ts';

const pathOf = (points: readonly Point[]) =>
  `M${points.map(({ x, y }) => `${x.toFixed(2)} ${y.toFixed(2)}`).join('L')}`;

function Head({ points }: { readonly points: readonly Point[] }) {
  const [before, tip] = points.slice(-2) as [Point, Point];
  const corner = (offset: number) => beside(tip, before, 0.8 / distance(tip, before), offset);
  return <path className="board-head-mark" d={`${pathOf([corner(0.36), tip, corner(-0.36)])}z`} />;
}

function Cross({ x, y }: Point) {
  return <path className="board-cross" d={`M${x - 0.4} ${y - 0.4}l.8 .8m0-.8l-.8 .8`} />;
}

interface ArrowProps extends Pick<BoardMessage, 'fate'> {
  readonly points: readonly Point[];
  readonly isQuiet: boolean;
  readonly isLate: boolean;
}

export const Arrow = memo(function Arrow({ fate, points, isQuiet, isLate }: ArrowProps) {
  // An arrow that appeared in place must not grow later, when frames are in time again.
  const [canGrow] = useState(!isLate);
  if (points.length < 2) return null;
  return (
    <g
      className="board-arrow"
      data-fate={fate}
      data-quiet={isQuiet}
      data-moves={canGrow && fate === 'delivered'}
      style={{ transformOrigin: `${points[0]!.x}px ${points[0]!.y}px` }}
    >
      <path d={pathOf(points)} />
      {fate === 'lost' ? <Cross {...points.at(-1)!} /> : <Head points={points} />}
    </g>
  );
});

interface LinkProps {
  readonly link: BoardLink;
  readonly layout: Layout;
  readonly lit: readonly string[];
}

export function Link({ link: { from, to, state, object }, layout: { places }, lit }: LinkProps) {
  const a = places.get(from)?.node;
  const b = places.get(to)?.node;
  if (!a || !b) return null;
  const isCut = state === 'cut' || state === 'one-way';
  // A link that works in one direction has a line for each.
  const middle = state === 'one-way' ? beside(b, a, 0.5, 1) : between(a, b, 0.5);
  const line = curve(b, a, middle);
  const open = curve(a, b, beside(a, b, 0.5, 1));
  if (line.length < 2 || open.length < 2) return null;
  const label =
    state === 'cut'
      ? t`The link between ${from} and ${to} is cut.`
      : t`The link from ${to} to ${from} is cut.`;
  const isLit = object !== undefined && lit.includes(object);
  return (
    <g
      className="board-link"
      data-object={object}
      data-state={state}
      {...(isCut && { role: 'img', 'aria-label': label })}
    >
      <g>
        <path d={pathOf(line)} />
        {state === 'one-way' && <Head points={line} />}
      </g>
      {state === 'one-way' && (
        <g>
          <path d={pathOf(open)} />
          <Head points={open} />
        </g>
      )}
      {isLit && <circle data-lit cx={middle.x} cy={middle.y} r={1.1} />}
      {isCut && <Cross {...middle} />}
    </g>
  );
}
