/**
 * The request strip: one bar for each second of `chaos traffic`. Selecting a failure shows why it failed, and in
 * the simulator also rewinds to it.
 */
import { useState, type KeyboardEvent } from 'react';
import { Square, X } from 'lucide-react';
import { useShallow } from 'zustand/react/shallow';
import { form, inContext, localized, plural, t, translated } from '../../../i18n';
import { sumOfCounts } from '../../../api';
import type { RequestFailure, RequestReport, RequestSecond } from '../../../api';
import { useSize } from '../../kit/use-size';
import { currentMode } from '../../state/cluster';
import { useCluster, useModel } from '../../state/cluster-store';
import { seekTo, useSeek } from '../../state/seek';
import { chaos } from '../../state/session';
import { formatClock } from '../../state/virtual-time';
import { imageColor, imageLabel } from '../image-look';
import { WhyButton } from '../why/WhyButton';
import { BAR_PITCH, failureLabels, legendOf } from './bars';
import { updateMark } from './marks';
import './traffic.css';

const LEGEND_CHARS = 18;

interface Selection {
  readonly failure: RequestFailure;
  /** The report before the rewind, so that later failures stay on the strip. */
  readonly report: RequestReport;
}

const REASONS: Readonly<Record<string, string>> = localized(
  () =>
    ({
      refused: inContext('request')`refused`,
      timeout: inContext('request')`timeout`,
      reset: inContext('request')`reset`,
      invalid: inContext('request')`invalid`,
      '5xx': '5xx',
    }) satisfies Record<RequestFailure['reason'], string>,
);

interface Props {
  readonly report: RequestReport;
  readonly selected: RequestFailure | undefined;
  readonly select: (failure: RequestFailure) => void;
}

/** A seek stops just before the events of its instant. */
const instantAfter = ({ at }: RequestFailure) => at + 1;
const canRewind = () => currentMode() === 'simulated';

export function RequestStrip() {
  const live = useModel(({ requests }) => requests?.report);
  const [selection, setSelection] = useState<Selection>();
  const target = selection && instantAfter(selection.failure);
  const isSeeking = useSeek((s) => s.underway && s.target === target);
  const isThere = useCluster((s) => s.clock.now === target);
  const rewound = canRewind() && (isSeeking || isThere) ? selection : undefined;
  const report = rewound?.report ?? live;
  if (!report) return null;

  const at = (canRewind() ? rewound : selection)?.failure.at;
  const selected = report.seconds.find(({ firstFailure }) => firstFailure?.at === at)?.firstFailure;
  const select = (failure: RequestFailure) => {
    if (canRewind()) void seekTo(instantAfter(failure));
    setSelection(canRewind() || failure !== selected ? { failure, report } : undefined);
  };
  const props = { report, selected, select };
  return (
    <section
      className="traffic"
      aria-label={report.targets ? t`Requests to all targets` : t`Requests to port ${report.port}`}
    >
      <Summary {...props} isFlowing={(live?.rate ?? 0) > 0} />
      <Chart {...props} />
    </section>
  );
}

function Summary({ report, selected, select, isFlowing }: Props & { readonly isFlowing: boolean }) {
  const failed = sumOfCounts(report.failed);
  const total = failed + sumOfCounts(report.answered);
  const latest = report.seconds.findLast(({ firstFailure }) => firstFailure)?.firstFailure;
  const count =
    failed > 0
      ? t`${failed} of ${total} failed`
      : plural(total, form`${total} answered`, form`${total} answered`);
  const label = isFlowing ? t`Stop traffic` : t`Clear`;
  // untranslated: chaos commands
  const line = isFlowing ? 'traffic stop' : 'traffic reset';
  const chosen = selected && report.seconds.find(({ firstFailure }) => firstFailure === selected);
  const name = chosen ? `traffic-${chosen.second}` : 'traffic';
  const Icon = isFlowing ? Square : X;
  return (
    <header>
      <b>{report.targets ? t`All requests` : t`Requests :${report.port}`}</b>
      <button
        type="button"
        className="traffic-stop"
        aria-label={label}
        title={[label, `chaos ${line}`].join(': ')}
        onClick={() => void chaos(line)}
      >
        <Icon size={12} fill="currentColor" aria-hidden />
      </button>
      <span data-failed={failed > 0}>
        {latest ? (
          <button
            type="button"
            title={canRewind() ? t`Rewind to the latest failure` : t`Explain the latest failure`}
            onClick={() => select(latest)}
          >
            {count}
          </button>
        ) : (
          count
        )}
        {latest && <WhyButton subject={{ type: 'request', name }} />}
      </span>
    </header>
  );
}

