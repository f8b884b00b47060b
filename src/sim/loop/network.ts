/**
 * The LAN: a full mesh of one-way links. It identifies nodes only by their names; the simulation loop manages
 * addresses.
 */
import type { Channel } from '../../api/index.ts';
import { DEFAULT_LINK, Link, MIN_DELAY_US, type LinkSettings } from './link.ts';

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
  private readonly seed: number;
  private readonly isLarge: boolean;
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
  private released: { version: number; settings: NetworkSettings } = {
    version: 0,
    settings: { defaults: DEFAULT_LINK, rules: [], links: [] },
  };

  /**
   * If the network `isLarge`, each node sends all its gossip through one `Link`, which keeps the destinations
   * apart. Otherwise gossip, which eventually reaches every peer, would create a link for every pair of nodes.
   */
  constructor(seed: number, isLarge = false) {
    this.seed = seed;
    this.isLarge = isLarge;
  }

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

  /**
   * The minimum network delay. No node can affect another in less time. It never exceeds a healthy link's,
   * because it is also the time that a typed `chaos` command takes.
   */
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
    return link.transmit(to, now, bytes, channel, link.settings ?? ruledSettings(this, from, to));
  }

  /** False if the two nodes are known to have exchanged nothing but gossip, which keeps no connections open. */
  mayBeConnected(a: string, b: string): boolean {
    return !this.isLarge || (this.find(a, b) ?? this.find(b, a)) !== undefined;
  }

  settings(from: string, to: string): LinkSettings {
    return this.find(from, to)?.settings ?? ruledSettings(this, from, to);
  }

  change(from: string, to: string, change: Partial<LinkSettings>): void {
    this.link(from, to).settings = changed(this.settings(from, to), change);
    this.refresh();
  }

  /** Changes every link, including those of nodes that are added later. */
  changeAll(change: Partial<LinkSettings>): void {
    this.defaults = changed(this.defaults, change);
    this.rules = this.rules.flatMap((rule) => without(rule, change));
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
    const isCovered = (old: GroupRule) =>
      [...old.from].every((name) => rule.from.has(name)) &&
      [...old.to].every((name) => rule.to.has(name));
    const kept = this.rules.flatMap((old) => (isCovered(old) ? without(old, change) : old));
    const overlaps = (old: GroupRule) =>
      from.some((name) => old.from.has(name)) &&
      to.some((name) => old.to.has(name)) &&
      Object.keys(change).some((key) => key in old.change);
    const isDefault = sameSettings(this.defaults, changed(this.defaults, change));
    this.rules = isDefault && !kept.some(overlaps) ? kept : [...kept, rule];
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

  /** Sets the number of upcoming messages to drop from one node to another. */
  dropNext(from: string, to: string, count: number): void {
    this.hasDropped = true;
    const link = this.link(from, to);
    link.dropNext = link.dropCount = count;
  }

  /** Like `dropNext` for every link, without listing every pair. */
  dropNextOnAll(count: number): void {
    this.hasDropped = true;
    this.dropFirst = count;
    for (const link of this.links) link.dropNext = link.dropCount = count;
  }

  dropsLeft(from: string, to: string): number {
    return this.find(from, to)?.dropNext ?? this.dropFirst;
  }

  /** Whether a link is still working off an order to drop `count` messages, or has none left if that is 0. */
  isDropping(from: string, to: string, count: number): boolean {
    const link = this.find(from, to);
    return (link ? link.dropNext && link.dropCount : this.dropFirst) === count;
  }

  isDroppingOnAll(count: number): boolean {
    return (
      this.dropFirst === count &&
      this.links.every(({ from, to }) => this.isDropping(from, to, count))
    );
  }

  /**
   * Frees the links that have become faster since the last call from their backlog. Returns a function that gives
   * the time by which a link's messages in flight must now arrive, or undefined if no setting has changed.
   */
  release(now: number): ((from: string, to: string) => number | undefined) | undefined {
    if (this.released.version === this.version) return undefined;
    const { defaults, rules, links } = this.released.settings;
    this.released = { version: this.version, settings: this.save() };
    const own = new Map(links.map(({ from, to, settings }) => [`${from} ${to}`, settings]));
    const dueAt = (from: string, to: string) => {
      const was = own.get(`${from} ${to}`) ?? ruledSettings({ defaults, rules }, from, to);
      const is = this.settings(from, to);
      const isFaster =
        is.delayUs + is.jitterUs < was.delayUs + was.jitterUs ||
        is.reorderPermille < was.reorderPermille ||
        is.bytesPerSecond > was.bytesPerSecond;
      return isFaster ? now + Math.max(MIN_DELAY_US, is.delayUs) : undefined;
    };
    for (const link of this.links) link.release(now, (to) => dueAt(link.from, to));
    return dueAt;
  }

  /** The links that will drop more of their next messages than `dropFirst`. */
  dropping(): readonly Link[] {
    if (!this.hasDropped) return [];
    return this.links.filter(({ dropNext }) => dropNext > this.dropFirst);
  }

  /** The links whose settings differ from what `defaults` and `rules` give them, in order of first use. */
  changed(): NetworkSettings['links'] {
    return this.links.flatMap(({ from, to, settings }) =>
      settings && !sameSettings(settings, ruledSettings(this, from, to))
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

  private find(from: string, to: string): Link | undefined {
    return this.bySender.get(from)?.get(to);
  }

  private link(from: string, to: string): Link {
    let link = this.find(from, to);
    if (!link) {
      link = new Link(this.seed, from, to);
      link.dropNext = link.dropCount = this.dropFirst;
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
    delays.push(this.defaults.delayUs, DEFAULT_LINK.delayUs);
    for (const { change } of this.rules) delays.push(change.delayUs ?? Infinity);
    const least = delays.reduce((a, b) => Math.min(a, b));
    return Math.max(MIN_DELAY_US, least);
  }
}

function ruledSettings(
  { defaults, rules }: Pick<NetworkSettings, 'defaults' | 'rules'>,
  from: string,
  to: string,
): LinkSettings {
  let settings = defaults;
  for (const rule of rules)
    if (rule.from.has(from) && rule.to.has(to)) settings = { ...settings, ...rule.change };
  return settings;
}

/** A rule without the settings that `change` replaces; none if that leaves nothing. */
function without(rule: GroupRule, change: Partial<LinkSettings>): GroupRule[] {
  const rest = Object.entries(rule.change).filter(([key]) => !(key in change));
  return rest.length > 0 ? [Object.freeze({ ...rule, change: Object.fromEntries(rest) })] : [];
}

function changed(settings: LinkSettings, change: Partial<LinkSettings>): LinkSettings {
  return Object.freeze({ ...settings, ...change });
}

export function sameSettings(a: LinkSettings, b: LinkSettings): boolean {
  return (Object.keys(DEFAULT_LINK) as (keyof LinkSettings)[]).every((key) => a[key] === b[key]);
}
