/** Draws the lines of the host scene behind its objects, and the requests on them. */
import { useMemo } from 'react';
import { t } from '../../../i18n/index.ts';
import type { HostRequest } from '../../../model/host/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { shorten } from '../../kit/measure-text.ts';
import { afterFirstPrompt } from '../../state/first-prompt.ts';
import { labeledArrow } from './floor.ts';
import { outcomeText } from './host-words.ts';
import type { Layout } from './layout.ts';
import type { Point } from './router.ts';
import { hasOptionalWires, wiresOf, type Wire } from './wires.ts';

const HostMotion = lazyPart(() =>
  afterFirstPrompt(() => import('./HostMotion.tsx').then((m) => m.HostMotion)),
);

interface Props {
  readonly node: string;
  readonly layout: Layout;
  readonly focus: readonly string[];
}

const RADIUS = 7;

/** An SVG path through the points, with rounded corners. */
function pathOf(points: readonly Point[]): string {
  const toward = ([x, y]: Point, [toX, toY]: Point) => {
    const part = Math.min(0.5, RADIUS / (Math.hypot(toX - x, toY - y) || 1));
    return `${x + (toX - x) * part} ${y + (toY - y) * part}`;
  };
  return points
    .map((point, i) => {
      const before = points[i - 1];
      const after = points[i + 1];
      if (!before || !after) return `${before ? 'L' : 'M'}${point.join(' ')}`;
      return `L${toward(point, before)}Q${point.join(' ')} ${toward(point, after)}`;
    })
    .join('');
}

const ARROW = 'M0 0L-8 -4.5V4.5Z';
const CROSS = 'M-14 -5L-4 5M-14 5L-4 -5';
const TIPS: Partial<Record<Wire['kind'], string>> = {
  port: ARROW,
  needs: ARROW,
  transfer: ARROW,
  request: ARROW,
  failure: CROSS,
};

function Tip({ kind, points }: Pick<Wire, 'kind' | 'points'>) {
  const [[fromX, fromY], [x, y]] = points.slice(-2) as [Point, Point];
  const angle = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  const shape = TIPS[kind];
  return (
    shape && (
      <path className="host-tip" d={shape} transform={`translate(${x} ${y}) rotate(${angle})`} />
    )
  );
}

/** Labels a dependency's arrow if it is horizontal and long enough. */
function DependencyLabel({ points }: Pick<Wire, 'points'>) {
  const [[x1, y1], [x2, y2]] = points as [Point, Point];
  if (points.length > 2 || y1 !== y2 || x2 - x1 < labeledArrow()) return null;
  return <text x={(x1 + x2) / 2} y={y1 - 7}>{t`depends on`}</text>;
}

/** Labels the end of a wire that stops at a network's edge, if it is horizontal and long enough. */
function DropLabel({ points, request }: Pick<Wire, 'points'> & { readonly request: HostRequest }) {
  const [[x1, y1], [x2, y2]] = points.slice(-2) as [Point, Point];
  if (y1 !== y2 || Math.abs(x2 - x1) < labeledArrow()) return null;
  const x = x2 - Math.sign(x2 - x1) * (labeledArrow() / 2 + 8);
  return (
    <>
      <text x={x} y={y1 - 9}>
        {shorten(request.program, 12)}
      </text>
      <text x={x} y={y1 + 19}>
        {outcomeText(request)}
      </text>
    </>
  );
}

export function WireLayer({ node, layout, focus }: Props) {
  // Routing takes milliseconds, so the pointer causes it only if it can add a wire.
  const wanted = hasOptionalWires(layout) ? focus : undefined;
  const wires = useMemo(() => wiresOf(layout, wanted ?? []), [layout, wanted]);
  return (
    <>
      <Wires layout={layout} wires={wires} />
      <HostMotion node={node} layout={layout} wires={wires} />
    </>
  );
}

function Wires({ layout, wires }: { readonly layout: Layout; readonly wires: readonly Wire[] }) {
  // Where arrows fan out or cross borders, labels have no room, so only the header's legend explains them.
  const hasLabels =
    layout.islands.every(({ zones }) => zones?.length === 1) &&
    wires.every(({ kind, points }) => kind !== 'needs' || points[0]![1] === points.at(-1)![1]);
  return (
    <svg className="host-wires" aria-hidden>
      {[...layout.boxes].map(
        ([key, { x, y, height }]) =>
          key.startsWith('stem:') && (
            <path key={key} className="host-stem" d={`M${x} ${y}v${height}`} />
          ),
      )}
      {wires.map(({ id, kind, from, to, points, tone, isOptional }) => {
        const path = pathOf(points);
        return (
          <g
            key={`${kind} ${from} ${to} ${id}`}
            data-wire={kind}
            data-tone={tone ?? (isOptional ? 'changed' : undefined)}
          >
            <path d={path} />
            <Tip kind={kind} points={points} />
            {kind === 'needs' && hasLabels && <DependencyLabel points={points} />}
            {to.startsWith('region:') && (
              <DropLabel points={points} request={layout.requests[0]!} />
            )}
            {kind === 'transfer' && <circle r={5} style={{ offsetPath: `path('${path}')` }} />}
          </g>
        );
      })}
    </svg>
  );
}
