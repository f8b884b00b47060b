/** A finding's verdict, and a strip of its worst run over time. */
import { findingLabel, toneOf, type Finding } from '../../../model/try/index.ts';

export function Outcome({
  finding,
  title,
}: {
  readonly finding: Finding;
  readonly title?: string;
}) {
  return (
    <span className="try-outcome">
      <b>{title}</b>
      <b data-tone={toneOf(finding)}>{findingLabel(finding)}</b>
      <svg viewBox={`0 0 ${finding.strip.length} 10`} preserveAspectRatio="none" aria-hidden>
        {finding.strip.map((bar, i) => (
          <rect key={i} x={i} y={bar === 'ok' ? 2 : 0} width={0.75} height={10} data-tone={bar} />
        ))}
      </svg>
    </span>
  );
}
