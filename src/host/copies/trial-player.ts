/**
 * The player of a store's trials. It records what happens on a copy, and `labs/search` judges it.
 * Untranslated: its strings are chaos commands and keys.
 */
import { misses } from '../../api/index.ts';
import type { StoreProblem, StoreRequest, TrialOrder } from '../../api/index.ts';
import type { TrialRecording, TrialResult } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { serializeRun } from '../../sim/loop/index.ts';
import { CURRENT_BUILD } from '../older/builds.ts';
import type { Copy, Kept } from './copy.ts';
import { EventPlayer } from './trial-events.ts';
import { evidenceSince, filesSince, hasFailedByItself, refusalIn } from './trial-evidence.ts';
import {
  hasCachedWrites,
  runningReplicas,
  swarmStopsIn,
  type NodeEvidence,
  type Replica,
} from './trial-evidence.ts';
import { TrialFaults } from './trial-faults.ts';
import { NoVerdict, TrialSession } from './trial-session.ts';

/** A trial ends this soon after healing if the replicas already agree on an up-to-date value. */
const EARLY_US = SECOND_US;
/** Keeps the trial's first event apart from the requests before it. */
const PAUSE_US = SECOND_US;
const MAX_ROUNDS = 6;

interface Stage {
  readonly kept: Kept;
  /** A key that nobody has written. Probes use the same name with a suffix. */
  readonly key: string;
  readonly replicas: readonly Replica[];
  /** When the test of the API began. Swarm may have stopped a replica since it passed. */
  readonly since: number;
  /** How quickly a replica referred a client to another in that test, if any did. */
  readonly referralUs: number | undefined;
}

const stages = new WeakMap<Copy, Stage>();

/** The first call for a copy tests the store's API. Every trial starts from the state after that test. */
export async function playTrial(copy: Copy, order: TrialOrder): Promise<TrialResult> {
  let stage = stages.get(copy);
  try {
    if (stage) copy.restore(stage.kept);
    else {
      const key = `fruit${Math.floor(copy.loop.now / SECOND_US)}`;
      const since = copy.loop.edge();
      const replicas = await runningReplicas(copy, order);
      const { problem, referralUs } = await testApi(copy, order, replicas, key);
      if (problem) return { kind: 'not-ready', problem };
      stage = { kept: copy.keepUntilClosed(), key, replicas, since, referralUs };
      stages.set(copy, stage);
    }
    return { kind: 'played', recording: await record(copy, order, stage) };
  } catch (error) {
    if (!(error instanceof NoVerdict)) throw error;
    const { doubt } = error;
    return stage ? { kind: 'no-verdict', doubt } : { kind: 'not-ready', problem: doubt };
  } finally {
    copy.onWindow = undefined;
  }
}

/** Repairs the cluster. Then each replica must report an absent key, take a write, and return it. */
async function testApi(copy: Copy, order: TrialOrder, replicas: readonly Replica[], name: string) {
  // These fail, harmlessly, if there is nothing to stop or repair.
  for (const line of ['demo stop', 'traffic stop', 'mend']) await copy.chaos(line);
  const session = new TrialSession(copy, order, Infinity);
  const problem = await firstBadAnswer(session, order, name);
  if (!problem) await session.runTo(session.now + PAUSE_US);
  // A replica may lack a thread or a server that was refused when it started.
  const refusal = refusalIn(await evidenceSince(copy, session.startedAt, replicas));
  return { problem: refusal ?? problem, referralUs: session.client.quickestReferralUs };
}

async function firstBadAnswer(session: TrialSession, { replicas, api }: TrialOrder, name: string) {
  const since = session.now;
  const bad = (request: StoreRequest, expected?: string): StoreProblem => ({
    kind: 'bad-answer',
    request,
    ...(expected !== undefined && { expected }),
    ...(api && { api }),
  });
  for (const node of replicas) {
    const ask = { node, key: `${name}-${node}`, phase: 'probe' } as const;
    const absent = await session.insist(ask, since, (each) => each.isAnswered || isFinal(each));
    if (!absent.isAnswered || absent.value !== undefined) return bad(absent);
    const value = 'test';
    const write = await session.insist({ ...ask, value }, since, (w) => w.isAnswered || isFinal(w));
    if (!write.isAnswered) return bad(write);
    const read = await session.insist(ask, since, (r) => r.value !== undefined || isFinal(r));
    if (read.value !== value) return bad(read, value);
  }
  return undefined;
}

