/** The symbol for a member's state: a dot, a ring that runs out, a cross, a hollow dot or a dash. */
import type { MemberState } from './members';

interface Props {
  readonly state: MemberState;
  /** The fraction of the suspicion timeout that is left. */
  readonly left?: number | undefined;
}

export function Glyph({ state, left }: Props) {
  return (
    <svg viewBox="-8 -8 16 16" aria-hidden className="gossip-glyph" data-state={state}>
      {state === 'alive' && <circle r="4.5" data-filled />}
      {state === 'left' && <circle r="4.5" />}
      {state === 'unknown' && <path d="M-4 0H4" />}
      {state === 'dead' && <path d="M-4-4L4 4M4-4L-4 4" />}
      {state === 'suspect' && (
        <>
          <circle r="6" opacity="0.3" />
          <circle
            r="6"
            pathLength={1}
            strokeDasharray={left === undefined ? '0.15 0.1' : `${left} 1`}
            transform="rotate(-90)"
          />
          <circle r="1.6" data-filled />
        </>
      )}
    </svg>
  );
}
