/** A message diagram, and the same events as a list for screen readers and the keyboard. */
import { useMemo } from 'react';
import { t } from '../../../i18n/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import type { Size } from '../../kit/use-size.ts';
import type { Diagram } from './diagram.ts';
import { eventsOf, type DiagramEvent } from './events.ts';
import { CHIP_PX, FILE_PX, LABEL_PX, layOut, type Label, type Layout } from './layout.ts';
import { replicasAt } from './moment.ts';

const BAND_PX = 18;
const PILL_PX = 22;

interface Props {
  readonly diagram: Diagram;
  readonly room: Size;
  /** The ID of the event whose moment is shown. */
  readonly chosen: string | undefined;
  readonly onChoose: (event: DiagramEvent) => void;
  /** Reports the sentence of the arrow under the pointer or the focus. */
  readonly onPoint: (text: string | undefined) => void;
}

export function MessageDiagram({ diagram, room, chosen, onChoose, onPoint }: Props) {
  const layout = useMemo(() => layOut(diagram, room), [diagram, room]);
  const events = useMemo(() => eventsOf(layout), [layout]);
  const { width, height, isVertical, lanes, faults, pauses, arrows, saves } = layout;
  const moment = events.all.find(({ id }) => id === chosen);
  const actsAs = (event: DiagramEvent) => ({
    'data-later': moment !== undefined && event.order > moment.at,
    onClick: () => onChoose(event),
    onPointerEnter: () => onPoint(event.text),
    onPointerLeave: () => onPoint(undefined),
  });
  return (
    <div className="messages" data-vertical={isVertical} style={{ width }}>
      <Names diagram={diagram} layout={layout} />
      <div className="messages-drawing">
        <svg width={width} height={height} fontSize={LABEL_PX} aria-hidden>
          {lanes.map((lane, i) => (
            <path key={i} className="messages-lane" d={pathOf(lane)} />
          ))}
          {faults.map(({ fault, bands }, i) => (
            <g key={i} className="messages-fault" data-kind={fault.kind}>
              {bands.map((band, k) => (
                <Band key={k} {...band} isVertical={isVertical} />
              ))}
            </g>
          ))}
          {pauses.map((pause, i) => (
            <g key={i} className="messages-pause">
              <path d={pathOf(pause)} />
              <Text {...pause.label} />
            </g>
          ))}
          {arrows.map((placed, i) => (
            <g
              key={i}
              className="messages-arrow"
              data-tone={placed.arrow.tone}
              data-lost={placed.arrow.isLost}
              {...actsAs(events.arrows[i]!)}
            >
              <ArrowShape {...placed} />
            </g>
          ))}
          {saves.map(({ label }, i) => (
            <g key={i} className="messages-file" fontSize={FILE_PX} {...actsAs(events.saves[i]!)}>
              <Box label={label} height={CHIP_PX} radius={5} />
              <Text {...label} />
            </g>
          ))}
          {faults.map(({ fault, label }, i) => (
            <g key={i} className="messages-fault" data-kind={fault.kind}>
              <Text {...label} />
            </g>
          ))}
        </svg>
        {moment && <Moment key={chosen} diagram={diagram} layout={layout} event={moment} />}
        <EventList events={events.all} chosen={chosen} onChoose={onChoose} onPoint={onPoint} />
      </div>
    </div>
  );
}

function Names({ diagram, layout }: { diagram: Diagram; layout: Layout }) {
  const { height, isVertical, lanes } = layout;
  return (
    <div className="messages-names" style={isVertical ? {} : { height }} aria-hidden>
      {lanes.map(({ start }, i) => (
        <span
          key={i}
          data-client={diagram.lanes[i]?.isClient}
          style={isVertical ? { left: start.x } : { top: start.y }}
        >
          {diagram.lanes[i]?.name}
        </span>
      ))}
    </div>
  );
}

type Line = Layout['lanes'][number];

const pathOf = ({ start, end }: Line) => `M${start.x} ${start.y}L${end.x} ${end.y}`;

const Text = ({ x, y, text }: Label) => (
  <text x={x} y={y}>
    {text}
  </text>
);

function Box({ label, height, radius }: { label: Label; height: number; radius: number }) {
  const { x, y, width } = label;
  return <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={radius} />;
}

function Band({ start, end, isVertical }: Line & { readonly isVertical: boolean }) {
  const box = isVertical
    ? { x: start.x - BAND_PX / 2, y: start.y, width: BAND_PX, height: end.y - start.y }
    : { x: start.x, y: start.y - BAND_PX / 2, width: end.x - start.x, height: BAND_PX };
  return <rect {...box} rx={BAND_PX / 2} />;
}

function ArrowShape({ arrow, start, end, label }: Layout['arrows'][number]) {
  const degrees = (180 * Math.atan2(end.y - start.y, end.x - start.x)) / Math.PI;
  const atEnd = `translate(${end.x} ${end.y})`;
  return (
    <>
      <path className="messages-target" d={pathOf({ start, end })} />
      <path className="messages-line" d={pathOf({ start, end })} />
      {arrow.from !== arrow.to && <circle cx={start.x} cy={start.y} r={2.5} />}
      {arrow.isLost ? (
        <path className="messages-cross" transform={atEnd} d="M-5-5L5 5M-5 5L5-5" />
      ) : (
        <path
          className="messages-head"
          transform={`${atEnd} rotate(${degrees})`}
          d="M1 0l-11-5v10z"
        />
      )}
      {arrow.tone === 'wrong' && <Box label={label} height={PILL_PX} radius={PILL_PX / 2} />}
      <Text {...label} />
    </>
  );
}

const reveal = (element: HTMLElement | null) =>
  element?.scrollIntoView({ block: 'nearest', inline: 'nearest' });

/** A line across the lanes, and the state of each replica just past it. */
function Moment({
  diagram,
  layout,
  event,
}: {
  diagram: Diagram;
  layout: Layout;
  event: DiagramEvent;
}) {
  const { isVertical, lanes } = layout;
  const { x, y } = event.end;
  const spacing = `${(lanes[1]?.start.x ?? 0) - (lanes[0]?.start.x ?? 0)}px`;
  const place = isVertical ? { top: y, '--spacing': spacing } : { left: x };
  return (
    <div className="messages-moment" style={place} aria-hidden>
      {replicasAt(diagram, event.at).map(({ lane, entry, isFile, outage }, i) => (
        <p
          key={lane}
          ref={i === 0 ? reveal : undefined}
          data-out={outage !== ''}
          style={isVertical ? { left: lanes[lane]?.start.x } : { top: lanes[lane]?.start.y }}
        >
          {isFile ? <code>{entry}</code> : <span>{entry}</span>}
          {outage && <b>{outage}</b>}
        </p>
      ))}
    </div>
  );
}

/** Each item is placed on its label, so that the focus is visible there and scrolls to it. */
function EventList({
  events,
  chosen,
  onChoose,
  onPoint,
}: { events: readonly DiagramEvent[] } & Omit<Props, 'diagram' | 'room'>) {
  return (
    <ol aria-label={t`Events of the run`} onKeyDown={moveFocus}>
      {events.map((event, i) => (
        <li
          key={i}
          style={{ left: event.label.x, top: event.label.y, width: event.label.width + 16 }}
        >
          <button
            type="button"
            tabIndex={i === 0 ? 0 : -1}
            aria-pressed={event.id === chosen}
            onClick={() => onChoose(event)}
            onFocus={() => onPoint(event.text)}
            onBlur={() => onPoint(undefined)}
          >
            <span className="visually-hidden">{event.text}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}
