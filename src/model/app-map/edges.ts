/** The edge between two boxes, and its marks, from the calls of all their containers and from `chaos traffic`. */
import { BADGE_US, HANDFUL, TRAVEL_US, WAITING_US, isFailedCall } from '../../api/index.ts';
import type { CallEdge, CallOutcome, RequestOutcome, RequestReport } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { groupBy } from '../cluster/groups.ts';
import type { CallFailureReason, InFlightFacts } from '../cluster/wait-facts.ts';
import type { FailureBadge, RequestLife } from '../cluster/wait-facts.ts';
import type { AppEdge } from './facts.ts';

type Life = Pick<RequestLife, 'id' | 'sentAt' | 'deadline' | 'endedAt' | 'failure'>;

/** The calls of one sender along an edge. */
export interface Calls {
  readonly lastAt: number;
  readonly rate: number;
  readonly answered: number;
  readonly answerUs: number;
  readonly lastAnswerUs: number | undefined;
  /** Set if the latest call failed. */
  readonly lastFailure: CallFailureReason | undefined;
  readonly waiting: number;
  readonly lives: readonly Life[];
  readonly failures: readonly Omit<FailureBadge, 'id' | 'place'>[];
}

const REASONS: Readonly<Record<RequestOutcome, CallFailureReason>> = {
  'unknown-name': 'unresolved',
  'no-dns': 'unresolved',
  'no-socket': 'unreachable',
  unreachable: 'unreachable',
  refused: 'refused',
  timeout: 'timeout',
  silent: 'timeout',
  closed: 'reset',
  'not-tls': 'invalid',
  http: '5xx',
};

export const failureOf = (outcome: CallOutcome | undefined): CallFailureReason | undefined =>
  isFailedCall(outcome) ? REASONS[outcome] : undefined;

/** A node's clock stands still between its events, so whatever depends on the time is decided here. */
export function callsOf(edge: CallEdge, now: number): Calls {
  const lives = edge.lives.map(({ id, startedAt: sentAt, endedAt, outcome }): Life => {
    const failure = failureOf(outcome);
    return { id, sentAt, ...(endedAt !== undefined && { endedAt }), ...(failure && { failure }) };
  });
  const isRecent = now - edge.lastAt < BADGE_US;
  return {
    lastAt: edge.lastAt,
    rate: isRecent ? edge.rate : 0,
    answered: edge.answered,
    answerUs: edge.answerUs,
    lastAnswerUs: edge.lastAnswerUs,
    lastFailure: failureOf(edge.lastOutcome),
    waiting: Math.max(edge.waiting, lives.filter((life) => isWaiting(life, now)).length),
    lives,
    failures: edge.failures.map(({ outcome, count, lastAt, id }) => ({
      reason: REASONS[outcome],
      count,
      lastAt,
      why: id,
    })),
  };
}

/** `marks` has the requests that went to this report's target. */
export function trafficOf(report: RequestReport, marks: InFlightFacts, now: number): Calls {
  const { rate, seconds, recent } = report;
  const lastAnswerUs = seconds.findLast(({ time }) => time)?.time!.medianUs;
  return {
    lastAt: rate > 0 ? now : (seconds.at(-1)?.second ?? 0) * SECOND_US,
    rate,
    answered: 0,
    answerUs: 0,
    lastAnswerUs,
    lastFailure: recent?.at(-1)?.failure,
    waiting: sum(marks.waiting, ({ count }) => count),
    lives: [...marks.waiting.flatMap(({ oldest }) => oldest), ...marks.lives],
    failures: marks.failures,
  };
}

const sum = <T>(items: readonly T[], valueOf: (item: T) => number) =>
  items.reduce((total, item) => total + valueOf(item), 0);
const latest = <T extends { readonly lastAt: number }>(items: readonly T[]) =>
  items.reduce<T | undefined>((a, b) => (a && a.lastAt >= b.lastAt ? a : b), undefined);
