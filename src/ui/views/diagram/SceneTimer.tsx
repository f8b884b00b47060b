/** A timer in a scene: its sign, and the longest words that fit. */
import type { TimerFacts } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { Dial, leastText } from '../marks/Dial.tsx';
import { timerWords } from '../words/timer-words.ts';
import { Label } from './marks.tsx';

/** `x` is its left end. */
interface Props extends Record<'x' | 'y' | 'width' | 'now', number> {
  readonly timer: TimerFacts;
}

const SIZE = 32;
const SIGN = 38;
const LEAD = SIGN + 8;

export function SceneTimer({ timer, now, x, y, width }: Props) {
  const { label, short } = timerWords(timer, now);
  const room = width - LEAD;
  const least = leastText(timer, now) ?? '';
  // Slightly smaller type is better than words without their action.
  // A count of misses says nothing without the one who counts.
  const named = timer.misses ? [`${label}: ${short}`] : [];
  const text = [...named, short, least].find((one) => textWidth(one, SIZE - 2) <= room) ?? '';
  return (
    <g data-timer={timer.kind} data-tone="pending">
      <g transform={`translate(${x + SIGN / 2} ${y})`}>
        <Dial timer={timer} now={now} size={SIGN} />
      </g>
      <Label x={x + LEAD} y={y} size={SIZE} room={room} anchor="start">
        {text}
      </Label>
    </g>
  );
}
