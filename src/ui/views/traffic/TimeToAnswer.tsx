/** The part of the request strip for when load is the subject: the time to answer, and retries. */
import type { RequestReport } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { answerTimesOf } from '../../../model/cluster/answer-times.ts';
import { useModel } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';
import type { TimeRange } from '../../state/time-range.ts';
import { RateSlider } from '../load/Clients.tsx';
import { latestTime, secondsText } from '../load/load-words.ts';
import { timePaths } from '../load/shapes.ts';
import { useHasChart } from '../load/use-load.ts';

interface Props {
  readonly report: RequestReport;
  readonly range: TimeRange;
}

const WIDTH = 1000;
const HEIGHT = 100;

export function TimeToAnswer({ report, range: { from, to } }: Props) {
  const times = answerTimesOf(report);
  const { rate } = report;
  // One node from inside has no clients' bar.
  const isInside = usePage((s) => s.openNode !== undefined);
  const hasClients = useModel(({ nodes }) => rate > 0 && (isInside || nodes.length === 1));
  const hasChart = useHasChart();
  if (!times) return null;
  const clients = hasClients && (
    <p className="traffic-clients">
      <b>{t`Clients`}</b> <RateSlider rate={rate} /> {t`${rate} req/s`}
    </p>
  );
  if (hasChart) return clients;
  const seconds = times.seconds.filter(({ second }) => second * SECOND_US >= from);
  const xOf = (second: number) => WIDTH * Math.min(1, (second * SECOND_US - from) / (to - from));
  const { line, retries } = timePaths({ ...times, seconds }, xOf, HEIGHT);
  const { text, tone } = latestTime(times);
  return (
    <>
      {clients}
      <p className="traffic-time" title={t`The 95th percentile of the latest second's requests`}>
        {t`Time to answer`} <strong data-tone={tone}>{text}</strong>
      </p>
      <div className="traffic-times">
        <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden>
          <path className="time-retries" d={retries} />
          <path className="time-limit" d={`M0 0H${WIDTH}`} />
          <path className="time-line" d={line} />
        </svg>
        {retries && <span className="traffic-retries">{t`retries`}</span>}
      </div>
      <p className="traffic-key">{t`Clients give up after ${secondsText(times.timeoutUs)}`}</p>
    </>
  );
}
