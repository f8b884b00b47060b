/** Cutting by drag: a line between nodes cuts all links across it, and a drag from node to node cuts one link. */
import { useViewportStore } from '@xyflow/react';
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { reaches } from '../../../model/index.ts';
import { shorten } from '../../kit/measure-text.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { chaos } from '../../state/session.ts';
import { setCutting } from '../../state/page-store.ts';
import { pointIn } from '../../kit/zoom.ts';
import { crossed, cutLines, type LinkPosition } from './cut.ts';
import { centerOf, type Grid, type Point, type Rect } from './layout.ts';

interface Stroke {
  readonly from: Point;
  readonly to: Point;
}

interface Props {
  readonly names: readonly string[];
  readonly grid: Grid;
}

export function CutLayer({ names, grid }: Props) {
  const [tx, ty, zoom] = useViewportStore((s) => s.transform);
  const [stroke, setStroke] = useState<Stroke>();
  const boxes = grid.boxes.map(({ x, y, width, height }) => ({
    x: x * zoom + tx,
    y: y * zoom + ty,
    width: width * zoom,
    height: height * zoom,
  }));
  const hit = stroke ? linksHit(names, boxes, stroke) : [];
  const lines = cutLines(
    names,
    hit.filter((link) => !isCut(link)),
  );

  useEffect(() => {
    const leave = (event: KeyboardEvent) => {
      if (event.key === 'Escape') setCutting(false);
    };
    addEventListener('keydown', leave);
    return () => removeEventListener('keydown', leave);
  }, []);

  const finish = () => {
    if (stroke && hit.length > 0) {
      for (const line of lines) void chaos(line);
      setCutting(false);
    }
    setStroke(undefined);
  };

  return (
    <svg
      className="cut-layer nopan"
      role="presentation"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        const from = placeOf(event);
        setStroke({ from, to: from });
      }}
      onPointerMove={(event) => stroke && setStroke({ from: stroke.from, to: placeOf(event) })}
      onPointerUp={finish}
      onPointerCancel={() => setStroke(undefined)}
    >
      {stroke && (
        <line
          className="cut-stroke"
          x1={stroke.from.x}
          y1={stroke.from.y}
          x2={stroke.to.x}
          y2={stroke.to.y}
        />
      )}
      <text x="50%" y="100%" dy={-12} textAnchor="middle">
        {lines.length > 0
          ? shorten(lines.map((line) => `chaos ${line}`).join('; '), 90)
          : t`Draw a wall, or drag from one node to another.`}
      </text>
    </svg>
  );
}

function placeOf(event: React.PointerEvent<Element>): Point {
  return pointIn(event.currentTarget, event);
}

function linksHit(names: readonly string[], boxes: readonly Rect[], stroke: Stroke) {
  const link = (a: number, b: number): LinkPosition => ({
    from: names[a]!,
    start: centerOf(boxes[a]!),
    to: names[b]!,
    end: centerOf(boxes[b]!),
  });
  const nodeAt = ({ x, y }: Point) =>
    boxes.findIndex((b) => x > b.x && x < b.x + b.width && y > b.y && y < b.y + b.height);
  const first = nodeAt(stroke.from);
  const last = nodeAt(stroke.to);
  if (first >= 0 && last >= 0) return first === last ? [] : [link(first, last)];
  const all = names.flatMap((_, a) => names.slice(a + 1).map((_name, i) => link(a, a + 1 + i)));
  return crossed(all, stroke.from, stroke.to);
}

function isCut({ from, to }: LinkPosition): boolean {
  const { network } = currentModel();
  return !reaches(network, from, to) && !reaches(network, to, from);
}
