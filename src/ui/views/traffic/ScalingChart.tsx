/** The chart of a step about scaling: the answered and failed requests of each second, and the replicas. */
import { sumOfCounts, type RequestSecond } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { formatTime } from '../../state/virtual-time.ts';
import { replicaHistory } from './replica-history.ts';
import './load-chart.css';

const SPAN_SECONDS = 110;
const HEIGHT = 100;
/** The least tops of the two axes, so that the scale holds still while the load grows. */
const LEAST = { requests: 20, replicas: 6 };
/** The replicas' line has a gap where the page missed more than this, as after a reload. */
const GAP_SECONDS = 10;

export function ScalingChart({ service }: { readonly service: string }) {
  const requests = useModel((model) => model.requests);
  const running = useModel(
    ({ services }) => services.find(({ name }) => name === service)?.running,
  );
  const seconds = requests?.report.seconds ?? [];
  return (
    <figure className="load-chart scaling-chart" aria-label={t`Requests and replicas over time`}>
      <figcaption>
        <span data-key="replicas">{t`Replicas: ${running ?? 0}`}</span>
        <span data-tone="good">{t`Answered: ${requests?.answered ?? 0}`}</span>
        <span data-tone="broken">{t`Failed: ${requests?.failed ?? 0}`}</span>
      </figcaption>
      {seconds.length > 0 ? (
        <Plot all={seconds} />
      ) : (
        <p className="load-chart-plot">{t`No requests yet`}</p>
      )}
    </figure>
  );
}

function Plot({ all }: { readonly all: readonly RequestSecond[] }) {
  const last = all.at(-1)!.second;
  const first = Math.max(all[0]!.second, last + 1 - SPAN_SECONDS);
  const isShown = ({ second }: { readonly second: number }) => second >= first && second <= last;
  const bars = all.filter(isShown).map(({ second, answered, failed }) => {
    const good = sumOfCounts(answered);
    return { x: second - first, good, total: good + sumOfCounts(failed) };
  });
  const counts = replicaHistory().filter(isShown);
  const mostRequests = Math.max(LEAST.requests, ...bars.map(({ total }) => total));
  const mostReplicas = Math.max(LEAST.replicas, ...counts.map(({ count }) => count));
  const yOf = (value: number, most: number) => Math.round(HEIGHT * (1 - value / most));
  const bar = (x: number, from: number, to: number) =>
    from === to ? '' : `M${x} ${yOf(from, mostRequests)}h1V${yOf(to, mostRequests)}h-1Z`;
  const line = counts.map(({ second, count }, i) => {
    const y = yOf(count, mostReplicas);
    const isJoined = second - (counts[i - 1]?.second ?? -Infinity) <= GAP_SECONDS;
    return isJoined ? `H${second - first}V${y}` : `M${second - first} ${y}`;
  });
  return (
    <>
      <div className="load-chart-axis" aria-hidden>
        <span>{t`${mostRequests}/s`}</span>
        <span>0</span>
      </div>
      <div className="load-chart-plot">
        <svg viewBox={`0 0 ${SPAN_SECONDS} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden>
          <path data-tone="good" d={bars.map(({ x, good }) => bar(x, 0, good)).join('')} />
          <path
            data-tone="broken"
            d={bars.map(({ x, good, total }) => bar(x, good, total)).join('')}
          />
          <path className="load-chart-line" d={line.join('')} />
        </svg>
      </div>
      <div className="load-chart-axis" data-key="replicas" aria-hidden>
        <span>{mostReplicas}</span>
        <span>0</span>
      </div>
      <div className="load-chart-times" aria-hidden translate="no">
        {[0, SPAN_SECONDS / 2, SPAN_SECONDS].map((offset) => (
          <span key={offset}>{formatTime((first + offset) * SECOND_US)}</span>
        ))}
      </div>
    </>
  );
}
