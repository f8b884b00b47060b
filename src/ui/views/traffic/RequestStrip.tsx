/**
 * The request strip: one bar for each second of `chaos traffic`. Selecting a failure shows why it failed, and in
 * the simulator also rewinds to it.
 */
import { useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { form, inContext, localized, plural, t, translated } from '../../../i18n/index.ts';
import { sumOfCounts } from '../../../api/index.ts';
import type { RequestFailure, RequestReport, RequestSecond } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { currentMode } from '../../state/cluster.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { followRequest, hasCalls } from '../../state/request-store.ts';
import { useCountedFrom, useIsCalm } from '../../state/screen-store.ts';
import { seekTo, useSeek } from '../../state/seek.ts';
import { percentOf, type TimeRange } from '../../state/time-range.ts';
import { formatClock } from '../../state/virtual-time.ts';
import { useIsAboutLoad } from '../load/use-load.ts';
import { imageColor, imageLabel } from '../parts/image-look.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { countedSince, legendOf, startsOutage, type Counted } from './bars.ts';
import { updateMark } from './marks.ts';
import { TimeToAnswer } from './TimeToAnswer.tsx';
import './traffic.css';

const LEGEND_CHARS = 14;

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
  readonly range: TimeRange;
  readonly report: RequestReport;
  readonly selected: RequestFailure | undefined;
  readonly select: (failure: RequestFailure) => void;
}

/** A seek stops just before the events of its instant. */
const instantAfter = ({ at }: RequestFailure) => at + 1;
const canRewind = () => currentMode() === 'simulated';

/** `isBrief`: the strip shares one line with the story, so it has one count and a legend only if it needs one. */
export function RequestStrip({
  range,
  isBrief,
}: Pick<Props, 'range'> & { readonly isBrief: boolean }) {
  const live = useModel(({ requests }) => requests?.report);
  const [selection, setSelection] = useState<RequestFailure>();
  const target = selection && instantAfter(selection);
  const isSeeking = useSeek((s) => s.underway && s.target === target);
  const isThere = useCluster((s) => s.clock.now === target);
  const rewound = canRewind() && (isSeeking || isThere) ? selection : undefined;
  // The report before a rewind, so that later requests stay on the strip.
  const kept = useSeek((s) => s.present?.cluster.model.requests?.report);
  const report = kept ?? live;
  const hasTimes = useIsAboutLoad();
  const countedFrom = useCountedFrom();
  if (!report) return null;

  const at = (canRewind() ? rewound : selection)?.at;
  const chosen = report.seconds.find(({ firstFailure }) => firstFailure?.at === at);
  const selected = chosen?.firstFailure;
  const select = (failure: RequestFailure) => {
    if (canRewind()) void seekTo(instantAfter(failure));
    if (failure.id && hasCalls() && allowsHelp('views')) followRequest(failure.id);
    setSelection(canRewind() || failure !== selected ? failure : undefined);
  };
  const shown = {
    ...report,
    seconds: report.seconds.filter(({ second }) => second * SECOND_US >= range.from),
  };
  return (
    <section
      className="traffic"
      data-past={kept !== undefined}
      aria-label={report.targets ? t`Requests to all targets` : t`Requests to port ${report.port}`}
    >
      {hasTimes && <TimeToAnswer report={report} range={range} />}
      <Summary report={shown} counted={countedSince(report, countedFrom)} isBrief={isBrief} />
      <Chart report={shown} range={range} selected={selected} select={select} />
      <p className="traffic-failure" role="status">
        {selected && (
          <>
            {`${formatClock(selected.at)} (${REASONS[selected.reason]}) ${translated(selected.why)} `}
            <WhyButton subject={{ type: 'request', name: `traffic-${chosen.second}` }} />
          </>
        )}
      </p>
    </section>
  );
}

