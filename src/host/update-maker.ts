/**
 * Producer of page updates: the changes since the last update, about every 100 ms of wall time while there is
 * activity. Reading a node's displayed state has no side effects.
 */
import { describeAction, type SimulationLoop, type OutsideAction } from '../sim/loop';
import { SCREEN_PARTS, type RequestReport } from '../api';
import type { ClockState, LinkState, LoggedInput, Topic, XrayEvent } from './cluster-host';
import type { Fleet } from './fleet';
import type { RawUpdate } from './messages';
import { ScreenSchedule } from './screen-schedule';

/** Wall time between two updates. */
export const UPDATE_MS = 100;
/** Interval of clock updates to the page when nothing else changes. */
const IDLE_UPDATE_MS = 1000;
const MAX_XRAY = 1000;
const MAX_INPUTS = 400;
/** Above this many nodes, only links in a non-default state are reported. */
const MAX_FULL_MESH = 24;

export class UpdateMaker {
  private screens!: ScreenSchedule;
  private topics: readonly Topic[] | undefined;
  private xray: XrayEvent[] = [];
  private inputsSent = 0;
  private linksSent = -1;
  private requestsSent: RequestReport | undefined;
  private lastMs = -Infinity;
  private stateSent = '';
  private whole = true;

  constructor(
    private readonly loop: SimulationLoop,
    private readonly fleet: Fleet,
    topics: readonly Topic[] | undefined,
  ) {
    this.watch(topics);
  }

  addXray(event: XrayEvent): void {
    if (!this.wants('events')) return;
    if (this.xray.length >= MAX_XRAY) this.xray.splice(0, MAX_XRAY / 2);
    this.xray.push(event);
  }

  /** Limits later updates to these topics; undefined means all. */
  watch(topics: readonly Topic[] | undefined): void {
    this.topics = topics;
    this.screens = new ScreenSchedule(
      this.fleet,
      SCREEN_PARTS.filter((part) => this.wants(part)),
    );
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
    const pause = this.somethingNew(clock) ? UPDATE_MS : clock.paused ? Infinity : IDLE_UPDATE_MS;
    return Math.max(0, this.lastMs + pause - nowMs);
  }

  async make(nowMs: number, clock: ClockState): Promise<Omit<RawUpdate, 'knownUntil'>> {
    const { loop, whole, topics } = this;
    this.lastMs = nowMs;
    this.whole = false;
    this.stateSent = stateOf(clock, loop);
    const links = this.takeLinks(whole);
    const inputs = this.takeInputs(whole);
    const requests = this.takeRequests(whole);
    const { flights: sent, counts } = loop.lan.traffic.take();
    const flights = this.wants('events') ? sent : [];
    const { xray } = this;
    this.xray = [];
    const nodes = loop.nodes.map(({ config, power, frozen }) => {
      const { name, address } = config;
      return { name, address, power, frozen, faults: loop.faults(name) };
    });
    const depth = whole ? 'whole' : this.screens.depthAt(nowMs, nodes.length, clock.paused);
    const patches = await this.screens.read(loop.nodes, depth);
    return {
      clock,
      nodes,
      links,
      patches,
      flights,
      xray,
      inputs,
      requests,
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
      this.linksSent !== loop.lan.network.version ||
      this.requestsSent !== loop.clients.report() ||
      this.stateSent !== stateOf(clock, loop) ||
      this.screens.hasNews(loop.nodes)
    );
  }

  private takeLinks(whole: boolean): LinkState[] | undefined {
    const { network } = this.loop.lan;
    if (!whole && this.linksSent === network.version) return undefined;
    this.linksSent = network.version;
    const few = this.loop.nodes.length <= MAX_FULL_MESH;
    const pairs = few
      ? network.pairs()
      : network.changed().map(({ from, to }): [string, string] => [from, to]);
    return pairs.map(([from, to]) => {
      const { cut, delayUs, lossPermille } = network.settings(from, to);
      return { from, to, cut, delayUs, lossPermille };
    });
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
  const words = loop.nodes.map(({ index, power, frozen, config }) => {
    const faults = loop.faults(config.name).map(({ text }) => text);
    return `${index}${power}${frozen}${faults.join()}`;
  });
  // A seek can move a paused clock without running any node.
  return `${clock.speed} ${clock.paused && clock.now} ${words.join(' ')}`;
}
