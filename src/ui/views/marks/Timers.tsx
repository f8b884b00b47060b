/** The running timers of an object, as lines of HTML. They follow the clock themselves. */
import type { TimerFacts } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { timerWords } from '../words/timer-words.ts';
import { Dial, leastText } from './Dial.tsx';
import { useTimerTime } from './moment.ts';

interface RingProps {
  readonly timer: TimerFacts;
  readonly size?: number;
}

function Sign({ timer, now, size }: Required<RingProps> & { readonly now: number }) {
  const viewBox = `${-size / 2} ${-size / 2} ${size} ${size}`;
  return (
    <svg className="mark-sign" width={size} height={size} viewBox={viewBox} aria-hidden>
      <Dial timer={timer} now={now} size={size} />
    </svg>
  );
}

/** Only the ring or the misses, with the words as its name. */
export function TimerRing({ timer, size = 16 }: RingProps) {
  const now = useTimerTime();
  const { sentence } = timerWords(timer, now);
  return (
    <span
      className="mark-timer"
      data-timer={timer.kind}
      role="img"
      aria-label={sentence}
      title={sentence}
    >
      <Sign timer={timer} now={now} size={size} />
    </span>
  );
}

interface Props {
  /** The next to act comes first. */
  readonly timers: readonly TimerFacts[];
  readonly width: number;
  /** The number of timers that there is room for. */
  readonly rows?: number;
  /** The size of the text, and the height of a row. */
  readonly px?: number;
  readonly rowHeight?: number;
}

const GAP = 6;

/** Each line has the longest words that fit: who acts and how, only the action, or only the seconds. */
export function Timers({ timers, width, rows = 1, px = 13, rowHeight = 22 }: Props) {
  const now = useTimerTime();
  const size = Math.min(rowHeight - 2, 1.5 * px);
  const room = width - size - GAP;
  const lines = timers.slice(0, rows).map((timer) => ({ timer, ...timerWords(timer, now) }));
  const column = Math.max(...lines.map(({ label }) => textWidth(label, px))) + GAP;
  const isWhole = lines.every(({ action }) => column + textWidth(action, px) <= room);
  const measure = (text: string) => textWidth(text, px);
  const brief = ({ timer, short }: (typeof lines)[number]) => {
    const least = leastText(timer, now);
    // Half of a sentence says less than the sign alone.
    return [short, least].find((text) => text !== undefined && measure(text) <= room);
  };
  return lines.map((line) => (
    <span
      key={line.timer.id}
      className="mark-timer"
      data-timer={line.timer.kind}
      style={{ height: rowHeight, fontSize: px, gap: GAP }}
      role="img"
      aria-label={line.sentence}
      title={line.sentence}
    >
      <Sign timer={line.timer} now={now} size={size} />
      {isWhole && <b style={{ minWidth: column - GAP }}>{line.label}</b>}
      {isWhole ? <span>{line.action}</span> : <strong>{brief(line)}</strong>}
    </span>
  ));
}
