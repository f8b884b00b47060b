/** The request strip: one bar for each second of `chaos traffic`. Clicking a failure rewinds to it. */
import { useState, type KeyboardEvent } from 'react';
import { X } from 'lucide-react';
import { sumOfCounts } from '../../api';
import type { RequestFailure, RequestReport, RequestSecond } from '../../api';
import { useIsPhone } from '../phone/use-is-phone';
import { useCluster } from '../state/cluster-store';
import { seekTo, useSeek } from '../state/seek';
import { chaos } from '../state/session';
import { formatClock } from '../state/virtual-time';
import './traffic.css';

const BARS = 90;
const PHONE_BARS = 30;
/** The number of fill patterns in traffic.css. */
const PATTERNS = 3;

interface Chosen {
  readonly failure: RequestFailure;
  /** The report before the rewind, so that later failures stay on the strip. */
  readonly report: RequestReport;
}

/** A seek stops just before the events of its instant. */
const instantAfter = ({ at }: RequestFailure) => at + 1;

export function RequestStrip() {
  const live = useCluster((s) => s.requests);
  const [chosen, setChosen] = useState<Chosen>();
  const isSeeking = useSeek(
    (s) => chosen && s.underway && s.target === instantAfter(chosen.failure),
  );
  const isThere = useCluster((s) => chosen && s.clock.now === instantAfter(chosen.failure));
  const shown = isSeeking || isThere ? chosen : undefined;
  const bars = useIsPhone() ? PHONE_BARS : BARS;
  const report = shown?.report ?? live;
  if (!report) return null;

  const images = Object.keys(report.answered);
  const seconds = report.seconds.slice(-bars);
  const most = Math.max(1, report.rate, ...seconds.map(sizeOf));
  const failures = seconds.flatMap(({ firstFailure }) => firstFailure ?? []);
  const tabStop = shown?.failure ?? failures.at(-1);
  const choose = (failure: RequestFailure) => {
    setChosen({ failure, report });
    void seekTo(instantAfter(failure));
  };
  return (
    <section className="traffic" aria-label={`Requests to port ${report.port}`}>
      <Summary report={report} isFlowing={(live?.rate ?? 0) > 0} />
      <div
        className="traffic-bars"
        style={{ gridTemplateColumns: `repeat(${bars}, minmax(0, 1fr))` }}
      >
        {seconds.map((entry) => {
          const { second, answered, firstFailure: failure } = entry;
          const share = (count: number) => ({ height: `${(100 * count) / most}%` });
          const parts = Object.entries(answered).map(([image, count]) => (
            <i key={image} data-pattern={images.indexOf(image) % PATTERNS} style={share(count)} />
          ));
          if (!failure)
            return (
              <span key={second} title={describe(entry)}>
                {parts}
              </span>
            );
          return (
            <button
              key={second}
              type="button"
              title={`${describe(entry)}. Rewind to the first failure`}
              aria-current={failure === shown?.failure}
              tabIndex={failure === tabStop ? 0 : -1}
              onClick={() => choose(failure)}
              onKeyDown={moveFocus}
            >
              {parts}
              <i data-failed style={share(sumOfCounts(entry.failed))} />
              <X size={10} strokeWidth={4} aria-hidden />
            </button>
          );
        })}
      </div>
      <p role="status">
        {shown && `${formatClock(shown.failure.at)} (${shown.failure.reason}) ${shown.failure.why}`}
        {!shown && failures.length > 0 && 'Select a failure to rewind to it and see why it failed.'}
      </p>
    </section>
  );
}

function Summary({
  report,
  isFlowing,
}: {
  readonly report: RequestReport;
  readonly isFlowing: boolean;
}) {
  const failed = sumOfCounts(report.failed);
  const total = failed + sumOfCounts(report.answered);
  const images = Object.keys(report.answered);
  return (
    <header>
      <b>Requests to :{report.port}</b>
      <span data-failed={failed > 0}>
        {failed > 0 ? `${failed} of ${total} failed` : `${total} answered`}
      </span>
      {images.map((image, index) => (
        <span key={image} className="traffic-image">
          <i data-pattern={index % PATTERNS} />
          {image}
        </span>
      ))}
      <button type="button" onClick={() => void chaos(`traffic ${isFlowing ? 'stop' : 'reset'}`)}>
        {isFlowing ? 'Stop traffic' : 'Clear'}
      </button>
    </header>
  );
}

function sizeOf({ answered, failed }: RequestSecond): number {
  return sumOfCounts(answered) + sumOfCounts(failed);
}

function describe({ second, answered, failed }: RequestSecond): string {
  const counts = [
    ...Object.entries(failed).map(([reason, count]) => `${count} failed (${reason})`),
    ...Object.entries(answered).map(([image, count]) => `${count} answered by ${image}`),
  ];
  return `${formatClock(second * 1_000_000)}: ${counts.join(', ')}`;
}

/** The failures share one tab stop, and the arrow keys move between them. */
function moveFocus({ key, currentTarget }: KeyboardEvent<HTMLButtonElement>): void {
  const step = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0;
  if (step === 0) return;
  const all = [...currentTarget.parentElement!.querySelectorAll('button')];
  all[all.indexOf(currentTarget) + step]?.focus();
}
