/**
 * The LAN: a full mesh of one-way links. It identifies nodes only by their names; the simulation loop manages
 * addresses.
 */
import type { Channel } from '../../api';
import { DEFAULT_LINK, Link, MIN_DELAY_US, type LinkSettings } from './link';

/** A change to all links from one group of nodes to another. */
export interface GroupRule {
  readonly from: ReadonlySet<string>;
  readonly to: ReadonlySet<string>;
  readonly change: Partial<LinkSettings>;
}

/** The settings of all links, which `restore` brings back. */
export interface NetworkSettings {
  readonly defaults: LinkSettings;
  readonly rules: readonly GroupRule[];
  readonly links: readonly { from: string; to: string; settings: LinkSettings }[];
}

export class Network {
  /** Incremented when links or membership change. */
  version = 0;
  /** The settings of links that have none of their own, before `rules` are applied. */
  defaults = DEFAULT_LINK;
  rules: readonly GroupRule[] = [];
  /** The number of messages that a link drops once it comes into use. */
  dropFirst = 0;
  /** The links that have been used or changed, in order of first use or change. */
  private links: Link[] = [];
  private readonly bySender = new Map<string, Map<string, Link>>();
  private readonly names: string[] = [];
  /** Smallest delay that any link has now; undefined after a change, until it is needed. */
  private minDelay: number | undefined;
  private hasDropped = false;
  private intact: boolean | undefined;

  /**
   * If the network `isLarge`, each node sends all its gossip through one `Link`, which keeps the destinations
   * apart. Otherwise gossip, which eventually reaches every peer, would create a link for every pair of nodes.
   */
  constructor(
    private readonly seed: number,
    private readonly isLarge = false,
  ) {}

  add(name: string): void {
    this.names.push(name);
    this.refresh();
  }

  remove(name: string): void {
    this.names.splice(this.names.indexOf(name), 1);
    this.links = this.links.filter(({ from, to }) => from !== name && to !== name);
    this.bySender.delete(name);
    for (const links of this.bySender.values()) links.delete(name);
    this.refresh();
  }

  /** The minimum network delay. No node can affect another in less time. */
  minDelayUs(): number {
    return (this.minDelay ??= this.findMinDelay());
  }

  /** Whether every link has its default settings, and no message was ever picked to be dropped. */
  isIntact(): boolean {
    this.intact ??=
      this.rules.length === 0 &&
      sameSettings(this.defaults, DEFAULT_LINK) &&
      this.changed().length === 0;
    return this.intact && !this.hasDropped;
  }

  /** Arrival times of a message; a node's messages to itself get the minimum delay. */
  transmit(from: string, to: string, now: number, bytes: number, channel: Channel): number[] {
    if (from === to) return [now + this.minDelayUs()];
    const link =
      this.find(from, to) ?? this.link(from, this.isLarge && channel === 'gossip' ? '' : to);
    return link.transmit(to, now, bytes, channel, link.settings ?? this.groupSettings(from, to));
  }

  /** False if the two nodes are known to have exchanged nothing but gossip, which keeps no connections open. */
  mayBeConnected(a: string, b: string): boolean {
    return !this.isLarge || (this.find(a, b) ?? this.find(b, a)) !== undefined;
  }

  settings(from: string, to: string): LinkSettings {
    return this.find(from, to)?.settings ?? this.groupSettings(from, to);
  }

  change(from: string, to: string, change: Partial<LinkSettings>): void {
    this.link(from, to).settings = changed(this.settings(from, to), change);
    this.refresh();
  }

  /** Changes every link, including those of nodes that are added later. */
  changeAll(change: Partial<LinkSettings>): void {
    this.defaults = changed(this.defaults, change);
    this.rules = this.rules.flatMap((rule) => {
      const rest = Object.entries(rule.change).filter(([key]) => !(key in change));
      return rest.length > 0 ? [Object.freeze({ ...rule, change: Object.fromEntries(rest) })] : [];
    });
    for (const link of this.links) link.settings &&= changed(link.settings, change);
    this.refresh();
  }

