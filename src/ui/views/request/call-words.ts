/** The text of a waterfall: each call's result, and where the request's time went. */
import { isFailedCall, type RequestOutcome } from '../../../api/index.ts';
import { english, t, translated } from '../../../i18n/index.ts';
import type { Faults } from '../../../model/index.ts';
import type { CallRow, Waterfall } from '../../../model/waterfall/index.ts';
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

/** One sentence: the call that made the request fail, or else the one that took its time. */
export function sentenceOf(
  waterfall: Waterfall,
  path: ChosenRequest | undefined,
  faults: Faults,
): string {
  const { rows, during } = waterfall;
  const [root] = rows;
  if (rows.length + during.length === 1) return sentenceOfOne(root, path, faults);
  const last = rows.slice(1).findLast((row) => failureOf(row) && row.outcome !== 'http');
  if (
    !failureOf(root) ||
    !last ||
    last.outcome === 'silent' ||
    last.outcome === 'timeout' ||
    root.outcome === 'silent'
  )
    return waitSentence(waterfall);
  const caller = callerOf(last);
  const reason = translated(failureOf(last)!);
  return t`The call from ${caller} to ${last.target} failed: ${reason}.`;
}

function waitSentence({ rows, wait: { row, share, meanwhile } }: Waterfall): string {
  const caller = callerOf(row);
  const callee = calleeOf(row);
  if (meanwhile) {
    const other = calleeOf(meanwhile);
    return t`The longest wait was for ${callee}, which was waiting for ${other}, perhaps for another request.`;
  }
  if (row.id === rows[0].id)
    return share > 0.5
      ? t`Most of that time was spent in ${callee} and on the way there, not in its calls.`
      : t`No single call took most of that time.`;
  if (share >= 0.9) return t`Nearly all of that time, ${caller} waited for ${callee}.`;
  return share > 0.5
    ? t`For most of that time, ${caller} waited for ${callee}.`
    : t`No single call took most of that time. ${caller} waited longest, for ${callee}.`;
}

function sentenceOfOne(row: CallRow, path: ChosenRequest | undefined, faults: Faults): string {
  const { client, to, outcome, target } = row;
  if (client?.failure) return translated(client.failure.why);
  if (path?.failure) return verdictOf(path, faults).reason;
  if (to && statusOfCall(row) === 'pending')
    return t`${to.name} on ${to.node} has the request, and hasn't answered.`;
  if (to && outcome === 'silent')
    return t`${to.name} on ${to.node} got the request, but didn't answer in time.`;
  if (!row.from) return t`A client outside the cluster sent a request to ${target}.`;
  return t`${row.from.name} sent a request to ${target}.`;
}
