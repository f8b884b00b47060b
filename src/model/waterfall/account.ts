/**
 * The account of a request: where its time went, and the one cause that made it slow or fail. The App view, the
 * waterfall and Why? all read `cause`, so they can't disagree, and need no thresholds of their own.
 *
 * A request that got an error is followed along its failed calls to the last one. Any other is judged by its time,
 * which time.ts divides.
 */
import { BADGE_US, WAITING_US } from '../../api/index.ts';
import { groupBy } from '../cluster/groups.ts';
import type { Account, CallRow, Part } from './facts.ts';
import type { CallRecords } from './records.ts';
import { endOf } from './spans.ts';
import { hasFailed, isOwed, isRejected, piecesOf, type Piece, type Step } from './time.ts';

/** An owner with less of a request's time than this isn't its cause. */
const MAIN_SHARE = 1 / 3;

/** Whether a call has failed, or has taken long enough to be drawn as waiting. */
export const isNoticed = (
  call: Pick<CallRow, 'kind' | 'outcome' | 'startedAt' | 'endedAt'>,
  now: number,
): boolean =>
  hasFailed(call) || (isOwed(call) && (call.endedAt ?? now) - call.startedAt >= WAITING_US);

export function accountOf(records: CallRecords, call: CallRow): Account {
  const parts = partsOf(piecesOf(records, { call }));
  const main = mainOf(parts);
  const noticed = isNoticed(call, records.now);
  const cause = isRejected(call)
    ? errorOf(records, call)
    : noticed || isFault(main)
      ? main
      : undefined;
  return { parts, isNoticed: noticed, cause };
}

const isFault = (part: Part | undefined) =>
  part?.kind === 'delay' || part?.kind === 'link' || part?.kind === 'stopped';

const sum = (all: readonly { readonly us: number }[]) => all.reduce((us, each) => us + each.us, 0);

const largestFirst = <T extends { readonly us: number }>(
  all: readonly T[],
  keyOf: (item: T) => unknown,
) => [...groupBy(all, keyOf).values()].sort((a, b) => sum(b) - sum(a));

function ownerOf({ party, link, kind, step: { call } }: Piece): string {
  if (link) return [link.from, link.to].sort().join(' ');
  return kind === 'network'
    ? `${call.from?.service} ${call.host}`
    : (party?.service ?? call.publisher ?? call.host);
}

/** The owner with the most time comes first, and its largest part before its others. */
function partsOf(pieces: readonly Piece[]): Part[] {
  return largestFirst(pieces, ownerOf).flatMap((own) =>
    largestFirst(own, ({ kind }) => kind).map(partOf),
  );
}

function partOf(pieces: readonly Piece[]): Part {
  const [usual] = largestFirst(pieces, ({ step }) => step.via?.isQueue);
  const longest = usual!.reduce((a, b) => (b.us > a.us ? b : a));
  const { kind, party, link, step } = longest;
  const isShared = pieces.some((each) => each.party?.name !== party?.name);
  const path: CallRow[] = [];
  for (let at: Step | undefined = step; at; at = at.above) path.push(at.call);
  return {
    kind,
    owner: ownerOf(longest),
    party,
    name: party
      ? isShared
        ? party.service
        : party.name
      : (step.call.publisher ?? step.call.target),
    link,
    us: sum(pieces),
    call: step.call,
    path: path.reverse(),
    via: step.via,
  };
}

function mainOf(parts: readonly Part[]): Part | undefined {
  const own = parts.filter(({ owner }) => owner === parts[0]!.owner);
  return sum(own) >= MAIN_SHARE * sum(parts) ? own[0] : undefined;
}

function errorOf(records: CallRecords, first: CallRow): Part | undefined {
  let step: Step = { call: first };
  const seen = new Set([first.id]);
  for (let next = failureBelow(records, step); next; next = failureBelow(records, step)) {
    if (seen.has(next.call.id)) break;
    seen.add((step = next).call.id);
  }
  const { call } = step;
  const us = endOf(call) - call.startedAt;
  const main = mainOf(partsOf(piecesOf(records, step)));
  // A server closes a connection whose request is held up for too long.
  const isLate = call.outcome === 'closed' && !records.served(call.id) && isFault(main);
  return main && (isLate || !isRejected(call))
    ? main
    : partOf([{ kind: 'failed', party: call.to, step, us }]);
}

/** A server's own calls can make it answer with an error, or close the connection. They can't make it refuse. */
function failureBelow(records: CallRecords, above: Step): Step | undefined {
  const { id, outcome } = above.call;
  const served = records.served(id);
  if (!served || (outcome !== 'http' && outcome !== 'closed')) return undefined;
  // The calls of a server that is killed end in the same instant as its requests.
  const isEarlier = (call: CallRow) => isOwed(call) && endOf(call) < endOf(served);
  const own = records.childrenOf(id).filter(isOwed);
  const failed = own.filter((call) => isEarlier(call) && hasFailed(call));
  // Other calls are given up once one has failed.
  const call = failed.findLast(isRejected) ?? failed.at(-1);
  if (call || own.length > 0) return call && { call, above, via: above.via };
  // A pool calls on behalf of requests, and a proxy doesn't call a server that has just failed.
  const party = records.party(served.node, served.container);
  const last = records.callsBy(party).findLast(isEarlier);
  const isFresh = last && hasFailed(last) && served.startedAt - endOf(last) < BADGE_US;
  return isFresh ? { call: last, above, via: { party, isQueue: false } } : undefined;
}
