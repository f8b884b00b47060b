/** The requests that are under way, and the latest failures, at the places that the pictures draw. */
import { BADGE_US, HANDFUL, TRAVEL_US, addToStreak, waitingAmong } from '../../api/index.ts';
import type {
  FailureStreak,
  RequestPath,
  RequestSpot,
  SentRequest,
  SpotFailure,
} from '../../api/index.ts';
import type { ClusterReport } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ClusterModel } from './facts.ts';
import { nodeNamed } from './find.ts';
import { groupBy } from './groups.ts';
import { containerName } from './names.ts';
import { ownRequestsOf, type OwnRequest } from './own-requests.ts';
import { keepEqual, share } from './share.ts';
import type { FailureBadge, InFlightFacts, RequestLife, RequestPlace } from './wait-facts.ts';

export const NOTHING_IN_FLIGHT: InFlightFacts = { lives: [], waiting: [], failures: [] };

type Cluster = Pick<ClusterModel, 'nodes' | 'network'>;
type Streak = FailureStreak<SpotFailure & { readonly subject?: string }>;

/** The host doesn't count the failures of commands, nor does an earlier simulator build those of its traffic. */
interface Memory {
  readonly now: number;
  readonly own: readonly OwnRequest[];
  readonly counted: ReadonlySet<string>;
  readonly streaks: ReadonlyMap<string, Streak>;
}

const memories = new WeakMap<InFlightFacts, Memory>();

export function inFlightOf(
  report: ClusterReport,
  cluster: Cluster,
  before: InFlightFacts | undefined,
): InFlightFacts {
  if (report.detailed) return NOTHING_IN_FLIGHT;
  const { now = 0, requests, inFlight } = report;
  const last = before && memories.get(before);
  // After a rewind, what was counted hasn't happened yet.
  const memory = last && last.now <= now ? last : undefined;
  const own = ownRequestsOf(report, cluster, now - BADGE_US, memory?.own);
  const traffic = inFlight?.traveling ?? (requests?.recent ?? []).map(requestAlong);
  const failed = [
    ...own.filter(({ isByCommand }) => isByCommand),
    ...(requests?.streaks ? [] : traffic),
  ].filter(({ failure }) => failure);
  const streaks = withFailures(memory, failed);
  const isAlive = (name: string) => nodeNamed(cluster, name)?.power === 'on';
  const lives = [...traffic, ...own]
    .filter(({ sentAt, endedAt = sentAt }) => now - endedAt < TRAVEL_US)
    // An answer's travel is stretched, and would leave a node that has died since.
    .filter(
      ({ endedAt, failure, entry, spot }) =>
        endedAt === undefined || failure || (isAlive(entry) && isAlive(spot.node)),
    )
    .sort((a, b) => a.sentAt - b.sentAt);
  const open = own.filter(({ endedAt }) => endedAt === undefined);
  const facts = share(before, {
    lives: keepEqual(
      before?.lives,
      lives.map((each) => lifeOf(each, cluster)),
    ),
    waiting: keepEqual(before?.waiting, waitingOf(report, open, cluster)),
    failures: keepEqual(
      before?.failures,
      badgesOf([...(requests?.streaks ?? []), ...streaks.values()], now, cluster),
    ),
  });
  memories.set(facts, { now, own, streaks, counted: new Set(failed.map(({ id }) => id)) });
  return facts;
}

/** A request of which only the end is known. */
function requestAlong({ at, entry, node, container, failure }: RequestPath): SentRequest {
  const spot = {
    node,
    container: container === undefined ? container : { id: '', name: container },
  };
  return { id: `${entry} ${at}`, sentAt: at, endedAt: at, entry, spot, failure };
}

function withFailures(memory: Memory | undefined, failed: readonly (SentRequest | OwnRequest)[]) {
  const streaks = new Map(memory?.streaks);
  for (const request of failed.toSorted((a, b) => a.endedAt! - b.endedAt!)) {
    const { id, endedAt: at = 0, failure, spot } = request;
    const subject = 'from' in request ? id : `traffic-${Math.floor(at / SECOND_US)}`;
    if (!memory?.counted.has(id)) addToStreak(streaks, { at, reason: failure!, spot, subject });
  }
  return streaks;
}

/** A spot whose container is no longer drawn is its successor's if the request is over, and else its node's. */
function placeOf({ node, container, cutFrom }: RequestSpot, isOver: boolean, cluster: Cluster) {
  if (cutFrom) return { key: `${cutFrom}>${node}`, node, cutFrom };
  const { tasks = [], otherContainers = [], power } = nodeNamed(cluster, node) ?? {};
  if (!container || power === 'off') return { key: node, node };
  const name = containerName(container.name);
  const found =
    tasks.find((task) => task.container?.id === container.id) ??
    otherContainers.find(({ id }) => id === container.id) ??
    (isOver ? [...tasks, ...otherContainers].findLast((each) => each.name === name) : undefined);
  return found ? { key: found.id, node, id: found.id, name: found.name } : { key: node, node };
}

function lifeOf(request: SentRequest | OwnRequest, cluster: Cluster): RequestLife {
  const { id, sentAt, deadline, entry, spot, endedAt, failure } = request;
  const place: RequestPlace = placeOf(spot, endedAt !== undefined, cluster);
  return {
    id,
    sentAt,
    entry,
    place,
    ...(deadline !== undefined && { deadline }),
    ...('from' in request && { from: request.from }),
    ...(endedAt !== undefined && { endedAt }),
    ...(failure && { failure }),
  };
}

const inOrder = <T>(groups: Map<string, T>) =>
  [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, group]) => group);

function waitingOf(
  { inFlight, now = 0 }: ClusterReport,
  own: readonly OwnRequest[],
  cluster: Cluster,
): InFlightFacts['waiting'] {
  const groups = [...(inFlight?.waiting ?? []), ...waitingAmong(own, now)].map(
    ({ count, oldest }) => ({ count, oldest: oldest.map((each) => lifeOf(each, cluster)) }),
  );
  return inOrder(groupBy(groups, ({ oldest }) => oldest[0]!.place.key)).map((same) => {
    const lives = same.flatMap(({ oldest }) => oldest).sort((a, b) => a.sentAt - b.sentAt);
    const count = same.reduce((sum, group) => sum + group.count, 0);
    return { place: lives[0]!.place, count, oldest: lives.slice(0, HANDFUL) };
  });
}

function badgesOf(streaks: readonly Streak[], now: number, cluster: Cluster): FailureBadge[] {
  const badges = streaks
    .filter(({ last }) => now - last.at < BADGE_US)
    .sort((a, b) => a.last.at - b.last.at)
    .map(({ id, count, last: { at, reason, spot, subject } }): FailureBadge => {
      const place = placeOf(spot!, true, cluster);
      const why = subject ?? `traffic-${id}`;
      return { id: `${place.key} ${reason}`, place, reason, count, lastAt: at, why };
    });
  return inOrder(groupBy(badges, ({ id }) => id)).map((same) => ({
    ...same.at(-1)!,
    count: same.reduce((sum, { count }) => sum + count, 0),
  }));
}
