/** One run in a sandbox: the states and requests so far, and the decision that the cluster has settled. */
import { sumOfCounts, type RequestSecond } from '../../api/index.ts';
import type { Sandbox, SandboxStep } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ClusterModel, TaskFacts } from '../cluster/facts.ts';
import { modelOf } from '../cluster/model.ts';
import type { PlannedService, StackTarget } from '../stack/plan.ts';
import type { Variant } from './report.ts';
import { isBrokenRelease, stateOf, type Damage, type ServiceState } from './service-state.ts';
import { delaysOf, runningAt, startUsOf } from './timing.ts';
import { RECOVERED_US, type RequestResult } from './verdict.ts';

const POLL_US = 2 * SECOND_US;
const DEFAULT_TIMEOUT_US = 2 * SECOND_US;
/** Failing requests may still recover through gossip, or at a proxy's next poll. */
const ROUTING_US = 20 * SECOND_US;
const PROXY_POLL_US = 15 * SECOND_US;
const LIMIT_US = 1800 * SECOND_US;

/** Docker or `chaos` rejected a command. */
export class Refused extends Error {}

export interface Frame {
  readonly at: number;
  readonly states: readonly ServiceState[];
}

export async function stepOrThrow(sandbox: Sandbox, step: SandboxStep) {
  const state = await sandbox.step(step);
  if (state.error !== undefined) throw new Refused(state.error);
  return state;
}

export class Recording {
  private readonly sandbox: Sandbox;
  private readonly services: readonly PlannedService[];
  private readonly start: Variant['start'];
  private readonly expected: readonly number[];
  readonly frames: Frame[] = [];
  model!: ClusterModel;
  damage: Damage = {};
  isUnsettled = false;
  /** The time after which every request of a second has succeeded or timed out. */
  readonly answeredUs: number;
  private readonly calmUs: number;
  /** The time that a change of tasks takes to show in the requests. */
  private readonly lagUs: number;
  private epochUs = 0;
  private readonly seconds = new Map<string, Map<number, RequestSecond>>();
  /** A restart loop repeats its states, so only a state that is new counts as progress. */
  private readonly seen = new Set<string>();
  private progressAt = 0;

  /** `expected` has each service's number of working tasks before the failure. */
  constructor(
    sandbox: Sandbox,
    services: readonly PlannedService[],
    targets: readonly StackTarget[],
    start: Variant['start'],
    expected: readonly number[] = [],
  ) {
    this.sandbox = sandbox;
    this.services = services;
    this.start = start;
    this.expected = expected;
    const waits = targets.map(
      ({ timeoutUs = DEFAULT_TIMEOUT_US, slowUs = 0 }) => timeoutUs + slowUs,
    );
    this.answeredUs = Math.max(DEFAULT_TIMEOUT_US, ...waits) + SECOND_US;
    this.lagUs = 2 * this.answeredUs + (targets.some(({ proxy }) => proxy) ? PROXY_POLL_US : 0);
    this.calmUs = RECOVERED_US + this.answeredUs + SECOND_US;
  }

  get now(): number {
    return this.frames.at(-1)!.at;
  }

  get states(): readonly ServiceState[] {
    return this.frames.at(-1)?.states ?? [];
  }

  get hasQuorum(): boolean {
    return this.model.swarms.some(({ hasQuorum }) => hasQuorum);
  }

  async step(step: SandboxStep): Promise<void> {
    const { now, epochUs, report, traffic } = await stepOrThrow(this.sandbox, {
      ...step,
      trafficUs: this.calmUs,
    });
    this.epochUs = epochUs;
    this.model = modelOf(report);
    const states = this.services.map((service, i) =>
      stateOf(service, this.model, this.damage, this.states[i]),
    );
    this.frames.push({ at: now, states });
    for (const [target, seconds] of Object.entries(traffic)) {
      const known = this.seconds.get(target) ?? new Map<number, RequestSecond>();
      for (const each of seconds) known.set(each.second, each);
      this.seconds.set(target, known);
    }
    if (step.chaos || step.commands) this.seen.clear();
    const { size } = this.seen;
    for (const state of states) this.seen.add(signatureOf(state));
    if (this.seen.size > size || this.isPulling()) this.progressAt = now;
  }

  /** Returns false if the time ran out. */
  async until(isDone: () => boolean, limitUs: number): Promise<boolean> {
    const end = this.now + limitUs;
    while (!isDone() && this.now < end) await this.step({ forUs: POLL_US, isQuick: true });
    return isDone();
  }

  /** Runs until nothing more will change by itself. */
  async settle(): Promise<void> {
    const since = this.now;
    const isSettled = () =>
      this.hasRecovered() || this.now - Math.max(since, this.progressAt) >= this.patienceUs();
    this.isUnsettled = !(await this.until(isSettled, LIMIT_US));
  }

