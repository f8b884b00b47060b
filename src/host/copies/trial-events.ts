/** The playing of a trial's lines: requests at their times, faults when they are due and allowed, and waits. */
import { TRIAL_LIMITS, type FaultEvent, type TrialOrder } from '../../api/index.ts';
import { MILLISECOND_US } from '../../lib/base/index.ts';
import type { Copy } from './copy.ts';
import type { Ask } from './store-client.ts';
import { runningReplicas, unsyncedFiles } from './trial-evidence.ts';
import type { TrialFaults } from './trial-faults.ts';
import type { TrialSession } from './trial-session.ts';

/** The pause between two requests to a replica that the trial waits for. */
const POLL_US = 250 * MILLISECOND_US;

/** A fault whose time has come. It starts at its cue, or else at a deadline. */
interface Armed {
  readonly fault: FaultEvent;
  readonly isCued: () => boolean;
  readonly deadline: number;
}

export class EventPlayer {
  private readonly copy: Copy;
  private readonly session: TrialSession;
  private readonly faults: TrialFaults;
  private readonly order: TrialOrder;
  private readonly key: string;
  private readonly armed = new Set<Armed>();
  /** The faults that wait for a node's replica to restart, with that node. */
  private readonly awaitingRestart = new Map<FaultEvent, string>();

  constructor(
    copy: Copy,
    session: TrialSession,
    faults: TrialFaults,
    order: TrialOrder,
    key: string,
  ) {
    this.copy = copy;
    this.session = session;
    this.faults = faults;
    this.order = order;
    this.key = key;
  }

  async play(): Promise<void> {
    const { session, key } = this;
    let start = session.now;
    for (const event of this.order.events.toSorted((a, b) => a.atUs - b.atUs)) {
      if (event.kind === 'limit') continue;
      await this.runTo(start + event.atUs);
      if (event.kind === 'read' || event.kind === 'write')
        await session.send({ ...event, key, phase: 'planned' });
      else if (event.kind === 'wait') {
        await this.waitFor(event.node);
        start = session.now - event.atUs;
      } else this.armed.add(this.arm(event));
    }
    await this.runTo(Infinity);
  }

  private arm(fault: FaultEvent): Armed {
    const { session, awaitingRestart } = this;
    const { after, afterMessages = 0 } = fault;
    if (after?.kind === 'restart') {
      awaitingRestart.set(fault, after.node);
      const isCued = () => !awaitingRestart.has(fault);
      return { fault, isCued, deadline: session.now + TRIAL_LIMITS.waitUs };
    }
    const sent = () =>
      after ? session.wiretap.answerCount(after.node, after.peer) : session.messageCount();
    const count = sent() + (after?.count ?? afterMessages);
    const deadline = session.now + (after ? TRIAL_LIMITS.answerUs : TRIAL_LIMITS.aimUs);
    return { fault, isCued: () => sent() >= count, deadline };
  }

  private isAboutToCrash(node: string): boolean {
    return [...this.armed].some(({ fault }) => fault.kind === 'crash' && fault.node === node);
  }

  private async noteRestarts(): Promise<void> {
    for (const [fault, node] of this.awaitingRestart) {
      if (this.isAboutToCrash(node) || this.faults.isHalted(node)) continue;
      const running = await runningReplicas(this.copy, { ...this.order, replicas: [node] });
      if (running.length > 0) this.awaitingRestart.delete(fault);
    }
  }

  /** Changes whenever a node may have started a replica that a fault waits for. */
  private restartSteps(): number {
    const nodes = [...this.awaitingRestart.values()];
    return nodes.reduce((sum, node) => sum + this.copy.loop.node(node)!.steps, 0);
  }

  /** Starts and ends faults until `limit`, or until `stops` holds. Without a limit, it plays all that remain. */
  private async runTo(limit: number, stops?: () => boolean): Promise<void> {
    const { session, faults, armed } = this;
    const isDue = ({ isCued, deadline }: Armed) => isCued() || session.now >= deadline;
    for (;;) {
      for (const line of faults.end(session.now)) await session.chaos(line);
      await this.noteRestarts();
      for (const each of armed) {
        if (!isDue(each) || !faults.allows(each.fault, session.now, session.requests())) continue;
        armed.delete(each);
        this.awaitingRestart.delete(each.fault);
        await this.start(each.fault);
      }
      if (session.now >= limit || stops?.()) return;
      const aiming = [...armed].filter((each) => !isDue(each));
      const next = Math.min(limit, faults.nextEndAt(), ...aiming.map(({ deadline }) => deadline));
      if (next === Infinity) return;
      const steps = this.restartSteps();
      await session.runTo(
        next,
        () => aiming.some(isDue) || this.restartSteps() !== steps || stops?.() === true,
      );
    }
  }

  private async start(fault: FaultEvent): Promise<void> {
    const { copy, session, faults } = this;
    await session.chaos(faults.start(fault, session.now));
    if (fault.kind !== 'crash' || !fault.losesWrites) return;
    faults.noteLoss(await unsyncedFiles(copy, fault.node, session.startedAt));
    copy.loop.give(fault.node, { kind: 'lose-unsynced' });
  }

  /** Reads another key, which leaves the trial's own as the restart left it. */
  private async waitFor(node: string): Promise<void> {
    const { session, faults } = this;
    const limit = session.now + TRIAL_LIMITS.waitUs;
    const isBack = () =>
      !faults.restarting(session.requests()).includes(node) && !this.isAboutToCrash(node);
    while (!isBack() && session.now < limit) {
      await this.runTo(session.now + POLL_US);
      if (faults.isHalted(node)) continue;
      const ask: Ask = { node, key: `${this.key}-probe`, phase: 'probe' };
      await session.send(ask);
      await this.runTo(limit, () => session.client.ended.has(ask));
    }
  }
}
