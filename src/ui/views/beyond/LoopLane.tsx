/** One orchestrator's timeline: its heartbeats, its timeouts, and the replicas that are running. */
import { rich } from '../../kit/language.ts';
import { formatNumber, t, translated } from '../../../i18n/index.ts';
import {
  FROM_MS,
  UNTIL_MS,
  timeOf,
  type Course,
  type Failure,
  type Orchestrator,
} from '../../../sim/experiments/index.ts';

const share = (ms: number) => `${(100 * ms) / (UNTIL_MS - FROM_MS)}%`;
export const placeOf = (atMs: number) => share(atMs - FROM_MS);

export function spanText(ms: number): string {
  const seconds = ms / 1000;
  if (seconds < 100) return `${formatNumber(seconds)} s`;
  const whole = Math.round(seconds);
  const minutes = Math.floor(whole / 60);
  const rest = whole % 60;
  return rest === 0 ? t`${minutes} min` : t`${minutes} min ${rest} s`;
}

interface Props {
  readonly orchestrator: Orchestrator;
  readonly course: Course;
  readonly failure: Failure;
  readonly nowMs: number;
  readonly setting: number;
  readonly setSetting: (value: number) => void;
}

export function LoopLane({ orchestrator, course, failure, nowMs, setting, setSetting }: Props) {
  const { name, unit, min, max, defaultValue } = orchestrator.setting;
  const latest = course.events.findLast(({ atMs }) => atMs <= nowMs);
  const actors = course.events.filter(({ atMs }) => atMs === latest?.atMs).map(({ by }) => by);
  return (
    <section className="loop-lane" aria-label={orchestrator.name}>
      <header>
        <h2 translate="no">{orchestrator.name}</h2>
        <Result course={course} failure={failure} />
        <label data-default={setting === defaultValue}>
          <code>{name}</code>
          <input
            type="range"
            min={min}
            max={max}
            value={setting}
            onChange={({ target }) => setSetting(Number(target.value))}
          />
          <span aria-hidden>
            {setting} {unit}
          </span>
        </label>
      </header>
      <Track course={course} failure={failure} />
      <p>
        <b translate="no">{actors.join(', ')}</b> {latest && translated(latest.text)}
      </p>
    </section>
  );
}

function Result({ course, failure }: Pick<Props, 'course' | 'failure'>) {
  const replaced = timeOf(course, 'replaced');
  const stopped = timeOf(course, 'stopped');
  if (failure.kind === 'cable' && replaced === undefined)
    return <output data-harm="none">{t`never two replicas`}</output>;
  const ms = failure.kind === 'power' ? replaced : (stopped ?? UNTIL_MS) - replaced!;
  const duration = ms !== undefined && <strong>{spanText(ms)}</strong>;
  return failure.kind === 'power' ? (
    <output data-harm="gap">{rich`${duration} with no replica`}</output>
  ) : (
    <output data-harm="twice">{rich`${duration} with two replicas`}</output>
  );
}

function Track({ course, failure }: Pick<Props, 'course' | 'failure'>) {
  const [lost, replaced, back, stopped] = (['lost', 'replaced', 'back', 'stopped'] as const).map(
    (stage) => timeOf(course, stage),
  );
  const bar = (
    kind: string,
    fromMs: number | undefined,
    untilMs: number | undefined,
    text: string,
  ) =>
    fromMs !== undefined && (
      <span
        data-bar={kind}
        title={text}
        style={{ left: placeOf(fromMs), width: share((untilMs ?? UNTIL_MS) - fromMs) }}
      >
        <span>{text}</span>
      </span>
    );
  return (
    <div className="loop-track" aria-hidden>
      {course.beats.map(({ atMs, isHeard }) => (
        <i key={atMs} data-heard={isHeard} style={{ left: placeOf(atMs) }} />
      ))}
      {bar('old', FROM_MS, failure.kind === 'power' ? 0 : stopped, t`on node2`)}
      {bar('silent', 0, lost ?? back, t`undetected`)}
      {bar('waits', lost, replaced ?? back, t`detected, waiting`)}
      {bar('new', replaced, undefined, t`new replica on node3`)}
    </div>
  );
}
