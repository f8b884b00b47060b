/** A box of the app map: a service or a container with its rows, or else the clients or an outside host. */
import { Ellipsis } from 'lucide-react';
import { memo, type SVGProps } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import type { AppBox, AppObject, AppRow } from '../../../model/app-map/index.ts';
import { useLanguage } from '../../kit/language.ts';
import { codeWidth, fitText, textWidth } from '../../kit/measure-text.ts';
import { FAULT_LOOKS } from '../faults/fault-icons.ts';
import type { Rect } from '../marks/ways.ts';
import { HEAD, IMAGE_PX, PADDING, ROW, ROW_PX, SIGN, TITLE_PX, shownRows } from './shape.ts';
import { conditionOf, rowText, titleOf } from './words.ts';

/** The attributes that make an element the button of an object, or of its menu. */
export type Handlers = (object: AppObject, name: string, isMenu?: boolean) => SVGProps<SVGGElement>;

interface Props {
  readonly box: AppBox;
  readonly rect: Rect;
  /** Set if it is the cause of calls that are slow or fail. */
  readonly tone: 'broken' | 'warning' | undefined;
  readonly highlight: string | undefined;
  /** Without them, the box is a picture to be read from afar, and has fewer words. */
  readonly handlers: Handlers | undefined;
}

const fitted = (text: string, width: number, px: number) =>
  fitText(text, width, (part) => textWidth(part, px));

export const Box = memo(function Box({ box, rect, tone, highlight, handlers }: Props) {
  useLanguage();
  const { x, y, width, height } = rect;
  const { kind, labName } = box;
  const hasRows = kind === 'service' || kind === 'container';
  return (
    <g
      className="app-box"
      transform={`translate(${x} ${y})`}
      data-object={labName}
      data-kind={kind}
      data-state={tone}
    >
      {labName !== undefined && labName === highlight && (
        <rect
          className="app-ring"
          data-lit
          x={-4}
          y={-4}
          width={width + 8}
          height={height + 8}
          rx={14}
        />
      )}
      <rect className="app-frame" width={width} height={height} rx={hasRows ? 10 : height / 2} />
      {hasRows ? (
        <Contents box={box} width={width} highlight={highlight} handlers={handlers} />
      ) : (
        <text x={width / 2} y={height / 2} textAnchor="middle" fontSize={TITLE_PX - 2}>
          {fitted(titleOf(box), width - 2 * PADDING, TITLE_PX - 2)}
        </text>
      )}
    </g>
  );
});

type PartProps = Pick<Props, 'highlight' | 'handlers'> & { readonly width: number };

function Contents({ box, ...props }: PartProps & Pick<Props, 'box'>) {
  const { width, handlers } = props;
  const { name, object, image = '' } = box;
  const rows = shownRows(box);
  const more = formatNumber(box.rows.length - rows.length);
  const end = width - PADDING - (handlers && object ? SIGN + 2 : 4);
  const title = fitted(name, end - PADDING - 2, TITLE_PX);
  const spare = end - 2.5 * PADDING - textWidth(title, TITLE_PX);
  const middle = HEAD / 2 + 1;
  return (
    <>
      <g {...(object && handlers?.(object, name))}>
        <rect className="app-target" width={width} height={HEAD} rx={10} />
        <text x={PADDING + 4} y={middle} fontSize={TITLE_PX}>
          {title}
        </text>
        {spare >= Math.min(60, codeWidth(image, IMAGE_PX)) && handlers && (
          <text className="app-image" x={end} y={middle} textAnchor="end" fontSize={IMAGE_PX}>
            {fitText(image, spare, (part) => codeWidth(part, IMAGE_PX))}
          </text>
        )}
      </g>
      {object && handlers && (
        <g {...handlers(object, t`Actions on ${name}`, true)}>
          <rect className="app-target" x={end} y={3} width={width - end - 2} height={28} rx={6} />
          <Ellipsis className="app-more" x={end + 6} y={middle - 8} size={16} />
        </g>
      )}
      {rows.map((row, i) => (
        <Row key={i} row={row} y={HEAD + i * ROW} {...props} />
      ))}
      {(rows.length === 0 || rows.length < box.rows.length) && (
        <text className="app-quiet" x={PADDING + 4} y={HEAD + (rows.length + 0.4) * ROW}>
          {rows.length === 0 ? t`no tasks` : t`${more} more`}
        </text>
      )}
    </>
  );
}

const PASSING = new Set(['pending', 'starting', 'stopping', 'restarting', 'created', 'unknown']);

function toneOf({ state, fault }: AppRow) {
  if (state === 'running') return fault ? FAULT_LOOKS[fault.detail.kind][1] : 'good';
  if (state === 'complete' || state === 'stopped') return 'quiet';
  return PASSING.has(state) ? 'warning' : 'broken';
}

function Row({ row, y, width, highlight, handlers }: PartProps & { row: AppRow; y: number }) {
  const { name, node = '', labName, state, fault, object } = row;
  const inner = width - 2 * PADDING;
  const room = inner - SIGN - 4;
  const tone = toneOf(row);
  const condition = conditionOf(row);
  const fits = ([first, second]: readonly string[]) =>
    textWidth(`${first} ${second}`, ROW_PX) <= room;
  // What is wrong matters more than where, and the box's title has most of the name.
  const named = [
    [`${name} ${condition}`, node],
    [name, condition || node],
  ];
  const short = condition ? [condition, node] : [node, ''];
  const forms = [...(handlers ? named : []), ...(handlers && !condition ? [] : [short])];
  const [first = '', second = ''] = forms.find(fits) ?? (condition ? [condition] : forms.at(-1)!);
  const Icon = fault && state === 'running' ? FAULT_LOOKS[fault.detail.kind][0] : undefined;
  const middle = (ROW - 3) / 2;
  return (
    <g
      className="app-row"
      transform={`translate(${PADDING} ${y})`}
      data-object={labName}
      data-state={tone}
      data-lit={labName === highlight || undefined}
      {...handlers?.(object, rowText(row))}
    >
      <rect width={inner} height={ROW - 3} rx={5} />
      {Icon && <Icon x={3} y={middle - 7} size={14} strokeWidth={2.5} />}
      {!Icon && tone === 'broken' && <path d={`M6 ${middle - 4}l8 8m0-8l-8 8`} />}
      {!Icon && tone !== 'broken' && <circle cx={10} cy={middle} r={4} />}
      <text x={SIGN} y={middle} data-object={handlers ? undefined : `node:${node}`}>
        {fitted(first.trim(), room - textWidth(second, ROW_PX), ROW_PX)}
      </text>
      <text className="app-quiet" x={inner - 5} y={middle} textAnchor="end">
        {second}
      </text>
    </g>
  );
}
