/** The verdict on each service after a run. */
import { SECOND_US } from '../../lib/base/index.ts';
import type { PlannedService } from '../stack/plan.ts';
import type { Baseline } from './baseline.ts';
import { dataLoss, harmlessCause, lastingDamage, passingCause, type Course } from './causes.ts';
import type { Recording } from './recording.ts';
import type { Cause, Effect, Failure, Strip } from './report.ts';
import {
  endsInBadLuck,
  isWorse,
  judgeRequests,
  RECOVERED_US,
  severityOf,
  worstOf,
  type RequestResult,
} from './verdict.ts';

const STRIP_BARS = 30;
/** The bars that show how a run ends. */
const LAST_BARS = 5;
/** A gap can start this long before the frame that shows it. */
const UNSEEN_US = 3 * SECOND_US;

/** Causes that explain less than those of other services with the same verdict, least telling last. */
const VAGUE: readonly Cause['kind'][] = [
  'still-routed',
  'keeps-failing',
  'requests-fail',
  'no-worse',
  'none',
];

export const isVague = ({ kind }: Cause): boolean => VAGUE.includes(kind);

export function effectsOf(recording: Recording, baseline: Baseline, failure: Failure): Effect[] {
  const services = baseline.states.map(({ service }) => service);
  const effects = services.map((service, i) => {
    const states = recording.frames.map((frame) => frame.states[i]!);
    const before = states[0]!;
    const after = states.at(-1)!;
    const course = {
      isStackWhole: baseline.broken.length === 0,
      recording,
      failure,
      states,
      before,
      after,
      goal: recording.goalOf(i),
    };
    const series = baseline.targets
      .filter((target) => target.service === service.name)
      .map(({ name }) => recording.requestsTo(name));
    return effectOf(
      course,
      series.length > 0 ? series : [uptime(course)],
      coverageEnd(recording, neededBy(service.name, services)),
    );
  });
  const isVictim = ({ service }: Effect) => 'service' in failure && failure.service === service;
  return effects.sort(
    (a, b) =>
      severityOf(b.verdict) - severityOf(a.verdict) ||
      Number(a.cause.isLuck ?? 0) - Number(b.cause.isLuck ?? 0) ||
      VAGUE.indexOf(a.cause.kind) - VAGUE.indexOf(b.cause.kind) ||
      Number(isVictim(b)) - Number(isVictim(a)) ||
      Number(a.isMonitor) - Number(b.isMonitor) ||
      neededBy(a.service, services).size - neededBy(b.service, services).size,
  );
}

/** The time up to which these services, and any proxy in front of them, each had a replica that was ready. */
function coverageEnd(recording: Recording, names: ReadonlySet<string>): number {
  const gap = recording.frames.find(({ at, states }) =>
    states
      .filter(({ service }) => names.has(service.name) || service.role === 'proxy')
      .some(({ working, service }) => working.every((t) => recording.readyAt(t, service) > at)),
  );
  return gap ? gap.at - UNSEEN_US : Infinity;
}

/** A service's name, and the names of all that it calls, directly or not. */
export function neededBy(name: string, services: readonly PlannedService[]): Set<string> {
  const names = new Set([name]);
  for (const each of names)
    for (const need of services.find((service) => service.name === each)?.needs ?? [])
      names.add(need.service);
  return names;
}

/**
 * For a service without traffic: whether it had a working task at each moment. Its last state is there to stay.
 */
function uptime({ recording, states, after }: Course): RequestResult[] {
  const series = recording.frames.map(({ at }, i) => ({
    sentAt: at,
    isOk: states[i]!.working.length > 0,
  }));
  // A run can settle just after the task is back. A broken release never counts as working, so this lasts.
  if (after.working.length > 0) series.push({ sentAt: recording.now + RECOVERED_US, isOk: true });
  return series;
}

function effectOf(course: Course, series: RequestResult[][], coveredUntil: number): Effect {
  const { name: service, isMonitor } = course.before.service;
  const { results, verdict, outageUs, errorsUs } = series
    .map((each) => ({ results: each, ...judgeRequests(each, coveredUntil) }))
    .sort((a, b) => severityOf(b.verdict) - severityOf(a.verdict) || b.errorsUs - a.errorsUs)[0]!;
  const failedAt = results.filter(({ isOk }) => !isOk).map(({ sentAt }) => sentAt);
  const loss = dataLoss(course);
  const lasting = lastingDamage(course);
  const isOpen = verdict === 'down-until-someone-acts';
  const kind = verdict === 'unaffected' ? harmlessCause(course) : passingCause(course, failedAt);
  const availability = worstOf([verdict, lasting?.verdict ?? verdict]);
  const firstFailedAt = loss || lasting || isOpen ? undefined : failedAt[0];
  const strip = stripOf(results);
  const stillAnswers =
    strip.slice(-LAST_BARS).some((bar) => bar !== 'failed') ||
    endsInBadLuck(results, course.recording.frames[0]!.at, coveredUntil);
  return {
    service,
    isMonitor,
    verdict: loss ? 'data-left-behind' : availability,
    availability,
    cause: loss ?? lasting?.cause ?? { kind: isOpen ? 'keeps-failing' : kind, service },
    outageUs,
    errorsUs,
    strip,
    isPartial: !loss && !lasting?.cause.isLuck && isWorse(availability, 'outage') && stillAnswers,
    at:
      firstFailedAt === undefined
        ? course.recording.now
        : firstFailedAt + course.recording.answeredUs,
  };
}

function stripOf(results: readonly RequestResult[]): Strip {
  const indexOf = (bar: number) => Math.floor((bar * results.length) / STRIP_BARS);
  return Array.from({ length: STRIP_BARS }, (_, bar) => {
    const own = results.slice(indexOf(bar), Math.max(indexOf(bar) + 1, indexOf(bar + 1)));
    if (own.every(({ isOk }) => isOk)) return 'ok';
    return own.some(({ isOk }) => isOk) ? 'some' : 'failed';
  });
}
