/** How many know after each beat of gossip, beside what theory expects. */
interface Props {
  /** Share of the members after each beat, the start first. */
  readonly shares: readonly number[];
  readonly predicted: readonly number[];
}

const [WIDTH, HEIGHT, LEFT, TOP, BOTTOM] = [248, 132, 48, 8, 22];

export function SpreadChart({ shares, predicted }: Props) {
  const beats = Math.max(1, predicted.length - 1);
  const x = (beat: number) => LEFT + ((WIDTH - LEFT - 8) * beat) / beats;
  const y = (share: number) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - share);
  const path = (values: readonly number[]) =>
    values.map((share, beat) => `${beat === 0 ? 'M' : 'L'}${x(beat)} ${y(share)}`).join('');
  const known = shares.map((share) => `${Math.round(100 * share)} %`).join(', ');
  const step = Math.ceil(beats / 6);
  return (
    <figure className="spread">
      <svg
        width={WIDTH}
        height={HEIGHT}
        viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
        role="img"
        aria-label={`Who knows, beat by beat: ${known}`}
      >
        {[0, 0.5, 1].map((share) => (
          <g key={share}>
            <path d={`M${LEFT} ${y(share)}H${WIDTH - 8}`} className="spread-line" />
            <text x={LEFT - 6} y={y(share) + 4} textAnchor="end">
              {100 * share} %
            </text>
          </g>
        ))}
        {Array.from({ length: beats + 1 }, (_, beat) => beat)
          .filter((beat) => beat % step === 0)
          .map((beat) => (
            <text key={beat} x={x(beat)} y={HEIGHT - 6} textAnchor="middle">
              {beat}
            </text>
          ))}
        <path d={path(predicted)} className="spread-predicted" />
        <path d={path(shares)} className="spread-real" />
        {shares.map((share, beat) => (
          <circle key={beat} cx={x(beat)} cy={y(share)} r="3" className="spread-dot" />
        ))}
      </svg>
      <figcaption>Share that knows, by beats of 0.2 s; dashed: as predicted</figcaption>
    </figure>
  );
}