function countText({ failed, total, span }: Counted, isFlowing: boolean): string {
  if (failed === 0) return plural(total, form`${total} answered`, form`${total} answered`);
  if (span === 'run')
    return isFlowing ? t`${failed} of ${total} failed so far` : t`${failed} of ${total} failed`;
  return span === 'step'
    ? t`${failed} of ${total} failed in this step`
    : t`${failed} of the last ${total} failed`;
}

interface SummaryProps extends Pick<Props, 'report'> {
  readonly counted: Counted;
  readonly isBrief: boolean;
}

function Summary({ report, counted, isBrief }: SummaryProps) {
  const name = report.targets ? t`All requests` : t`Requests :${report.port}`;
  const images = legendOf(Object.keys(report.answered), report.seconds);
  return (
    <header className="traffic-summary" title={name}>
      <b className={isBrief ? 'visually-hidden' : undefined}>{name}</b>{' '}
      <span data-failed={counted.failed > 0}>{countText(counted, report.rate > 0)}</span>
      <ul className="traffic-legend" aria-label={t`Images that answered`}>
        {(isBrief && images.length < 2 ? [] : images).map((image) => (
          <li key={image} title={t`${report.answered[image]} answered by ${translated(image)}`}>
            <i style={{ background: imageColor(image) }} />
            {imageLabel(translated(image), LEGEND_CHARS)}
          </li>
        ))}
      </ul>
    </header>
  );
}

function Chart(props: Props) {
  const { report, selected, range } = props;
  const mark = useCluster(useShallow((s) => updateMark(s, report.port)));
  const { seconds } = report;
  const most = Math.max(1, report.rate, ...seconds.map(sizeOf));
  // A calm screen has one button for each outage, instead of one for each of its seconds.
  const isCalm = useIsCalm();
  const failures = seconds.flatMap(({ firstFailure }, i) =>
    firstFailure && (!isCalm || startsOutage(seconds, i)) ? firstFailure : [],
  );
  const tabStop = failures.find((failure) => failure === selected) ?? failures.at(-1);
  return (
    <div className="traffic-bars" onKeyDown={(event) => moveFocus(event)}>
      {seconds.map((entry) => (
        <Bar
          key={entry.second}
          {...props}
          entry={entry}
          failure={failures.find((each) => each === entry.firstFailure)}
          most={most}
          tabStop={tabStop}
        />
      ))}
      {mark && mark.second * SECOND_US >= range.from && (
        <span
          className="traffic-mark"
          style={{ left: percentOf(range, mark.second * SECOND_US) }}
          role="img"
          aria-label={mark.text}
        />
      )}
    </div>
  );
}

interface BarProps extends Props {
  readonly entry: RequestSecond;
  /** The failure that a click selects. */
  readonly failure: RequestFailure | undefined;
  /** The number of requests in a bar of full height. */
  readonly most: number;
  readonly tabStop: RequestFailure | undefined;
}

function Bar({ range, selected, select, entry, failure, most, tabStop }: BarProps) {
  const { answered, failed, firstFailure } = entry;
  const share = (count: number) => ({ height: `${(100 * count) / most}%` });
  const parts = Object.entries(answered).map(([image, count]) => (
    <i key={image} style={{ ...share(count), background: imageColor(image) }} />
  ));
  const place = {
    left: percentOf(range, entry.second * SECOND_US),
    width: percentOf(range, range.from + 0.8 * SECOND_US),
  };
  const failedPart = firstFailure && <i data-failed style={share(sumOfCounts(failed))} />;
  if (!failure)
    return (
      <span style={place}>
        {parts}
        {failedPart}
      </span>
    );
  const action = canRewind() ? t`Rewind to the first failure` : t`Explain the first failure`;
  return (
    <button
      type="button"
      title={`${describe(entry)}. ${action}`}
      aria-current={failure === selected}
      tabIndex={failure === tabStop ? 0 : -1}
      onClick={() => select(failure)}
      style={place}
    >
      {parts}
      {failedPart}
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
  return `${formatClock(second * SECOND_US)}: ${counts.join(', ')}`;
}
