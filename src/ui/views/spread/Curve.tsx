/** A chart of a share that grows over time, with an optional prediction beside it. */
import { textEms } from '../../kit/measure-text.ts';
import { formatNumber, t } from '../../../i18n/index.ts';
import { useSize } from '../../kit/use-size.ts';
import './curve.css';

interface Props {
  readonly title: string;
  /** When each of the `total` items was reached, in seconds. */
  readonly times: readonly number[];
  readonly total: number;
  /** The ends of the measured curve and of the axis, in seconds. */
  readonly now: number;
  readonly end: number;
  readonly color: string;
  readonly theory?: (seconds: number) => number;
}

const SAMPLES = 80;
const TOP = 8;
const RIGHT = 6;
const BOTTOM = 18;
const FONT_PX = 12;

export function Curve({ title, times, total, now, end, color, theory }: Props) {
  const [ref, { width, height } = { width: 0, height: 0 }] = useSize();
  const left = Math.max(22, 7 + FONT_PX * textEms(t`all`));
  const legend = Math.max(66, 26 + FONT_PX * textEms(t`theory`));
  const x = (seconds: number) => left + ((width - left - RIGHT) * seconds) / end;
  const y = (share: number) => height - BOTTOM - (height - TOP - BOTTOM) * share;
  const measured = (seconds: number) =>
    times.reduce((sum, time) => sum + Number(time <= seconds), 0) / Math.max(1, total);
  const line = (shareAt: typeof measured, until: number) =>
    Array.from({ length: SAMPLES + 1 }, (_, i) => (i / SAMPLES) * until)
      .map((seconds) => `${x(seconds)},${y(shareAt(seconds))}`)
      .join(' ');
  const last = Math.min(now, end);
  const percent = (share: number) => `${Math.floor(100 * share)}%`;
  const reached = percent(measured(last));
  const elapsed = formatNumber(last, 1);
  const predicted = theory && percent(theory(last));
  return (
    <figure className="curve">
      <figcaption>{title}</figcaption>
      <div ref={ref}>
        <svg
          role="img"
          aria-label={
            predicted
              ? t`${reached} after ${elapsed} s; theory predicts ${predicted}`
              : t`${reached} after ${elapsed} s`
          }
        >
          <path d={`M${x(0)} ${y(1)}V${y(0)}H${x(end)}`} />
          <text x={left - 6} y={y(1) + 4}>{t`all`}</text>
          <text x={left - 6} y={y(0) + 4}>
            0
          </text>
          <text x={x(end)} y={height - 3}>
            {formatNumber(end)} s
          </text>
          {times.length > 0 && (
            <>
              <polyline points={line(measured, last)} style={{ stroke: `var(${color})` }} />
              <circle cx={x(last)} cy={y(measured(last))} r={4} />
            </>
          )}
          {theory && (
            <>
              <polyline className="curve-theory" points={line(theory, end)} />
              <path className="curve-theory" d={`M${x(end) - legend} ${y(0) - 12}h22`} />
              <text x={x(end)} y={y(0) - 8}>{t`theory`}</text>
            </>
          )}
        </svg>
      </div>
    </figure>
  );
}