/** Whether an answer shows a wrong API, which waiting won't fix. */
const isFinal = ({ kind, status = 0, failure, referrals, isAnswered }: StoreRequest) =>
  failure === 'invalid' ||
  (!referrals &&
    !isAnswered &&
    ([400, 405, 415, 501].includes(status) || (kind === 'write' && status === 404)));

async function record(copy: Copy, order: TrialOrder, stage: Stage): Promise<TrialRecording> {
  const session = new TrialSession(copy, order, stage.referralUs);
  const faults = new TrialFaults(order);
  await new EventPlayer(copy, session, faults, order, stage.key).play();
  await session.drain();
  let ending: Ending;
  let evidence: NodeEvidence[];
  let isUnsettled: boolean;
  // Swarm may stop a replica well after the fault that it reacts to. Healing then starts over.
  do {
    ending = await heal(session, faults, order, stage.key);
    evidence = await evidenceSince(copy, stage.since);
    const refusal = refusalIn(evidence);
    if (refusal) throw new NoVerdict(refusal);
    isUnsettled = faults.addStops(swarmStopsIn(evidence, stage.replicas));
    const node = faults.excess(session.requests());
    if (node) throw new NoVerdict({ kind: 'majority-down', node });
  } while (isUnsettled);
  const silent = ending.unanswered?.node;
  if (silent && !hasFailedByItself(evidence, silent)) {
    const running = await runningReplicas(copy, order);
    if (!running.some(({ node }) => node === silent))
      throw new NoVerdict({ kind: 'not-restarted', node: silent });
  }
  const requests = session.requests();
  return {
    ...ending,
    replicas: order.replicas,
    startedAt: session.startedAt,
    endedAt: session.now,
    requests,
    messages: session.wiretap.messages(),
    faults: faults.recorded(session.now, requests),
    canLoseWrites: await hasCachedWrites(copy, stage.since, order.replicas),
    files: order.saves ? await filesSince(copy, session.startedAt, order.replicas) : [],
    run: order.saves ? serializeRun({ ...copy.loop.save(), machines: CURRENT_BUILD }) : undefined,
  };
}

type Ending = Pick<TrialRecording, 'healedAt' | 'finalReads' | 'unanswered'>;

/** Waits for the replicas that restart, reads every replica, and tests that the store takes a write. */
async function heal(
  session: TrialSession,
  faults: TrialFaults,
  order: TrialOrder,
  key: string,
): Promise<Ending> {
  const probe = { key: `${key}-probe`, phase: 'probe' } as const;
  const repairedAt = session.now;
  let unanswered: StoreRequest | undefined;
  for (const node of faults.restarting(session.requests())) {
    const request = await session.insist({ ...probe, node }, repairedAt);
    if (!request.isAnswered) unanswered ??= request;
  }
  const healedAt = session.now;
  const reads = unanswered ? [] : await readAll(session, order, key);
  unanswered ??= reads.find(({ isAnswered }) => !isAnswered);
  if (!unanswered) {
    const node = faults.latestNode() ?? order.replicas[0]!;
    const write = await session.insist({ ...probe, node, value: 'test' }, session.now);
    if (!write.isAnswered) unanswered = write;
  }
  return { healedAt, finalReads: reads.filter(({ isAnswered }) => isAnswered), unanswered };
}

/**
 * Reads every replica. A write without an answer may take effect between two reads, so replicas that disagree are
 * read again, until a round repeats the one before it.
 */
async function readAll(session: TrialSession, { replicas, settleUs }: TrialOrder, key: string) {
  const healedAt = session.now;
  const round = async () => {
    const since = session.now;
    const reads: StoreRequest[] = [];
    for (const node of replicas)
      reads.push(await session.insist({ node, key, phase: 'final' }, since));
    return reads;
  };
  const agree = (reads: StoreRequest[]) => reads.every(({ value }) => value === reads[0]?.value);
  const isStuck = (reads: StoreRequest[]) => reads.some(({ isAnswered }) => !isAnswered);
  await session.runTo(healedAt + Math.min(EARLY_US, settleUs));
  let reads = await round();
  const requests = session.requests();
  const isOutdated = reads.some((read) => requests.some((write) => misses(read, write, requests)));
  if (isStuck(reads) || (agree(reads) && !isOutdated)) return reads;
  await session.runTo(healedAt + settleUs);
  reads = await round();
  for (let count = 1; !isStuck(reads) && !agree(reads) && count < MAX_ROUNDS; count++) {
    const before = reads;
    reads = await round();
    if (reads.every(({ value }, i) => value === before[i]?.value)) break;
  }
  return reads;
}