function Chart(props: Props) {
  const { report, selected } = props;
  const [ref, { width } = { width: 0 }] = useSize();
  const mark = useCluster(useShallow((s) => updateMark(s, report.port)));
  const seconds = report.seconds.slice(-Math.max(1, Math.floor(width / BAR_PITCH)));
  const most = Math.max(1, report.rate, ...seconds.map(sizeOf));
  const failures = seconds.flatMap(({ firstFailure }) => firstFailure ?? []);
  const markAt = seconds.findIndex(({ second }) => second === mark?.second);
  const tabStop = failures.find((failure) => failure === selected) ?? failures.at(-1);
  return (
    <>
      <div className="traffic-chart" ref={ref}>
        <div className="traffic-bars" style={{ gridAutoColumns: BAR_PITCH }}>
          {seconds.map((entry) => (
            <Bar key={entry.second} {...props} entry={entry} most={most} tabStop={tabStop} />
          ))}
        </div>
        {markAt >= 0 && (
          <span
            className="traffic-mark"
            style={{ left: markAt * BAR_PITCH }}
            role="img"
            aria-label={mark!.text}
          />
        )}
        {!selected &&
          failureLabels(seconds, width, mark).map(({ second, text, left }) => (
            <small key={second} style={{ left }} aria-hidden>
              {text}
            </small>
          ))}
        <p role="status">
          {selected &&
            `${formatClock(selected.at)} (${REASONS[selected.reason]}) ${translated(selected.why)}`}
        </p>
      </div>
      <ul className="traffic-legend" aria-label={t`Images that answered`}>
        {legendOf(Object.keys(report.answered), seconds).map((image) => (
          <li key={image} title={t`${report.answered[image]} answered by ${translated(image)}`}>
            <i style={{ background: imageColor(image) }} />
            {imageLabel(translated(image), LEGEND_CHARS)}
          </li>
        ))}
      </ul>
    </>
  );
}

interface BarProps extends Props {
  readonly entry: RequestSecond;
  /** The number of requests in a bar of full height. */
  readonly most: number;
  readonly tabStop: RequestFailure | undefined;
}

function Bar({ selected, select, entry, most, tabStop }: BarProps) {
  const { answered, failed, firstFailure: failure } = entry;
  const share = (count: number) => ({ height: `${(100 * count) / most}%` });
  const parts = Object.entries(answered).map(([image, count]) => (
    <i key={image} style={{ ...share(count), background: imageColor(image) }} />
  ));
  if (!failure) return <span title={describe(entry)}>{parts}</span>;
  const action = canRewind() ? t`Rewind to the first failure` : t`Explain the first failure`;
  return (
    <button
      type="button"
      title={`${describe(entry)}. ${action}`}
      aria-current={failure === selected}
      tabIndex={failure === tabStop ? 0 : -1}
      onClick={() => select(failure)}
      onKeyDown={moveFocus}
    >
      {parts}
      <i data-failed style={share(sumOfCounts(failed))} />
    </button>
  );
}

function sizeOf({ answered, failed }: RequestSecond): number {
  return sumOfCounts(answered) + sumOfCounts(failed);
}

function describe({ second, answered, failed }: RequestSecond): string {
  const counts = [
    ...Object.entries(failed).map(([reason, count]) => t`${count} failed (${REASONS[reason]})`),
    ...Object.entries(answered).map(([image, count]) => t`${count} answered by ${image}`),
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
