/** The marks of requests as part of an SVG picture: everything that doesn't move at this moment. */
import { useId, type KeyboardEvent, type MouseEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Marks } from './marks.ts';
import './marks.css';
import { figureOf, inLayers, type Sprite } from './sprites.ts';
import { BADGE_LEAD, TEXT_PX, type Badge } from './strips.ts';
import type { Ways } from './ways.ts';

interface Props {
  readonly marks: Marks;
  readonly ways: Pick<Ways, 'unit' | 'labels'>;
  readonly now: number;
  /** Makes the badges and queues buttons. It gets a badge's `why`, or the ID of a waiting request. */
  readonly onFollow?: ((name: string) => void) | undefined;
}

const EVERYWHERE = 'M-9999-9999H9999V9999H-9999Z';

/** The attributes of a mark that is a button if it has an action. */
function pressable(sentence: string, action: (() => void) | undefined) {
  if (!action) return { role: 'img', 'aria-label': sentence };
  const press = (event: MouseEvent | KeyboardEvent) => {
    if ('key' in event && event.key !== 'Enter' && event.key !== ' ') return;
    // The picture behind the mark would take the click too, and the page the space bar.
    event.stopPropagation();
    event.preventDefault();
    action();
  };
  return { role: 'button', 'aria-label': sentence, tabIndex: 0, onClick: press, onKeyDown: press };
}

export function StillMarks({ marks: { sprites, queues, badges }, ways, now, onFollow }: Props) {
  const { unit } = ways;
  return (
    <g className="marks" fontSize={TEXT_PX * unit}>
      {sprites.length > 0 && <ClippedSprites sprites={sprites} ways={ways} now={now} />}
      {queues.map(({ key, x, y, number, sentence, area, request }) => (
        <g
          key={key}
          className="mark-queue nopan"
          data-object={`waiting:${key}`}
          {...pressable(sentence, onFollow && request ? () => onFollow(request) : undefined)}
        >
          {onFollow && <title>{`${sentence} ${t`Click to follow one.`}`}</title>}
          {onFollow && <rect {...area} rx={area.height / 2} />}
          <text x={x} y={y}>
            {number}
          </text>
        </g>
      ))}
      {badges.map((badge) => (
        <FailureBadge key={badge.key} badge={badge} unit={unit} onFollow={onFollow} />
      ))}
    </g>
  );
}

export function ClippedSprites(props: Pick<Props, 'ways' | 'now'> & Pick<Marks, 'sprites'>) {
  const { sprites, ways, now } = props;
  const id = useId();
  const holes = ways.labels.map(({ x, y, width, height }) => `M${x} ${y}h${width}v${height}H${x}Z`);
  return (
    <g clipPath={`url(#${id})`} aria-hidden>
      <clipPath id={id}>
        <path d={EVERYWHERE + holes.join('')} clipRule="evenodd" />
      </clipPath>
      {inLayers(sprites).map((sprite) => (
        <StillSprite key={sprite.key} sprite={sprite} now={now} unit={ways.unit} />
      ))}
    </g>
  );
}

function StillSprite(props: { sprite: Sprite; now: number; unit: number }) {
  const figure = figureOf(props.sprite, props.now, props.unit);
  if (!figure) return null;
  const { x, y, scale, opacity, strokes } = figure;
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${scale})`;
  return (
    <g data-mark={props.sprite.look} transform={transform} opacity={opacity}>
      {strokes.map(({ d, color, width, dash }, i) => (
        <path
          key={i}
          d={d}
          style={{ [width ? 'stroke' : 'fill']: `var(--${color})` }}
          strokeWidth={width}
          strokeDasharray={dash || undefined}
        />
      ))}
    </g>
  );
}

interface BadgeProps extends Pick<Props, 'onFollow'> {
  readonly badge: Badge;
  readonly unit: number;
}

export function FailureBadge({ badge, unit, onFollow }: BadgeProps) {
  const { x, y, width, height, text, hasCross, sentence, opacity, why } = badge;
  const middle = y + height / 2;
  return (
    <g
      className="mark-badge nopan"
      data-object={`failures:${why}`}
      opacity={opacity}
      fontSize={TEXT_PX * unit}
      {...pressable(sentence, onFollow && (() => onFollow(why)))}
    >
      {onFollow && <title>{`${sentence} ${t`Click to follow one.`}`}</title>}
      <rect x={x} y={y} width={width} height={height} rx={height / 2} strokeWidth={1.2 * unit} />
      {hasCross && (
        <path
          d="M-3.5-3.5 3.5 3.5M3.5-3.5-3.5 3.5"
          transform={`translate(${x + 11.5 * unit} ${middle}) scale(${unit})`}
        />
      )}
      <text
        x={hasCross ? x + BADGE_LEAD * unit : x + width / 2}
        y={middle}
        textAnchor={hasCross ? 'start' : 'middle'}
      >
        {text}
      </text>
    </g>
  );
}
