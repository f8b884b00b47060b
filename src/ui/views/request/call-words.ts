/** The text of a waterfall: each call's result, and where the request's time went. */
import { isFailedCall, type RequestOutcome } from '../../../api/index.ts';
import { english, t, translated } from '../../../i18n/index.ts';
import type { Faults } from '../../../model/index.ts';
import type { CallRow, Part, Waterfall } from '../../../model/waterfall/index.ts';
import type { ChosenRequest } from './chosen.ts';
import { formatTime } from './flows.ts';
import { capitalize, verdictOf, type Status } from './words.ts';

/** In English, because the picture's labels are translated when they are drawn. */
const FAILURES: Readonly<Record<RequestOutcome, string>> = {
  'unknown-name': english`name not found`,
  'no-dns': english`no DNS server`,
  'no-socket': english`no such socket`,
  refused: english`connection refused`,
  unreachable: english`unreachable`,
  timeout: english`timed out`,
  silent: english`timed out`,
  closed: english`connection reset`,
  'not-tls': english`not TLS`,
  http: english`server error`,
};

export const failureOf = ({ outcome }: CallRow): string | undefined =>
  outcome !== 'lost' && isFailedCall(outcome) ? FAILURES[outcome] : undefined;

export function statusOfCall(row: CallRow): Status {
  if (failureOf(row)) return 'failed';
  const isOwed = row.kind === 'request' || row.kind === 'setup';
  return row.outcome === 'lost' || (row.outcome === undefined && isOwed) ? 'pending' : 'ok';
}

export const callerOf = ({ from }: CallRow): string => from?.name ?? t`Client`;
export const calleeOf = ({ to, target }: CallRow): string => to?.name ?? target;
export const timeOf = ({ startedAt, endedAt }: CallRow, now: number): string =>
  formatTime((endedAt ?? now) - startedAt);

export function placeOf({ from, to, client }: CallRow): string {
  if (client) return t`through ${client.entry}`;
  const node = (from ?? to)?.node ?? '';
  return !to || to.node === node ? t`on ${node}` : t`${node} to ${to.node}`;
}

/** The result in a few words. */
export function resultOfCall(row: CallRow, now: number): string {
  const { outcome, status = 0, kind } = row;
  const time = timeOf(row, now);
  if (outcome === undefined)
    return kind === 'unknown' ? t`open for ${time}` : t`waiting for ${time}`;
  if (outcome === 'lost') return t`end unknown`;
  if (outcome === 'ended') return t`closed after ${time}`;
  // The caller closed the connection, whether at its timeout or because its own client had left.
  if (outcome === 'silent') return t`gave up after ${time}`;
  if (status >= 300) return t`status ${status}, ${time}`;
  const failure = failureOf(row);
  return failure ? translated(failure) : time;
}

export const labelOf = ({ label, kind }: CallRow): string | undefined =>
  label ?? (kind === 'setup' ? t`connect` : undefined);

export function headlineOf(row: CallRow, now: number): string {
  const { outcome, status = 0, to } = row;
  const time = timeOf(row, now);
  const server = calleeOf(row);
  if (status >= 300) return t`Status ${status} from ${server} after ${time}`;
  if (outcome !== 'answered') return capitalize(resultOfCall(row, now));
  return to ? t`Answered by ${server} on ${to.node} in ${time}` : t`Answered in ${time}`;
}

/** The cause in the request's account. Without `hasReasons`, it says whom the request waited for, but not why. */
export function sentenceOf(
  { rows, during, account: { cause, isNoticed } }: Waterfall,
  path: ChosenRequest | undefined,
  faults: Faults,
  hasReasons: boolean,
): string {
  const [root] = rows;
  const isLone = rows.length + during.length === 1;
  const isOwn = !cause || cause.call.id === root.id;
  // The hops of a lone call say more about how it failed.
  const isUnexplained = !cause || cause.kind === 'failed' || cause.kind === 'unknown';
  if (isLone && isOwn && (isUnexplained || (cause.link && path?.failure)))
    return sentenceOfOne(root, path, faults);
  if (!cause)
    return isNoticed
      ? t`No single service took much of that time.`
      : rows.some(failureOf)
        ? t`It wasn't slow, although a call failed.`
        : t`No call was slow or failed.`;
  const sentence = cause.kind === 'failed' ? errorSentence(cause) : waitSentence(cause, hasReasons);
  return [sentence, viaSentence(cause)].filter(Boolean).join(' ');
}

function errorSentence({ call, name }: Part): string {
  if (call.outcome === 'http') return t`The error started in ${name}.`;
  const caller = callerOf(call);
  const reason = translated(failureOf(call)!);
  const target = call.from ? call.target : name;
  return t`The call from ${caller} to ${target} failed: ${reason}.`;
}

function waitSentence({ kind, name, link, us, call }: Part, hasReasons: boolean): string {
  const time = formatTime(us);
  if (link)
    return t`For ${time}, it waited for packets on the link between ${link.from} and ${link.to}.`;
  const caller = callerOf(call);
  if (kind === 'network')
    return t`For ${time}, it waited for packets between ${caller} and ${name}.`;
  if (kind === 'unknown' || !hasReasons) return t`For ${time}, it waited for ${name}.`;
  if (kind === 'delay') return t`For ${time}, it waited for delayed packets from ${name}.`;
  if (kind === 'queue') return t`For ${time}, it waited in the queue of ${name}.`;
  if (kind === 'stopped') return t`For ${time}, it waited for ${name}, which was hung or paused.`;
  return t`For ${time}, it waited for ${name} itself, and not for a further call.`;
}

function viaSentence({ via }: Part): string {
  if (!via) return '';
  const server = via.party.name;
  return via.isQueue
    ? t`The requests ahead of it at ${server} had to wait first.`
    : t`${server} may have made that call for another request.`;
}

function sentenceOfOne(row: CallRow, path: ChosenRequest | undefined, faults: Faults): string {
  const { client, to, outcome, target, publisher } = row;
  if (client?.failure) {
    const why = translated(client.failure.why);
    return !to && publisher ? t`The request didn't reach ${publisher}. ${why}` : why;
  }
  if (path?.failure) return verdictOf(path, faults).reason;
  if (to && statusOfCall(row) === 'pending')
    return t`${to.name} on ${to.node} has the request, and hasn't answered.`;
  if (to && outcome === 'silent')
    return t`${to.name} on ${to.node} got the request, but didn't answer in time.`;
  if (!row.from) return t`A client outside the cluster sent a request to ${target}.`;
  return t`${row.from.name} sent a request to ${target}.`;
}
