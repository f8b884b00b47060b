/** The requests and messages of a failing trial that explain its violation. */
import type { ReplicaMessage, StoreRequest, TrialRecording, Violation } from '../../api/index.ts';

export interface Relevant {
  readonly requests: ReadonlySet<StoreRequest>;
  readonly messages: ReadonlySet<ReplicaMessage>;
}

/** The requests whose answers contradict the promise. One final read stands for all that lack a lost write. */
export function witnessesOf(violation: Violation): StoreRequest[] {
  switch (violation.kind) {
    case 'lost': {
      const { write, reads } = violation;
      const read = reads.find(({ node }) => node === write.node) ?? reads[0];
      return read ? [write, read] : [write];
    }
    case 'disagree':
      return [...violation.reads];
    case 'outdated':
      return [violation.newer, violation.read];
    case 'invented':
      return [violation.read];
    default:
      return [violation.request];
  }
}

/**
 * The planned requests matter, since shrinking kept them. A message matters if it's the first of its kind to
 * bring a value to a node, the first attempt at that to be lost, or part of a replica's work on a request
 * that matters. Of a replica that was asked to help with that work, only the lost attempts matter.
 */
export function relevantIn(recording: TrialRecording, violation: Violation): Relevant {
  const witnesses = witnessesOf(violation);
  const requests = recording.requests.filter(
    (request) => request.phase === 'planned' || witnesses.includes(request),
  );
  const values = requests.flatMap(({ kind, value = '' }) => (kind === 'write' ? value : []));
  const lastAt = Math.max(...witnesses.map(({ endedAt }) => endedAt));
  const seen = new Set<string>();
  const isFirst = (...facts: unknown[]) => seen.size < seen.add(facts.join(' ')).size;
  const knows = (node: string, value: string, at: number) =>
    requests.some((each) => each.node === node && each.value === value && each.endedAt <= at);
  /** The connections whose next answer matters. */
  const asked = new Set<string>();
  /** The request that each replica was last asked to help with. */
  const helping = new Map<string, StoreRequest>();
  const messages = recording.messages.filter((message) => {
    const { kind, from, to, connection, sentAt, arrivedAt, method, path = '', body } = message;
    if (sentAt > lastAt) return false;
    const isLost = arrivedAt === undefined;
    const words = `${path} ${body}`.split(/\W+/);
    const news = values.filter(
      (value) =>
        words.includes(value) && !knows(to, value, sentAt) && isFirst(to, value, kind, isLost),
    );
    if (kind === 'answer') return asked.delete(connection) || news.length > 0;
    const served = requests.findLastIndex(
      (each) =>
        each.node === from && each.sentAt <= sentAt && sentAt <= each.endedAt + AFTERMATH_US,
    );
    const isWork = served >= 0 && isFirst(served, to, method, path);
    if (isWork) asked.add(connection);
    const request = requests[served];
    if (isWork && !isLost && request) helping.set(to, request);
    const helped = served < 0 ? helping.get(from) : undefined;
    const isLostHelp =
      isLost && !!helped && sentAt <= helped.endedAt && isFirst(helped.sentAt, from, to);
    return isWork || isLostHelp || news.length > 0;
  });
  return { requests: new Set(requests), messages: new Set(messages) };
}

/** A replica that answers first and replicates afterward does so within this time. */
const AFTERMATH_US = 20_000;
