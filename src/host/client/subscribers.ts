/** The subscribers of a cluster. Rebuilds the cluster's state from raw updates and passes it on to them. */
import { SCREEN_PARTS } from '../../api/index.ts';
import type { ClusterUpdate, LoggedInput, Outline, Topic } from '../protocol/cluster-host.ts';
import type { RawUpdate } from '../protocol/messages.ts';
import { applyPatch } from '../protocol/patch.ts';
import { ScreenStore } from '../protocol/screens.ts';

const TOPICS: readonly Topic[] = [...SCREEN_PARTS, 'events'];
const MAX_INPUTS = 1000;

interface Subscriber {
  readonly listener: (update: ClusterUpdate) => void;
  readonly topics: readonly Topic[];
  /** True until the subscriber has received its first update. */
  isNew: boolean;
}

export class Subscribers {
  last: ClusterUpdate | undefined;
  /** Kept apart from `last`, because the next simulator build may report none. */
  private commands: ClusterUpdate['commands'];
  private readonly all = new Set<Subscriber>();
  private screens = new ScreenStore();
  private inputs: readonly LoggedInput[] = [];
  /** The topics that the last update carried. */
  private carried = TOPICS;

  /** The topics that at least one subscriber wants. */
  get topics(): Topic[] {
    return [...new Set([...this.all].flatMap(({ topics }) => topics))].sort();
  }

  /** Adds a subscriber, and returns the function that removes it. */
  add(listener: Subscriber['listener'], topics = TOPICS): () => void {
    const subscriber = { listener, topics, isNew: true };
    this.all.add(subscriber);
    if (this.last) this.deliver(subscriber, { ...this.last, flights: [], xray: [] });
    return () => this.all.delete(subscriber);
  }

  /** Passes an update on. Returns false if an earlier one was missed, so that a complete one is needed. */
  take({ patches, links, topics = TOPICS, ...rest }: RawUpdate): boolean {
    const outline = this.outlineAfter(rest.outline);
    const { nodes } = outline ?? rest;
    const names = outline?.detailed ?? nodes.map((node) => node.name);
    const isComplete = this.screens.apply(patches);
    this.screens.keepOnly(new Set(names));
    const changed = new Set(patches.map((patch) => patch.node));
    const screens = this.screens.screens(names.filter((name) => changed.has(name)));
    const requests = rest.requests === 'unchanged' ? this.last?.requests : rest.requests;
    const update = {
      ...rest,
      nodes,
      outline,
      screens,
      requests,
      faults: rest.faults === 'unchanged' ? this.last?.faults : rest.faults,
      linkHolds: rest.linkHolds === 'unchanged' ? this.last?.linkHolds : rest.linkHolds,
      notices: rest.notices === 'unchanged' ? this.last?.notices : rest.notices,
      commands: this.commandsAfter(rest.commands),
      links: links ?? this.last?.links ?? [],
    };
    this.last = update;
    this.commands = update.commands;
    this.carried = topics;
    this.inputs = [...this.inputs, ...rest.inputs].slice(-MAX_INPUTS);
    for (const subscriber of Array.from(this.all)) this.deliver(subscriber, update);
    return isComplete;
  }

  private commandsAfter(sent: RawUpdate['commands']): ClusterUpdate['commands'] {
    if (!sent) return this.commands;
    const known = new Map(this.commands?.map((trace) => [trace.id, trace]));
    return sent.flatMap((each) => (typeof each === 'number' ? (known.get(each) ?? []) : each));
  }

  forgetInputs(): void {
    this.inputs = [];
  }

  forgetScreens(): void {
    this.commands = undefined;
    this.screens = new ScreenStore();
  }

  private outlineAfter(change: RawUpdate['outline']): Outline | undefined {
    const before = this.last?.outline;
    return change === 'unchanged' ? before : change && (applyPatch(before, change) as Outline);
  }

  /**
   * Sends an update to a subscriber. A new subscriber waits for an update that carries its topics, and then
   * gets the whole state.
   */
  private deliver(subscriber: Subscriber, update: ClusterUpdate): void {
    const { listener, topics, isNew } = subscriber;
    if (!isNew) return listener(update);
    if (TOPICS.some((topic) => topics.includes(topic) && !this.carried.includes(topic))) return;
    subscriber.isNew = false;
    const screens = this.screens.screens(update.nodes.map((node) => node.name));
    listener({ ...update, screens, inputs: this.inputs });
  }
}
