/** Batches of work for the nodes: a time window, a single event, or inputs at the current instant. */
import type { MachineConfig } from '../../api/index.ts';
import type { InputLog } from './agenda.ts';
import type { Entry, NodeWork } from './entry.ts';
import type { Lan } from './lan.ts';
import { nodeName } from './scenario.ts';
import { ensureSorted } from './sort.ts';
import { Wakeups } from './wakeups.ts';

/**
 * The next batch of simulation work. The caller runs `work` on the nodes and passes their results to
 * `commit`.
 */
export interface Plan {
  readonly work: readonly NodeWork[];
  /** After the nodes have run `work`, all events before this virtual time have been processed. */
  readonly until: number;
  /** Whether only one event is processed (single-stepping). */
  readonly single: boolean;
  /** Whether each node's result will include the node's state, for a failure demo or a chaos command. */
  readonly observes?: boolean;
  /** A node to create before the work runs. */
  readonly add?: { readonly index: number; readonly config: MachineConfig };
  /** A node to discard after the work has run; its digest must be passed to `keepDigest`. */
  readonly remove?: number;
}

/** The inputs for one node at the current instant. */
export interface NowTarget {
  readonly node: number;
  readonly entry: Omit<Entry, 'at' | 'cause'>;
}

/** Greater than the index of any node. */
const MAX_INDEX = 1_000_000;
const NO_ENTRIES: readonly Entry[] = [];

export class Planner {
  private readonly lan: Lan;
  private readonly log: InputLog;
  readonly wakeups = new Wakeups();

  constructor(lan: Lan, log: InputLog) {
    this.lan = lan;
    this.log = log;
  }

  /** Plans the events before `horizon`, or fewer if they involve more than `mostNodes` nodes. */
  window(now: number, horizon: number, mostNodes: number): Plan {
    const until = this.wakeups.shorten(horizon, mostNodes);
    return { until, work: this.withAnswers(this.share(until), now), single: false };
  }

  /** Plans one of the events that are due at `at`. */
  single(at: number): Plan | undefined {
    const delivery =
      this.lan.deliveries.nextAt() === at ? this.lan.deliveries.takeOne() : undefined;
    const node = this.lan.node(delivery?.to ?? this.wakeups.dueBefore(at + 1)[0] ?? -1);
    // A message to a removed node does not count as an event.
    if (!node) return undefined;
    const entries = delivery ? [delivery] : [];
    const until = at + 1;
    const work = [{ node: node.index, immediate: [], entries, until, maxSteps: 1 }];
    return { until, work: this.withAnswers(work, at), single: true };
  }

  /** Plans the delivery of inputs to nodes at the current instant, before anything else that is due then. */
  immediate(now: number, targets: readonly NowTarget[], cause: number): Plan {
    const work = new Map<number, NodeWork & { readonly immediate: Entry[] }>();
    for (const { node, entry } of targets) {
      let own = work.get(node);
      if (!own) {
        own = { node, immediate: [], entries: [], until: now, maxSteps: Infinity };
        work.set(node, own);
      }
      own.immediate.push({ at: now, cause, ...entry });
    }
    const ordered = [...work.values()].sort((a, b) => a.node - b.node);
    return { until: now, work: this.withAnswers(ordered, now), single: false };
  }

  earliestEvent(): number {
    return Math.min(this.lan.deliveries.nextAt(), this.wakeups.earliest());
  }

  /** Builds a work item, including the messages to deliver, for each node that has events before `until`. */
  private share(until: number): readonly NodeWork[] {
    const deliveries = ensureSorted(this.lan.deliveries.takeBefore(until), (a, b) => a.to - b.to);
    const due = this.wakeups.dueBefore(until);
    const work: NodeWork[] = [];
    // Merge the two lists, which are both ordered by node.
    for (let d = 0, w = 0; d < deliveries.length || w < due.length;) {
      const node = Math.min(deliveries[d]?.to ?? MAX_INDEX, due[w] ?? MAX_INDEX);
      if (due[w] === node) w++;
      const first = d;
      while (deliveries[d]?.to === node) d++;
      if (!this.lan.node(node)) continue;
      const entries = d > first ? deliveries.slice(first, d) : NO_ENTRIES;
      work.push({ node, immediate: NO_ENTRIES, entries, until, maxSteps: Infinity });
    }
    return work;
  }

  /**
   * During a replay, adds the `Computation` results (node-runner.ts) recorded at virtual time `at` to each
   * node's work. No result is skipped, because a time window never extends past the next recorded result.
   */
  private withAnswers(work: readonly NodeWork[], at: number): readonly NodeWork[] {
    const told = this.log.answersAt(at);
    if (told.length === 0) return work;
    return work.map((share) => ({
      ...share,
      told: told.filter(({ node }) => node === nodeName(share.node + 1)),
    }));
  }
}
