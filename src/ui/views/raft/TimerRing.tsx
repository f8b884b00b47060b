/** The election timer as a ring: full means that the manager stands for election. */
interface Props {
  readonly elapsed: number;
  readonly timeout: number;
}

const RADIUS = 11;
const ROUND = 2 * Math.PI * RADIUS;

export function TimerRing({ elapsed, timeout }: Props) {
  const part = Math.min(elapsed / timeout, 1);
  const text = `Stands for election at ${timeout} s without a leader; ${elapsed} s have passed.`;
  return (
    <span className="timer" title={text} role="img" aria-label={text}>
      <svg width="30" height="30" viewBox="0 0 30 30" aria-hidden>
        <circle cx="15" cy="15" r={RADIUS} className="timer-ground" />
        <circle
          cx="15"
          cy="15"
          r={RADIUS}
          className="timer-part"
          strokeDasharray={`${part * ROUND} ${ROUND}`}
          transform="rotate(-90 15 15)"
        />
      </svg>
      <em>{timeout - elapsed} s</em>
    </span>
  );
}
