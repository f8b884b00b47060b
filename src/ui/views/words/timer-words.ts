/** Timers, waiting requests and failures in words, for every drawing. */
import { form, inContext, plural, t } from '../../../i18n/index.ts';
import { SECOND_US, word, type Wording } from '../../../lib/base/index.ts';
import type {
  FailureBadge,
  RequestPlace,
  TimerFacts,
  WaitingRequests,
} from '../../../model/index.ts';

export interface TimerWords {
  /** Who acts: "Leader". */
  readonly label: string;
  /** Follows the label: "marks it Down in 12 s". */
  readonly action: string;
  /** Stands alone where there is little room: "Down in 12 s". */
  readonly short: string;
  /** For a screen reader and a tooltip. */
  readonly sentence: string;
}

interface Said extends Pick<TimerFacts, 'kind' | 'by'> {
  readonly name: string;
  readonly isTask: boolean;
  readonly seconds: number;
  readonly count: number;
  readonly of: number;
}

const TIMERS: Wording<Said, TimerWords> = {
  balancer: ({ name, count, of }) => ({
    label: t`Load balancer`,
    action: t`${count} of ${of} checks missed`,
    short: t`${count} of ${of} missed`,
    sentence: t`${name} has missed ${count} of ${of} checks. Then the load balancer stops sending requests to it.`,
  }),
  suspicion: ({ name, seconds, by }) => ({
    label: by ?? t`Routing mesh`,
    action: t`suspects it, and drops it in ${seconds} s`,
    short: by ? t`${by} drops it in ${seconds} s` : t`dropped in ${seconds} s`,
    sentence: by
      ? t`${by} suspects ${name}, and drops it from its routing mesh in at most ${seconds} s.`
      : t`The other nodes suspect ${name}, and drop it from the routing mesh in at most ${seconds} s.`,
  }),
  heartbeat: ({ name, seconds }) => ({
    label: t`Leader`,
    action: t`marks it Down in ${seconds} s`,
    short: t`Down in ${seconds} s`,
    sentence: t`Without a heartbeat, the leader marks ${name} Down in ${seconds} s.`,
  }),
  election: ({ name, seconds }) => ({
    label: t`Raft`,
    action: t`starts an election in ${seconds} s`,
    short: t`election in ${seconds} s`,
    sentence: t`${name} hears no leader, and starts an election in ${seconds} s.`,
  }),
  health: ({ name, isTask, count, of }) => ({
    label: t`Health check`,
    action: t`${count} of ${of} checks failed`,
    short: t`${count} of ${of} checks failed`,
    sentence: isTask
      ? t`${name} has failed ${count} of ${of} health checks. Then Swarm replaces it.`
      : t`${name} has failed ${count} of ${of} health checks. Then Docker marks it unhealthy.`,
  }),
  'stop-delay': ({ name, seconds }) => ({
    label: t`Swarm`,
    action: t`stops it in ${seconds} s`,
    short: t`stops in ${seconds} s`,
    sentence: t`${name} gets no new requests, and gets its stop signal in ${seconds} s.`,
  }),
  'stop-grace': ({ name, seconds }) => ({
    label: t`Grace period`,
    action: t`kills it in ${seconds} s`,
    short: t`killed in ${seconds} s`,
    sentence: t`${name} is stopping. Unless it exits first, Docker kills it in ${seconds} s.`,
  }),
  restart: ({ name, seconds }) => ({
    label: t`Restart policy`,
    action: t`restarts it in ${seconds} s`,
    short: t`restarts in ${seconds} s`,
    sentence: t`Docker restarts ${name} in ${seconds} s.`,
  }),
  'restart-delay': ({ name, seconds }) => ({
    label: t`Restart delay`,
    action: t`starts it in ${seconds} s or later`,
    short: t`starts in ${seconds} s`,
    sentence: t`${name} waits for its restart delay, and starts in ${seconds} s at the earliest.`,
  }),
  'update-delay': ({ name, seconds }) => ({
    label: t`Update delay`,
    action: t`continues in ${seconds} s`,
    short: t`continues in ${seconds} s`,
    sentence: t`The update of ${name} continues in ${seconds} s.`,
  }),
  'update-monitor': ({ name, seconds }) => ({
    label: t`Update monitor`,
    action: t`watches for failures for ${seconds} s`,
    short: t`done in ${seconds} s`,
    sentence: t`Unless a new task fails, the update of ${name} completes in ${seconds} s.`,
  }),
  'no-health-check': ({ name }) => ({
    label: t`No health check`,
    action: t`nothing will notice`,
    short: t`nothing will notice`,
    sentence: t`${name} hangs and has no health check, so nothing will notice.`,
  }),
  paused: ({ name }) => ({
    label: t`Swarm`,
    action: t`counts it as running`,
    short: t`nothing will notice`,
    sentence: t`${name} is paused, but Swarm counts it as running, so nothing will notice.`,
  }),
  'no-restart': ({ name }) => ({
    label: t`Health check`,
    action: t`nothing will restart it`,
    short: t`nothing will restart it`,
    sentence: t`${name} is unhealthy, but only Swarm replaces unhealthy containers, so nothing will restart it.`,
  }),
  'no-quorum': ({ name }) => ({
    label: t`No quorum`,
    action: t`nothing will mark it Down`,
    short: t`nothing will mark it Down`,
    sentence: t`The swarm has no quorum, so nothing will mark ${name} Down or replace its tasks.`,
  }),
  'no-balancer': ({ name }) => ({
    label: t`No load balancer`,
    action: t`clients keep sending to it`,
    short: t`clients keep sending to it`,
    sentence: t`The clients have no load balancer, so they keep sending requests to ${name}.`,
  }),
};

