/** Links with a fault. Each has a line of its own with the fault's icon, and an arrow if the fault is one-way. */
import { FAULT_LOOKS } from '../faults/fault-icons.ts';
import { FaultMark } from '../faults/FaultMark.tsx';
import { svgPath } from '../marks/ways.ts';
import { linkHandlers } from '../menu/menu-store.ts';
import { linkMarks } from './link-marks.ts';
import type { Places } from './picture.ts';
import type { LinkFault } from './troubles.ts';

interface Props {
  readonly faults: readonly LinkFault[];
  readonly places: Places;
}

export function FaultyLinks({ faults, places }: Props) {
  const marks = linkMarks(faults, places);
  return (
    <>
      <svg className="swarm-wires" aria-hidden>
        {marks.map(({ fault, route, link, isOneWay }, i) => {
          const start = route[0]!;
          const end = route.at(-1)!;
          const tone = FAULT_LOOKS[fault.detail.kind][1];
          return (
            <g key={i} className="swarm-link" data-tone={tone} {...(link && linkHandlers(link))}>
              <path d={svgPath(route)} />
              {link && <path d={svgPath(route)} className="link-target" />}
              {link && <circle className="link-end" cx={start.x} cy={start.y + 2} r={3} />}
              {link && !isOneWay && <circle className="link-end" cx={end.x} cy={end.y + 2} r={3} />}
              {isOneWay && <path className="link-end" d={`M${end.x},${end.y}l6,10h-12z`} />}
            </g>
          );
        })}
      </svg>
      {marks.map(({ fault, at }, i) => (
        <FaultMark
          key={i}
          faults={[fault]}
          className="link-mark"
          style={{ left: at.x, top: at.y }}
          isEcho
        />
      ))}
    </>
  );
}
