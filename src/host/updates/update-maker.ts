/**
 * Producer of page updates: the changes since the last update, about every 100 ms of wall time while there is
 * activity. Reading a node's displayed state has no side effects.
 */
import {
  describeAction,
  type NodeEntry,
  type SimulationLoop,
  type OutsideAction,
} from '../../sim/loop/index.ts';
import { EXTRA_PARTS, isLarge, SCREEN_PARTS, type RequestReport } from '../../api/index.ts';
import type {
  ClockState,
  LinkState,
  LoggedInput,
  Topic,
  XrayEvent,
} from '../protocol/cluster-host.ts';
import type { Fleet } from '../fleet/fleet.ts';
import type { RawUpdate } from '../protocol/messages.ts';
import { linkStates, nodeStates } from './node-states.ts';
import { OutlineFeed } from './outline-feed.ts';
import { ScreenSchedule } from './screen-schedule.ts';
import { TraceSource } from './trace-source.ts';

/** Wall time between two updates. */
export const UPDATE_MS = 100;
/** Updates that read hundreds of nodes are rarer, so that their share of the CPU doesn't grow. */
const UPDATE_MS_PER_NODE = 1;
/** Interval of clock updates to the page when nothing else changes. */
const IDLE_UPDATE_MS = 1000;
const MAX_XRAY = 1000;
const MAX_INPUTS = 400;

const followedIn = (topics: readonly Topic[] | undefined) =>
  topics?.includes('call-log')
    ? topics.flatMap((topic) => /^request:(.*)/.exec(topic)?.[1] ?? [])
    : undefined;

export class UpdateMaker {
  private readonly loop: SimulationLoop;
  private readonly fleet: Fleet;
  private screens!: ScreenSchedule;
  private topics: readonly Topic[] | undefined;
  private xray: XrayEvent[] = [];
  private inputsSent = 0;
  private linksSent = -1;
  private faultsSent = '';
  private requestsSent: RequestReport | undefined;
  /** The time of the last update, if requests were under way then. Their report changes as time passes. */
  private inFlightAt: number | undefined;
  private holdsSent: RawUpdate['linkHolds'];
  private noticesSent: RawUpdate['notices'];
  private readonly traces: TraceSource;
  private lastMs = -Infinity;
  private stateSent = '';
  private whole = true;
  private readonly outline: OutlineFeed;
  private lastFeed: OutlineFeed | undefined;
  /** The nodes that the last update showed in detail. */
  private entries: readonly NodeEntry[] = [];

  constructor(loop: SimulationLoop, fleet: Fleet, topics: readonly Topic[] | undefined) {
    this.loop = loop;
    this.fleet = fleet;
    this.outline = new OutlineFeed(loop, fleet);
    this.traces = new TraceSource(loop.commands);
    this.watch(topics);
  }

  addXray(event: XrayEvent): void {
    if (!this.wants('events') || this.outlineFeed()?.carries(event) === false) return;
    // When a partition heals, every node records every other. That must not drive out other events.
    if (event.record.kind === 'protocol' && this.xray.length >= MAX_XRAY * 0.8) return;
    if (this.xray.length >= MAX_XRAY) this.xray.splice(0, MAX_XRAY / 2);
    this.xray.push(event);
  }

  /** Limits later updates to these topics; undefined means all. */
  watch(topics: readonly Topic[] | undefined): void {
    this.topics = topics;
    this.screens = new ScreenSchedule(
      this.fleet,
      [...SCREEN_PARTS, ...EXTRA_PARTS].filter((part) => (topics ?? SCREEN_PARTS).includes(part)),
    );
  }

  private outlineFeed(): OutlineFeed | undefined {
    const { loop } = this;
    const size = loop.forming() ? loop.scenario.nodes : loop.nodes.length;
    const isUsed = isLarge(size) && this.topics?.includes('outline');
    return isUsed ? this.outline : undefined;
  }

  private wants(topic: Topic): boolean {
    return this.topics?.includes(topic) ?? true;
  }

  /** Makes the next update to the page carry the full cluster state, not just the changes. */
  resend(): void {
    this.whole = true;
  }

  /** Milliseconds until the next update is due. */
  waitMs(nowMs: number, clock: ClockState): number {
    // Report a change to a network link at once, because the page uses the update's time as the time of the
    // change.
    if (this.linksSent !== this.loop.lan.network.version) return 0;
    const busyMs = Math.max(UPDATE_MS, this.entries.length * UPDATE_MS_PER_NODE);
    const pause = this.somethingNew(clock) ? busyMs : clock.paused ? Infinity : IDLE_UPDATE_MS;
    return Math.max(0, this.lastMs + pause - nowMs);
  }

