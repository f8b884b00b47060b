/** A standing as a sign: disc, ring that runs out, cross, hollow ring, dash. */
import type { Opinion } from './belief';

const RADIUS = 6;
const ROUND = 2 * Math.PI * RADIUS;

export function Glyph({ opinion, now }: { readonly opinion: Opinion; readonly now: number }) {
  const { standing, belief } = opinion;
  return (
    <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden className="belief-glyph">
      {standing === 'alive' && <circle r="5" className="glyph-fill" />}
      {standing === 'self' && <circle r="2" className="glyph-fill" />}
      {standing === 'left' && <circle r="4.5" className="glyph-line" />}
      {standing === 'unknown' && <path d="M-4 0H4" className="glyph-line" />}
      {standing === 'dead' && <path d="M-4-4L4 4M4-4L-4 4" className="glyph-line" />}
      {standing === 'suspect' && (
        <>
          <circle r={RADIUS} className="glyph-ground" />
          <circle
            r={RADIUS}
            className="glyph-line"
            strokeDasharray={`${ROUND * leftOf(belief, now)} ${ROUND}`}
            transform="rotate(-90)"
          />
          <circle r="1.6" className="glyph-fill" />
        </>
      )}
    </svg>
  );
}

/** Share of the wait that is still to come. */
function leftOf(belief: Opinion['belief'], now: number): number {
  if (!belief?.suspicion) return 0;
  const { endsAt } = belief.suspicion;
  const whole = Math.max(1, endsAt - belief.changedAt);
  return Math.min(1, Math.max(0, (endsAt - now) / whole));
}
