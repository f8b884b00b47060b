/** A chart of the nodes that know a rumor after each gossip round, compared with theory. */
interface Props {
  /** The fraction of nodes that know, starting with round 0. */
  readonly shares: readonly number[];
  readonly predicted: readonly number[];
}

const [WIDTH, HEIGHT, LEFT, TOP, BOTTOM] = [260, 132, 42, 10, 24];

export function SpreadChart({ shares, predicted }: Props) {
  const rounds = Math.max(1, predicted.length - 1);
  const x = (round: number) => LEFT + ((WIDTH - LEFT - 8) * round) / rounds;
  const y = (share: number) => TOP + (HEIGHT - TOP - BOTTOM) * (1 - share);
  const path = (values: readonly number[]) =>
    `M${values.map((share, round) => `${x(round)} ${y(share)}`).join('L')}`;
  const known = shares.map((share) => `${Math.round(100 * share)}%`).join(', ');
  const step = Math.ceil(rounds / 6);
  return (
    <figure className="gossip-chart">
      <svg
        width={WIDTH}
        height={HEIGHT}
        role="img"
        aria-label={`Nodes that know after each round: ${known}`}
      >
        {[0, 0.5, 1].map((share) => (
          <g key={share}>
            <path d={`M${LEFT} ${y(share)}H${WIDTH - 8}`} />
            <text x={LEFT - 6} y={y(share) + 4} textAnchor="end">{`${100 * share}%`}</text>
          </g>
        ))}
        {predicted.map(
          (_, round) =>
            round % step === 0 && (
              <text key={round} x={x(round)} y={HEIGHT - 4} textAnchor="middle">
                {round}
              </text>
            ),
        )}
        <path d={path(predicted)} data-curve="theory" />
        <path d={path(shares)} data-curve="measured" />
        {shares.map((share, round) => (
          <circle key={round} cx={x(round)} cy={y(share)} r="3" />
        ))}
      </svg>
      <figcaption>Nodes that know after each 0.2 s round. Dashed: theory.</figcaption>
    </figure>
  );
}
