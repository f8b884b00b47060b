/** The chart of a step about load: the time to answer over the last minute, up to the clients' timeout. */
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { answerTimesOf, type AnswerTimes } from '../../../model/cluster/answer-times.ts';
import { useModel } from '../../state/cluster-store.ts';
import { useCountedFrom, useScreen } from '../../state/screen-store.ts';
import { percentOf } from '../../state/time-range.ts';
import { formatTime } from '../../state/virtual-time.ts';
import { latestTime, secondsText } from '../load/load-words.ts';
import { timePaths } from '../load/shapes.ts';
import { ScalingChart } from './ScalingChart.tsx';
import './load-chart.css';

const SPAN_SECONDS = 60;
const WIDTH = 1000;
const HEIGHT = 100;

export function LoadChart() {
  const service = useScreen((s) => s.chart);
  return service ? <ScalingChart service={service} /> : <TimeChart />;
}

function TimeChart() {
  const times = useModel(({ requests }) => requests && answerTimesOf(requests.report));
  const latest = times && latestTime(times);
  return (
    <figure className="load-chart" aria-label={t`Time to answer`}>
      <figcaption title={t`The 95th percentile of the latest second's requests`}>
        {t`Time to answer`} <strong data-tone={latest?.tone}>{latest?.text ?? '–'}</strong>
        {times && <small>{t`Clients give up after ${secondsText(times.timeoutUs)}`}</small>}
      </figcaption>
      {times && times.seconds.length > 0 ? (
        <Plot times={times} />
      ) : (
        <p className="load-chart-plot">{t`No requests yet`}</p>
      )}
    </figure>
  );
}

function Plot({ times }: { readonly times: AnswerTimes }) {
  const stepStart = useCountedFrom();
  const { seconds, timeoutUs } = times;
  const first = Math.max(seconds[0]?.second ?? 0, (seconds.at(-1)?.second ?? 0) + 1 - SPAN_SECONDS);
  const range = { from: first * SECOND_US, to: (first + SPAN_SECONDS) * SECOND_US };
  const { line, retries } = timePaths(
    { timeoutUs, seconds: seconds.filter(({ second }) => second >= first) },
    (second) => (WIDTH * (second - first)) / SPAN_SECONDS,
    HEIGHT,
  );
  return (
    <>
      <div className="load-chart-axis" aria-hidden>
        <b>{secondsText(timeoutUs)}</b>
        <span>{secondsText(timeoutUs / 2)}</span>
        <span>0</span>
      </div>
      <div className="load-chart-plot">
        {stepStart > range.from && (
          <i style={{ width: percentOf(range, stepStart) }} title={t`Before this step`} />
        )}
        <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden>
          <path className="load-chart-grid" d={`M0 ${HEIGHT / 2}H${WIDTH}`} />
          <path className="load-chart-retries" d={retries} />
          <path className="load-chart-limit" d={`M0 0H${WIDTH}`} />
          <path className="load-chart-line" d={line} />
        </svg>
        {retries && <em>{t`retries`}</em>}
      </div>
      <div className="load-chart-times" aria-hidden translate="no">
        {[range.from, (range.from + range.to) / 2, range.to].map((at, i) => (
          <span key={i}>{formatTime(at)}</span>
        ))}
      </div>
    </>
  );
}