const isWaiting = ({ sentAt, endedAt }: Life, now: number) =>
  endedAt === undefined && now - sentAt >= WAITING_US;

/** An edge on which some calls fail stays failing for this long, so that it doesn't flicker. */
const FAILING_US = 2 * SECOND_US;
/** An edge has room for one traveling call in this span. */
const SAMPLE_US = 250_000;

function stateOf(all: readonly Calls[], lives: readonly Life[], now: number) {
  const answered = sum(all, (calls) => calls.answered);
  const answerUs = answered
    ? Math.round(sum(all, (calls) => calls.answerUs) / answered)
    : latest(all.filter(({ lastAnswerUs }) => lastAnswerUs !== undefined))?.lastAnswerUs;
  const waiting = sum(all, (calls) => calls.waiting);
  const failure = latest(all.flatMap(({ failures }) => failures));
  const { lastFailure, lastAt } = latest(all)!;
  const reason = failure && now - failure.lastAt < FAILING_US ? failure.reason : lastFailure;
  const isActive = waiting > 0 || now - lastAt < FAILING_US;
  const isIdle = waiting === 0 && now - lastAt >= BADGE_US;
  // An error is an answer too.
  const isAnswering = lives.some(
    (life) => life.endedAt !== undefined && life.failure !== 'timeout',
  );
  // A server that is known to be slow gets more time.
  const patienceUs = Math.max(SECOND_US, 1.5 * (answerUs ?? 0));
  const isOverdue = lives.some((life) => isWaiting(life, now - patienceUs + WAITING_US));
  const isSilent = !isAnswering && !isIdle && (isOverdue || reason === 'timeout');
  const wasLate = lives.some(({ sentAt, endedAt = sentAt }) => endedAt - sentAt >= WAITING_US);
  // The time to answer leaves out the calls that are meant to wait.
  const isSlow = waiting > 0 || (wasLate && (answerUs ?? 0) >= WAITING_US);
  const state = isSilent ? 'silent' : reason ? 'failing' : isSlow ? 'slow' : 'fine';
  return {
    rate: sum(all, ({ rate }) => rate),
    answerUs,
    waiting,
    state,
    reason,
    isActive,
    isIdle,
  } as const;
}

/** `name` is that of the box that gets the calls. */
export function edgeOf(
  ends: Pick<AppEdge, 'id' | 'from' | 'to'>,
  name: string,
  all: readonly Calls[],
  now: number,
): { edge: AppEdge; marks: InFlightFacts } {
  const place = { key: ends.id, node: name };
  const listed = all.flatMap((calls) => calls.lives);
  const lives = [...new Map(listed.map((life) => [life.id, life])).values()]
    .filter(({ endedAt = now }) => now - endedAt < TRAVEL_US)
    .sort((a, b) => a.sentAt - b.sentAt)
    // With a sender, a life is drawn whatever happens on other edges.
    .map((life) => ({ ...life, entry: name, from: { node: name, isPublished: false }, place }));
  const edge = { ...ends, ...stateOf(all, lives, now) };
  const waiting = lives.filter((life) => isWaiting(life, now));
  const traveling = lives.filter(({ sentAt, endedAt = sentAt }) => now - endedAt < TRAVEL_US);
  const spans = groupBy(traveling, ({ sentAt }) => Math.floor(sentAt / SAMPLE_US));
  const failures = all
    .flatMap((calls) => calls.failures)
    .filter(({ lastAt }) => now - lastAt < BADGE_US);
  return {
    edge,
    marks: {
      lives: [...spans.values()].map(([first]) => first!),
      waiting: edge.waiting
        ? [{ place, count: edge.waiting, oldest: waiting.slice(0, HANDFUL) }]
        : [],
      failures: [...groupBy(failures, ({ reason }) => reason)].map(([reason, same]) => ({
        ...latest(same)!,
        id: `${ends.id} ${reason}`,
        place,
        count: sum(same, ({ count }) => count),
      })),
    },
  };
}
