/** Who waits for whom: what starts first stands at the left, and a line leads from it to whoever waits for it. */
import { CARD_HEIGHT, layOut, type Picture } from './layout';
import type { Need, ServiceView } from './project-view';
import { ServiceCard, conditionWord } from './ServiceCard';

interface PictureProps {
  readonly node: string;
  readonly services: readonly ServiceView[];
  readonly width: number;
}

const CARD_MIN = 114;
const CARD_MAX = 216;
/** Room for a line with its condition. */
const GAP_MIN = 66;
const GAP_MAX = 128;

interface Line {
  readonly from: string;
  readonly to: string;
  readonly need: Need;
}

export function ServicePicture({ node, services, width }: PictureProps) {
  const lines = services.flatMap(({ name, needs }) =>
    needs.map((need): Line => ({ from: need.service, to: name, need })),
  );
  const names = services.map(({ name }) => name);
  const hues = names.toSorted();
  const picture = layOut(names, lines);
  const { columns, height, cards } = picture;
  const clamp = (value: number, min: number, max: number) => Math.min(max, Math.max(min, value));
  const room = (width - columns * CARD_MIN) / Math.max(1, columns - 1);
  const gap = clamp(Math.min(room, (width / columns) * 0.38), GAP_MIN, GAP_MAX);
  const card = clamp((width - gap * (columns - 1)) / columns, CARD_MIN, CARD_MAX);
  const whole = columns * card + (columns - 1) * gap;
  return (
    <div className="compose-picture" style={{ width: whole, height }}>
      <svg width={whole} height={height} aria-hidden>
        {lines.map((line, at) => (
          <Wait key={`${line.from} ${line.to}`} {...{ line, at, lines, picture, card, gap }} />
        ))}
      </svg>
      <ul>
        {services.map((service) => {
          const { column, y } = cards.get(service.name)!;
          const style = { left: column * (card + gap), top: y, width: card, height: CARD_HEIGHT };
          return (
            <li key={service.name} style={style}>
              <ServiceCard node={node} service={service} names={hues} />
            </li>
          );
        })}
      </ul>
    </div>
  );
}

interface WaitProps {
  readonly line: Line;
  readonly at: number;
  readonly lines: readonly Line[];
  readonly picture: Picture;
  readonly card: number;
  readonly gap: number;
}

/** Where on a card's edge a line ends, if several do: in the order of their other ends. */
function portOf(line: Line, side: 'from' | 'to', lines: readonly Line[], picture: Picture): number {
  const other = side === 'from' ? 'to' : 'from';
  const own = picture.cards.get(line[side])!;
  const same = lines
    .filter((one) => one[side] === line[side])
    .toSorted((a, b) => picture.cards.get(a[other])!.y - picture.cards.get(b[other])!.y);
  return own.y + (CARD_HEIGHT * (same.indexOf(line) + 1)) / (same.length + 1);
}

function Wait({ line, at, lines, picture, card, gap }: WaitProps) {
  const [start, end] = [picture.cards.get(line.from)!, picture.cards.get(line.to)!];
  const left = (column: number) => column * (card + gap);
  let x = left(start.column) + card;
  let y = portOf(line, 'from', lines, picture);
  let path = `M${x} ${y}`;
  const curve = (toX: number, toY: number) => {
    const middle = (x + toX) / 2;
    path += `C${middle} ${y} ${middle} ${toY} ${toX} ${toY}`;
    [x, y] = [toX, toY];
  };
  for (const [passed, height] of picture.passes[at]!.entries()) {
    const column = start.column + 1 + passed;
    curve(left(column), height);
    x = left(column) + card;
    path += `H${x}`;
  }
  const endX = left(end.column);
  const endY = portOf(line, 'to', lines, picture);
  curve(endX - GATE_X, endY);
  path += `H${endX}`;
  const { gate } = line.need;
  return (
    <g className="compose-wait" data-gate={gate.state}>
      <path d={path} />
      <g transform={`translate(${endX - GATE_X} ${endY})`}>
        <circle r={GATE_R} />
        <path className="compose-gate" d={GATES[gate.state]} />
        {line.need.condition !== 'service_started' && (
          <text x={-GATE_R - 2} y={-5} textAnchor="end">
            {conditionWord(line.need)}
          </text>
        )}
      </g>
    </g>
  );
}

const GATE_X = 14;
const GATE_R = 7;
/** A tick, a half disc, a cross. */
const GATES: Readonly<Record<Need['gate']['state'], string>> = {
  open: 'M-3 0.2L-0.8 2.4L3.2 -2.2',
  waiting: 'M0 -4A4 4 0 0 1 0 4Z',
  idle: '',
  shut: 'M-2.5 -2.5L2.5 2.5M-2.5 2.5L2.5 -2.5',
};
