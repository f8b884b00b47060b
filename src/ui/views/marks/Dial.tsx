/** The sign of a timer, as SVG around the origin: a ring that drains, a dot for each miss, or "never". */
import { t } from '../../../i18n/index.ts';
import type { TimerFacts } from '../../../model/index.ts';
import { secondsLeft } from '../words/timer-words.ts';
import './marks.css';
import { arcPath } from './sprites.ts';

/** A part of a ring, from its top. */
export function Arc({ r, part, width }: Readonly<Record<'r' | 'part' | 'width', number>>) {
  return <path className="mark-arc" d={arcPath(r, part)} strokeWidth={width} />;
}

/** The words for a timer that has no room for its action: "12 s", "node4: 12 s" or "1/2". */
export function leastText(timer: TimerFacts, now: number): string | undefined {
  const { countdown, misses, by } = timer;
  const seconds = secondsLeft(timer, now);
  if (countdown && by) return t`${by}: ${seconds} s`;
  return countdown ? t`${seconds} s` : misses && `${misses.count}/${misses.of}`;
}

/** More misses than this are a ring that fills. */
const MAX_DOTS = 4;

interface Props {
  readonly timer: TimerFacts;
  readonly now: number;
  /** It fills a square of this size. */
  readonly size: number;
}

export function Dial({ timer: { countdown, misses }, now, size }: Props) {
  const part = countdown
    ? (countdown.endsAt - now) / (countdown.endsAt - countdown.startedAt)
    : misses && misses.count / misses.of;
  return (
    <g className="mark-dial" transform={`scale(${size / 20})`}>
      {misses && misses.of <= MAX_DOTS ? (
        <Misses {...misses} />
      ) : part === undefined ? (
        <path className="mark-never" d={`${arcPath(8, 1)}M-5.6 5.6 5.6-5.6`} />
      ) : (
        <>
          <circle className="mark-track" r={8} />
          <Arc r={8} part={part} width={3.2} />
        </>
      )}
    </g>
  );
}

/** One or two dots are a row, and more are arranged in a circle. */
function Misses({ count, of }: NonNullable<TimerFacts['misses']>) {
  const distance = of === 1 ? 0 : of === 2 ? 5.2 : 5.8;
  return Array.from({ length: of }, (_, i) => {
    const angle = 2 * Math.PI * (i / of) - (of === 2 ? Math.PI / 2 : Math.PI / of);
    return (
      <circle
        key={i}
        className="mark-miss"
        data-missed={i < count}
        cx={(distance * Math.sin(angle)).toFixed(1)}
        cy={(-distance * Math.cos(angle)).toFixed(1)}
        r={of > 2 ? 3.1 : 3.7}
      />
    );
  });
}
