/** The app map as SVG. The App view, the stage, the gallery and articles all draw it. */
import type { ReactNode, SVGProps } from 'react';
import type { AppEdge, AppMap, Trouble } from '../../../model/app-map/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { queuesOf } from '../marks/strips.ts';
import { svgPath } from '../marks/ways.ts';
import './app.css';
import { Box, type Handlers } from './Box.tsx';
import { LANE_ROW, type Lane, type Layout } from './layout.ts';
import { ROW_PX } from './shape.ts';
import { edgeLabel } from './words.ts';

interface Props extends Pick<SVGProps<SVGSVGElement>, 'role' | 'aria-label'> {
  readonly map: AppMap;
  readonly layout: Layout;
  /** `KIND:NAME`. */
  readonly highlight?: string | undefined;
  readonly handlers?: Handlers;
  readonly children?: ReactNode;
}

const toneOf = ({ state }: AppEdge): 'warning' | 'broken' =>
  state === 'slow' ? 'warning' : 'broken';

const toneOfCause = ({ reason, isSilent }: Trouble): 'warning' | 'broken' =>
  reason || isSilent ? 'broken' : 'warning';

export function Drawing({ map, layout, highlight, handlers, children, ...aria }: Props) {
  const ends = new Map(map.troubles.map((trouble) => [trouble.box, toneOfCause(trouble)]));
  const chains = map.troubles.flatMap(({ chain }) => chain);
  // An edge that only passes on the trouble of a later one isn't at fault.
  const edgeTone = (edge: AppEdge) => {
    const isWaitedOn = chains.some(({ from, to }) => from === edge.from && to === edge.to);
    if (edge.state === 'fine') return isWaitedOn ? 'warning' : undefined;
    return ends.has(edge.to) || edge.isIdle ? toneOf(edge) : 'warning';
  };
  return (
    <svg
      className="app-drawing"
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      fontSize={ROW_PX}
      {...aria}
    >
      {map.edges.map((edge) => (
        <Edge key={edge.id} edge={edge} lane={layout.lanes.get(edge.id)!} tone={edgeTone(edge)} />
      ))}
      {queuesOf(map.marks, layout.ways, map.now).map(({ key, area }) => (
        <rect key={key} className="app-backing" {...area} y={area.y + 6} height={8} />
      ))}
      {map.boxes.map((box) => (
        <Box
          key={box.id}
          box={box}
          rect={layout.boxes.get(box.id)!}
          tone={ends.get(box.id)}
          highlight={highlight}
          handlers={handlers}
        />
      ))}
      {children}
    </svg>
  );
}

function Edge({ edge, lane, tone }: { edge: AppEdge; lane: Lane; tone: string | undefined }) {
  const { route, middle } = lane;
  const before = route.at(-2)!;
  const tip = route.at(-1)!;
  const label = edgeLabel(edge);
  const width = textWidth(label, ROW_PX);
  const y = middle.y - LANE_ROW + 1;
  const degrees = (180 * Math.atan2(tip.y - before.y, tip.x - before.x)) / Math.PI;
  return (
    <g className="app-edge" data-state={tone} aria-hidden>
      <path d={svgPath(route)} />
      <polygon
        points="0,0 -10,-5.5 -10,5.5"
        transform={`translate(${tip.x} ${tip.y}) rotate(${degrees})`}
      />
      <rect className="app-backing" x={middle.x - width / 2} y={y - 8} width={width} height={16} />
      <text x={middle.x} y={y} textAnchor="middle">
        {label}
      </text>
    </g>
  );
}