  /** Changes the links from one group of nodes to another, without listing every pair. */
  changeGroups(
    from: readonly string[],
    to: readonly string[],
    change: Partial<LinkSettings>,
  ): void {
    const rule = Object.freeze({ from: new Set(from), to: new Set(to), change });
    this.rules = [...this.rules, rule];
    for (const link of this.links)
      if (rule.from.has(link.from) && rule.to.has(link.to))
        link.settings &&= changed(link.settings, change);
    this.refresh();
  }

  save(): NetworkSettings {
    return { defaults: this.defaults, rules: this.rules, links: this.changed() };
  }

  restore({ defaults, rules, links }: NetworkSettings): void {
    this.defaults = defaults;
    this.rules = rules;
    for (const link of this.links) link.settings = undefined;
    for (const { from, to, settings } of links)
      if (this.find(from, to)) this.change(from, to, settings);
    this.refresh();
  }

  /** Adds to the number of upcoming messages to drop from one node to another; a negative count subtracts. */
  dropNext(from: string, to: string, count: number): void {
    this.hasDropped = true;
    const link = this.link(from, to);
    link.dropNext = Math.max(0, link.dropNext + count);
  }

  /** Like `dropNext` for every link, without listing every pair. */
  dropNextOnAll(count: number): void {
    this.hasDropped = true;
    this.dropFirst = Math.max(0, this.dropFirst + count);
    for (const link of this.links) link.dropNext = Math.max(0, link.dropNext + count);
  }

  /** The links that will drop more of their next messages than `dropFirst`. */
  dropping(): readonly Link[] {
    if (!this.hasDropped) return [];
    return this.links.filter(({ dropNext }) => dropNext > this.dropFirst);
  }

  /** The links whose settings differ from what `defaults` and `rules` give them, in order of first use. */
  changed(): NetworkSettings['links'] {
    return this.links.flatMap(({ from, to, settings }) =>
      settings && !sameSettings(settings, this.groupSettings(from, to))
        ? [{ from, to, settings }]
        : [],
    );
  }

  /** All ordered pairs of nodes. */
  pairs(): [string, string][] {
    const pairs: [string, string][] = [];
    for (const from of this.names) {
      for (const to of this.names) if (from !== to) pairs.push([from, to]);
    }
    return pairs;
  }

  private groupSettings(from: string, to: string): LinkSettings {
    let settings = this.defaults;
    for (const rule of this.rules)
      if (rule.from.has(from) && rule.to.has(to)) settings = { ...settings, ...rule.change };
    return settings;
  }

  private find(from: string, to: string): Link | undefined {
    return this.bySender.get(from)?.get(to);
  }

  private link(from: string, to: string): Link {
    let link = this.find(from, to);
    if (!link) {
      link = new Link(this.seed, from, to);
      link.dropNext = this.dropFirst;
      this.links.push(link);
      this.bySender.set(from, (this.bySender.get(from) ?? new Map<string, Link>()).set(to, link));
    }
    return link;
  }

  private refresh(): void {
    this.version++;
    this.minDelay = this.intact = undefined;
  }

  private findMinDelay(): number {
    const delays = this.links.flatMap(({ settings }) => settings?.delayUs ?? []);
    const pairs = this.names.length * (this.names.length - 1);
    if (delays.length < Math.max(1, pairs)) delays.push(this.defaults.delayUs);
    for (const { change } of this.rules) delays.push(change.delayUs ?? Infinity);
    const least = delays.reduce((a, b) => Math.min(a, b));
    return Math.max(MIN_DELAY_US, least);
  }
}

function changed(settings: LinkSettings, change: Partial<LinkSettings>): LinkSettings {
  return Object.freeze({ ...settings, ...change });
}

export function sameSettings(a: LinkSettings, b: LinkSettings): boolean {
  return (Object.keys(DEFAULT_LINK) as (keyof LinkSettings)[]).every((key) => a[key] === b[key]);
}
