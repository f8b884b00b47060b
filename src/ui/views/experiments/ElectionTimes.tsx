/**
 * The Raft paper's election experiment, run in the page: how long a cluster has no leader, for several
 * ranges of election timeouts.
 */
import { useState } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import { GIVEN_UP_MS, SPREADS } from '../../../sim/experiments/index.ts';
import './experiments.css';
import { useExperiment } from './use-experiment.ts';

const TRIALS = 150;
const WIDTH = 340;
const HEIGHT = 170;
const LEFT = 44;
const BOTTOM = 22;
const SHORTEST_MS = 80;

export function ElectionTimes() {
  const [chosen, choose] = useState(2);
  const runs = useExperiment('timeSpreads', TRIALS);
  const { fromMs, toMs } = SPREADS[chosen]!;
  const times = runs?.[chosen];
  return (
    <div className="elections">
      <h2>{t`Why election timeouts are random`}</h2>
      <p>{t`The leader of five managers crashes. Each follower waits for a random timeout before it starts an election. If two start at once, they can split the vote, and everyone has to wait again.`}</p>
      <label>
        <input
          type="range"
          min="0"
          max={SPREADS.length - 1}
          value={chosen}
          aria-label={t`Election timeouts`}
          aria-valuetext={t`${fromMs} to ${toMs} ms`}
          onChange={(event) => choose(Number(event.target.value))}
        />
        {t`${fromMs} to ${toMs} ms`}
      </label>
      {times && (
        <p>
          {resultOf(times)} {t`Swarm picks a timeout from 10 to 19 s.`}
        </p>
      )}
      {runs ? <Curves runs={runs} chosen={chosen} /> : <p>{t`Running the experiment…`}</p>}
    </div>
  );
}

function resultOf(times: readonly number[]): string {
  const median = times[times.length >> 1]!;
  if (median >= GIVEN_UP_MS)
    return t`In ${times.length} crashes, most had no leader after 10 s: the followers kept starting their elections at the same instant.`;
  return t`Half of ${times.length} crashes had a new leader after ${Math.round(median)} ms.`;
}

function Curves({ runs, chosen }: { readonly runs: readonly number[][]; readonly chosen: number }) {
  const x = (ms: number) =>
    LEFT + ((WIDTH - LEFT - 4) * Math.log(ms / SHORTEST_MS)) / Math.log(GIVEN_UP_MS / SHORTEST_MS);
  const y = (share: number) => 8 + (HEIGHT - 8 - BOTTOM) * (1 - share);
  const path = (times: readonly number[]) => {
    const steps = times.filter((ms) => ms < GIVEN_UP_MS);
    const points = steps.map(
      (ms, i) => `L${x(ms).toFixed(1)} ${y((i + 1) / times.length).toFixed(1)}`,
    );
    return `M${x(SHORTEST_MS)} ${y(0)}${points.join('')}H${x(GIVEN_UP_MS)}`;
  };
  return (
    <svg
      width={WIDTH}
      height={HEIGHT}
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      role="img"
      aria-label={t`Share of crashes with a new leader, by time`}
    >
      {[0, 0.5, 1].map((share) => (
        <g key={share}>
          <path d={`M${LEFT} ${y(share)}H${WIDTH - 4}`} className="elections-line" />
          <text x={LEFT - 6} y={y(share) + 4} textAnchor="end">
            {100 * share}%
          </text>
        </g>
      ))}
      {[100, 1000, GIVEN_UP_MS].map((ms) => (
        <text key={ms} x={x(ms)} y={HEIGHT - 6} textAnchor={ms === GIVEN_UP_MS ? 'end' : 'middle'}>
          {`${formatNumber(ms / 1000)} s`}
        </text>
      ))}
      {runs.map((times, i) => (
        <path key={i} d={path(times)} className="elections-curve" />
      ))}
      <path d={path(runs[chosen]!)} className="elections-curve" data-chosen />
    </svg>
  );
}
