/** The map of all nodes. The pointer and the arrow keys move one cursor, and a click or Enter opens its node. */
import { useLanguage } from '../../kit/language.ts';
import { memo, useEffect, useMemo, useRef, type KeyboardEvent, type MouseEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import { locationOf } from '../../../api/index.ts';
import { useCluster, useNodeNames } from '../../state/cluster-store.ts';
import { select, usePage } from '../../state/page-store.ts';
import { useSize } from '../../kit/use-size.ts';
import { openMenu } from '../menu/menu-store.ts';
import { pointIn } from '../../kit/zoom.ts';
import {
  dotAt,
  floorPlan,
  neighborOf,
  numberOf,
  type FloorPlan,
  type Point,
} from './floor-plan.ts';
import { MARKS } from './marks.tsx';
import { openNode, pointAt, useCursor } from './open-node.ts';
import { paint, type Drawing } from './paint.ts';

const LABEL_PX = 22;
const DIRECTIONS = new Map<string, Point>([
  ['ArrowLeft', { x: -1, y: 0 }],
  ['ArrowRight', { x: 1, y: 0 }],
  ['ArrowUp', { x: 0, y: -1 }],
  ['ArrowDown', { x: 0, y: 1 }],
]);

interface Props {
  readonly drawing: Drawing;
  /** The node that a rumor is about. */
  readonly subject?: string | undefined;
}

export function NodeMap({ drawing, subject }: Props) {
  const { nodes, size, plan, ref, width } = usePlan();
  const theme = usePage((s) => s.theme);
  const selected = usePage(({ selection }) => (selection?.kind === 'node' ? selection.node : ''));
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => plan && paint(canvas.current!, plan, drawing), [plan, drawing, theme]);
  const indexOf = (node: string | undefined) => nodes.indexOf(node ?? '');
  const cursor = indexOf(useCursor((s) => s.node));
  const nodeAt = (event: MouseEvent) =>
    plan && nodes[dotAt(plan, pointIn(event.currentTarget, event)) ?? -1];
  const onKeyDown = (event: KeyboardEvent) => {
    const from = Math.max(0, cursor);
    const direction = DIRECTIONS.get(event.key);
    if (direction && plan) pointAt(nodes[neighborOf(plan, from, direction)]!);
    else if (event.key === 'Enter') openNode(nodes[from]!);
    else if (event.key === ' ') select({ kind: 'node', node: nodes[from]! });
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const at = plan?.points[cursor];
  return (
    <div
      ref={ref}
      className="racks-map"
      role="application"
      aria-label={t`Map of the nodes. Arrow keys move, Enter opens a node, and Space inspects it.`}
      tabIndex={0}
      onKeyDown={onKeyDown}
      onFocus={() => cursor < 0 && pointAt(nodes[0]!)}
      onPointerMove={(event) => pointAt(nodeAt(event))}
      onPointerLeave={() => pointAt(undefined)}
      onClick={(event) => openNode(nodeAt(event))}
      onContextMenu={(event) => {
        const node = nodeAt(event);
        openMenu(event, node === undefined ? undefined : { kind: 'node', node });
      }}
    >
      {plan && <Floor plan={plan} />}
      <canvas ref={canvas} />
      <Ring plan={plan} index={indexOf(subject)} color="--violet" />
      <Ring plan={plan} index={indexOf(selected)} color="--accent" />
      <Ring plan={plan} index={cursor} color="--accent" />
      <span
        className="racks-tip"
        aria-live="polite"
        style={at && { left: at.x, top: at.y, translate: `${(-100 * at.x) / width}% -150%` }}
      >
        {at && `${placeOf(nodes[cursor]!, size)}: ${MARKS[drawing.marks[cursor]!].label}`}
      </span>
    </div>
  );
}

function usePlan() {
  // A node's facts change with its tasks, but the plan depends only on the names.
  const nodes = useNodeNames();
  const size = useCluster((s) => s.outline?.size ?? s.model.nodes.length);
  const [ref, space] = useSize();
  const plan = useMemo(() => {
    const numbers = nodes.map(numberOf);
    return space && floorPlan(numbers, size, { ...space, label: LABEL_PX });
  }, [nodes, size, space]);
  return { nodes, size, plan, ref, width: space?.width ?? 1 };
}

function placeOf(node: string, size: number): string {
  const { zone, rack } = locationOf(numberOf(node), size);
  return [node, `rack${rack}`, t`zone ${zone}`].join(', ');
}

const Floor = memo(function Floor({ plan }: { readonly plan: FloorPlan }) {
  useLanguage();
  return (
    <>
      {plan.zones.map(({ name, x: left, y: top, ...size }) => (
        <div key={name} className="racks-zone" style={{ left, top, ...size }}>
          {t`zone ${name}`}
        </div>
      ))}
      {plan.racks.map(({ name, x: left, y: top, ...size }) => (
        <div
          key={name}
          className="racks-rack"
          data-object={`rack:${name}`}
          style={{ left, top, ...size }}
        />
      ))}
    </>
  );
});

function Ring({
  plan,
  index,
  color,
}: {
  plan: FloorPlan | undefined;
  index: number;
  color: string;
}) {
  const at = plan?.points[index];
  if (!at) return null;
  const style = { left: at.x, top: at.y, width: plan.pitch + 10, color: `var(${color})` };
  return <span className="racks-ring" style={style} />;
}