  hasRecovered(): boolean {
    const isWhole = (state: ServiceState, i: number) =>
      !this.isShort(i) &&
      !isChanging(state) &&
      state.working.every((task) => this.readyAt(task, state.service) <= this.now);
    return this.now - this.progressAt >= this.lagUs && this.states.every(isWhole) && this.isCalm();
  }

  /** The number of tasks that the service with this index should have now. */
  goalOf(index: number): number {
    return Math.min(this.expected[index] ?? Infinity, this.states[index]!.facts.desired);
  }

  runningAt(task: TaskFacts): number {
    return runningAt(task, this.epochUs);
  }

  readyAt(task: TaskFacts, service: PlannedService): number {
    const isOriginal = this.frames[0]!.states.some(({ working }) =>
      working.some(({ id }) => id === task.id),
    );
    if (isOriginal && this.expected.length > 0) return 0;
    return this.runningAt(task) + (task.container?.health ? 0 : startUsOf(service, this.start));
  }

  /** A target's seconds from `from` on, without those that may still have requests in progress. */
  secondsOf(target: string, from: number): RequestSecond[] {
    return [...(this.seconds.get(target)?.values() ?? [])]
      .filter(({ second }) => second * SECOND_US >= from)
      .filter(({ second }) => second * SECOND_US <= this.now - this.answeredUs)
      .sort((a, b) => a.second - b.second);
  }

  /** Only counts are known for each second, so its failures are placed next to those of its neighbors. */
  requestsTo(target: string): RequestResult[] {
    const results: RequestResult[] = [];
    for (const each of this.secondsOf(target, this.frames[0]!.at - this.answeredUs)) {
      const outcomes = [
        ...Array<boolean>(sumOfCounts(each.answered)).fill(true),
        ...Array<boolean>(sumOfCounts(each.failed)).fill(false),
      ];
      if (results.at(-1)?.isOk === false) outcomes.reverse();
      for (const [i, isOk] of outcomes.entries())
        results.push({ sentAt: Math.round((each.second + i / outcomes.length) * SECOND_US), isOk });
    }
    return results;
  }

  recentFailure(target: string) {
    const latest = Math.floor(this.now / SECOND_US);
    for (let second = latest; second >= latest - this.calmUs / SECOND_US; second--) {
      const failure = this.seconds.get(target)?.get(second)?.firstFailure;
      if (failure) return failure;
    }
    return undefined;
  }

  /**
   * A large image can take minutes to pull, with no change of state. A pull that fails ends between two frames.
   */
  private isPulling(): boolean {
    const [before = [], now = []] = this.frames.slice(-2).map(({ states }) =>
      states
        .flatMap(({ wanted }) => wanted)
        .filter(({ believed, phase }) => believed === 'preparing' && phase !== 'lost')
        .map(({ id }) => id),
    );
    return this.hasQuorum && now.some((id) => before.includes(id));
  }

  private isCalm(): boolean {
    return [...this.seconds.keys()].every((target) => !this.recentFailure(target));
  }

  private isShort(index: number): boolean {
    return this.states[index]!.working.length < Math.max(1, this.goalOf(index));
  }

  /** The longest that the cluster can go without progress, and still recover by itself. */
  private patienceUs(): number {
    const waits = this.states.map((state, i) => {
      const { service, facts, wanted, working, isHung, isUpdating } = state;
      if (isBrokenRelease(facts) && !isUpdating) return 0;
      const { restartUs, stopUs, updateUs, healthUs } = delaysOf(service.spec);
      if (isHung) return healthUs && healthUs + stopUs;
      const isStarting = this.isShort(i) && wanted.some((t) => t.node && !working.includes(t));
      if (this.hasQuorum && (isStarting || isChanging(state))) {
        const attempts = service.spec.TaskTemplate.RestartPolicy?.MaxAttempts || 1;
        return attempts * restartUs + stopUs + healthUs + (isUpdating ? updateUs : 0);
      }
      return Math.max(0, ...working.map((task) => this.readyAt(task, service) - this.progressAt));
    });
    const isHopeless = this.states.some(
      ({ facts, isHung, working }) => isHung || (isBrokenRelease(facts) && working.length === 0),
    );
    const routingUs = this.isCalm() || isHopeless ? 0 : ROUTING_US;
    return Math.max(0, ...waits) + Math.max(this.calmUs, this.lagUs) + routingUs;
  }
}

/** An update that only watches its working tasks changes nothing more. */
function isChanging({ facts, wanted, working, isUpdating }: ServiceState): boolean {
  const isDone = wanted.every((task) => !task.isOld && working.includes(task));
  return (isUpdating && !isDone) || facts.tasks.some(({ phase }) => phase === 'stopping');
}

function signatureOf({ facts, wanted, working, isHung }: ServiceState): string {
  const old = wanted.filter(({ isOld }) => isOld);
  const places = working.map(({ name, node }) => `${name}@${node}`);
  return [facts.name, facts.update?.state, wanted.length, old.length, isHung, ...places].join();
}