/** The whole seconds that a timer still runs; 0 for one without a countdown. Its words change only with these. */
export const secondsLeft = ({ countdown }: TimerFacts, now: number): number =>
  countdown
    ? Math.max(1, Math.ceil((countdown.endsAt - Math.max(now, countdown.startedAt)) / SECOND_US))
    : 0;

export function timerWords(timer: TimerFacts, now: number): TimerWords {
  const { kind, by, on, misses = { count: 0, of: 0 } } = timer;
  const seconds = secondsLeft(timer, now);
  const said = { kind, name: on.name, isTask: on.type === 'task', seconds, ...misses };
  return word(TIMERS, by ? { ...said, by } : said);
}

const FAILURES: Wording<{ readonly kind: FailureBadge['reason']; readonly count: number }> = {
  timeout: ({ count }) => plural(count, form`${count} timeout`, form`${count} timeouts`),
  refused: ({ count }) => plural(count, form`${count} refused`, form`${count} refused`),
  reset: ({ count }) => plural(count, form`${count} reset`, form`${count} reset`),
  '5xx': ({ count }) => plural(count, form`${count} server error`, form`${count} server errors`),
  invalid: ({ count }) => plural(count, form`${count} bad response`, form`${count} bad responses`),
  unresolved: ({ count }) =>
    plural(count, form`${count} failed lookup`, form`${count} failed lookups`),
  unreachable: ({ count }) => plural(count, form`${count} unreachable`, form`${count} unreachable`),
};

/** "4 timeouts" */
export const badgeText = ({ reason, count }: FailureBadge): string =>
  word(FAILURES, { kind: reason, count });

function placeText({ node, name, cutFrom }: RequestPlace): string {
  if (cutFrom) return t`the link from ${cutFrom} to ${node}`;
  return name ? inContext('a task on a node')`${name} on ${node}` : node;
}

/** "Requests at node2: 4 timeouts." */
export const badgeSentence = (badge: FailureBadge): string =>
  t`Requests at ${placeText(badge.place)}: ${badgeText(badge)}.`;

/** "6 requests wait at node2." */
export function waitingSentence({ count, place }: WaitingRequests): string {
  const where = placeText(place);
  return plural(
    count,
    form`${count} request waits at ${where}.`,
    form`${count} requests wait at ${where}.`,
  );
}