  async make(nowMs: number, clock: ClockState): Promise<Omit<RawUpdate, 'knownUntil'>> {
    const { loop, topics } = this;
    const feed = this.outlineFeed();
    // Adding or removing a node can switch the page between full state and a large cluster's summary.
    const whole = this.whole || feed !== this.lastFeed;
    const inputs = this.takeInputs(this.whole);
    this.lastFeed = feed;
    this.lastMs = nowMs;
    // While a swarm forms, the page shows only its progress. Send the full state once the swarm is ready.
    this.whole = loop.forming() !== undefined;
    this.stateSent = stateOf(clock, loop);
    const { patch: outline, entries = loop.nodes } = (await feed?.read(topics!, whole)) ?? {};
    const links = this.takeLinks(whole || entries.length !== this.entries.length, feed && entries);
    this.entries = entries;
    const faults = this.takeFaults(whole);
    const requests = this.takeRequests(whole);
    const inFlight =
      feed || !this.wants('timers') ? undefined : loop.clients.inFlight(followedIn(topics));
    const isBusy =
      inFlight &&
      (requests !== 'unchanged' || inFlight.traveling!.length + inFlight.waiting.length > 0);
    this.inFlightAt = isBusy ? clock.now : undefined;
    const commands = this.traces.take(whole);
    const notices = whole || this.noticesSent !== loop.notices.all ? loop.notices.all : 'unchanged';
    this.noticesSent = loop.notices.all;
    const { flights: sent, counts } = loop.lan.traffic.take();
    loop.lan.traffic.only = feed?.detailed;
    const flights = this.wants('events') ? sent : [];
    const { xray } = this;
    this.xray = [];
    const depth = whole ? 'whole' : this.screens.depthAt(nowMs, entries.length, clock.paused);
    const patches = await this.screens.read(entries, depth, feed?.recordsFrom);
    return {
      clock,
      nodes: feed ? [] : nodeStates(loop),
      outline,
      forming: loop.forming(),
      links,
      faults,
      patches,
      flights,
      xray,
      inputs,
      requests,
      inFlight,
      linkHolds: this.takeHolds(whole),
      notices,
      commands,
      traffic: counts,
      topics,
    };
  }

  private somethingNew(clock: ClockState): boolean {
    const { loop } = this;
    return (
      this.whole ||
      this.xray.length > 0 ||
      this.inputsSent < loop.inputs().length ||
      this.traces.hasNews ||
      this.requestsSent !== loop.clients.report() ||
      (this.inFlightAt ?? clock.now) !== clock.now ||
      this.noticesSent !== loop.notices.all ||
      this.stateSent !== stateOf(clock, loop) ||
      this.screens.hasNews(this.entries)
    );
  }

  private takeLinks(
    whole: boolean,
    among: readonly NodeEntry[] | undefined,
  ): LinkState[] | undefined {
    const { network } = this.loop.lan;
    if (!whole && this.linksSent === network.version) return undefined;
    this.linksSent = network.version;
    return linkStates(this.loop, among);
  }

  private takeFaults(whole: boolean): RawUpdate['faults'] {
    const before = this.faultsSent;
    const faults = this.loop.activeFaults();
    this.faultsSent = JSON.stringify(faults);
    return whole || before !== this.faultsSent ? faults : 'unchanged';
  }

  private takeHolds(whole: boolean): RawUpdate['linkHolds'] {
    const before = this.holdsSent;
    this.holdsSent = this.topics?.includes('call-log') ? this.loop.lan.holds.read() : undefined;
    return !whole && before === this.holdsSent ? 'unchanged' : this.holdsSent;
  }

  private takeRequests(whole: boolean): RawUpdate['requests'] {
    const before = this.requestsSent;
    this.requestsSent = this.loop.clients.report();
    return !whole && before && before === this.requestsSent ? 'unchanged' : this.requestsSent;
  }

  private takeInputs(whole: boolean): LoggedInput[] {
    const history = this.loop.inputs();
    const from = whole ? Math.max(0, history.length - MAX_INPUTS) : this.inputsSent;
    this.inputsSent = history.length;
    return history.slice(from).map(({ id, at, by, action }) => {
      const node = 'node' in action ? action.node : '';
      const label = describeAction(action);
      return { id, at, kind: kindOf(action), node, label, ...(by === undefined ? {} : { by }) };
    });
  }
}

function kindOf(action: OutsideAction): LoggedInput['kind'] {
  if (action.kind === 'chaos') return 'chaos';
  if (action.kind === 'answer') return 'other';
  if (action.kind !== 'input') return 'room';
  if (action.input.kind !== 'terminal-data') return 'other';
  return action.input.data.includes('\r') ? 'return' : 'keys';
}

function stateOf(clock: ClockState, loop: SimulationLoop): string {
  // This check runs often, so in a large cluster just assume that the state has changed whenever time has passed.
  if (isLarge(loop.nodes.length)) return `${clock.speed} ${clock.paused} ${clock.now}`;
  const faults = JSON.stringify(loop.activeFaults());
  // While paused, include the time, because a seek can change it without running any node.
  return `${clock.speed} ${clock.paused && clock.now} ${loop.nodes.length} ${faults}`;
}
