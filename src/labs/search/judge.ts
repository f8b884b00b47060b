/** The verdict on a recorded trial. Each write has its own value, so a read names the write that it saw. */
import { misses, type StoreRequest, type TrialRecording, type Violation } from '../../api/index.ts';
import type { StorePromise } from './goal.ts';
import { isLinearizable } from './register.ts';

const CHECKERS = { durable: lostWrite, convergent: disagreement, fresh: outdatedRead };

export function violationOf(
  recording: TrialRecording,
  promise: StorePromise,
): Violation | undefined {
  const history = recording.requests.filter(({ phase }) => phase !== 'probe');
  const { unanswered, faults } = recording;
  const violation =
    inventedValue(history) ??
    refusal(history, recording) ??
    (unanswered && { kind: 'not-recovered', request: unanswered }) ??
    CHECKERS[promise.kind](history, recording.finalReads);
  const unsynced = faults.flatMap(({ node, lostFiles = [] }) => {
    // A store with a file for each key also loses those of other keys, which don't matter.
    const own = lostFiles.filter((path) => heldValue(recording, path, history));
    const files = own.length > 0 ? own : lostFiles;
    return files.length > 0 ? { node, files } : [];
  });
  return violation && unsynced.length > 0 ? { ...violation, unsynced } : violation;
}

type History = readonly StoreRequest[];

/** A file is often written under a longer name, and then renamed. */
const heldValue = ({ files = [] }: TrialRecording, lost: string, history: History) =>
  files.some(
    ({ path, text }) =>
      path.startsWith(lost) && history.some(({ value }) => value && text.includes(value)),
  );

function inventedValue(history: History): Violation | undefined {
  const wasWritten = ({ value, endedAt }: StoreRequest) =>
    history.some((each) => each.kind === 'write' && each.value === value && each.sentAt <= endedAt);
  const read = history.find((each) => each.value !== undefined && !wasWritten(each));
  return read && { kind: 'invented', read };
}

/** A store may reject a request that competes with another, but not a lone one before the first fault. */
function refusal(history: History, { faults }: TrialRecording): Violation | undefined {
  const calmUntil = Math.min(...faults.map(({ from }) => from));
  const overlap = (a: StoreRequest, b: StoreRequest) =>
    a !== b && a.sentAt <= b.endedAt && b.sentAt <= a.endedAt;
  const request = history.find(
    (each) =>
      !each.isAnswered &&
      !each.referrals &&
      each.endedAt < calmUntil &&
      !history.some((other) => overlap(each, other)),
  );
  return request && { kind: 'refused', request };
}

function lostWrite(history: History, reads: History): Violation | undefined {
  const write = history.findLast((each) => reads.every((read) => misses(read, each, history)));
  return write && { kind: 'lost', write, reads };
}

function disagreement(_: History, [first, ...others]: History): Violation | undefined {
  const second = others.find(({ value }) => value !== first?.value);
  return first && second && { kind: 'disagree', reads: [first, second] };
}

function outdatedRead(history: History): Violation | undefined {
  // An unacknowledged write that nobody saw may as well never have happened.
  const isSeen = ({ value }: StoreRequest) =>
    history.some((each) => each.kind === 'read' && each.value === value);
  const known = history.filter(
    (each) => each.isAnswered || (each.kind === 'write' && isSeen(each)),
  );
  if (isLinearizable(known)) return undefined;
  // The culprit is the first read to end that no order of the writes explains.
  const writes = known.filter(({ kind }) => kind === 'write');
  const reads = known.filter(({ kind }) => kind === 'read').sort((a, b) => a.endedAt - b.endedAt);
  const read = reads.find((_, i) => !isLinearizable([...writes, ...reads.slice(0, i + 1)]));
  if (!read) return undefined;
  const others = known.filter(({ isAnswered, value }) => isAnswered && value !== read.value);
  const newer =
    others.findLast((write) => misses(read, write, history)) ??
    others.findLast(({ kind, endedAt }) => kind === 'read' && endedAt < read.sentAt) ??
    others.findLast(({ endedAt }) => endedAt < read.endedAt);
  return newer && { kind: 'outdated', read, newer };
}
