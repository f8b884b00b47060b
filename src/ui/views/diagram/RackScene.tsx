/** A large cluster in a scene: its nodes as dots by zone and rack, below the service's replica count. */
import { t } from '../../../i18n/index.ts';
import type { Scene } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { floorPlan } from '../large/floor-plan.ts';
import { SvgMark } from '../large/marks.tsx';
import { HEIGHT } from './columns.ts';
import type { IsLit } from './highlight.ts';
import { Label, Ring } from './marks.tsx';

interface Props {
  readonly racks: NonNullable<Scene['racks']>;
  readonly service: Scene['service'];
  readonly width: number;
  readonly isLit: IsLit;
}

const TOP = 150;
const MARGIN = 50;
const HEADER = 70;
const LABEL = 80;
const TYPE = 44;

export function RackScene({ racks: { dots, down }, service, width, isLit }: Props) {
  const space = { width: width - 2 * MARGIN, height: HEIGHT - TOP - MARGIN, label: LABEL };
  const plan = floorPlan(
    dots.map((_, i) => i + 1),
    dots.length,
    space,
  );
  const text = service ? `${service.name} ${service.running}/${service.desired}` : '';
  const box = { width: textWidth(text, TYPE), height: TYPE + 16 };
  const center = { x: MARGIN + 16 + box.width / 2, y: HEADER };
  return (
    <>
      {service && (
        <g data-object={`service:${service.name}`}>
          {isLit('service', service.name) && <Ring {...center} {...box} />}
          <Label
            {...center}
            size={TYPE}
            tone={(service.actual ?? service.running) === service.desired ? 'good' : 'pending'}
          >
            {text}
          </Label>
          {service.actual !== undefined && (
            <Label x={MARGIN + 16} y={HEADER + TYPE} size={30} anchor="start" tone="pending">
              {t`as Swarm counts`}
            </Label>
          )}
        </g>
      )}
      <Label
        x={width - MARGIN}
        y={HEADER}
        size={TYPE}
        anchor="end"
        tone={down > 0 ? 'broken' : 'quiet'}
      >
        {t`${down} Down`}
      </Label>
      <g transform={`translate(${MARGIN} ${TOP})`}>
        {plan.zones.map(({ name, x, y, width: across }, i) => (
          <Label key={name} x={x + across / 2} y={y + LABEL / 2} size={38} tone="quiet">
            {plan.racks.length === plan.zones.length ? plan.racks[i]!.name : t`zone ${name}`}
          </Label>
        ))}
        {plan.racks.map(({ name, ...area }) => (
          <g key={name} data-object={`rack:${name}`}>
            <rect className="scene-node" rx={16} {...area} />
            {isLit('rack', name) && (
              <Ring {...area} x={area.x + area.width / 2} y={area.y + area.height / 2} />
            )}
          </g>
        ))}
        {plan.points.map((point, i) => (
          <SvgMark key={`${point.x} ${point.y}`} mark={dots[i]!} size={plan.pitch} {...point} />
        ))}
      </g>
    </>
  );
}
