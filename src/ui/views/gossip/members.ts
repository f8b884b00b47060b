/** Gossip membership: each node's member list, and the state that a group of nodes agrees on. */
import { t } from '../../../i18n/index.ts';
import type { GossipScreen, GossipXray, XrayBelief } from '../../../api/index.ts';
import { formatAgo } from '../../state/virtual-time.ts';

/** An entry in a member list. A real engine reports only the name, address and state. */
export type Member = Pick<XrayBelief, 'name' | 'address' | 'state'> & Partial<XrayBelief>;

/** A node that takes part in gossip. */
export interface Viewer {
  readonly name: string;
  readonly address: string;
  /** The node's member list, by address. */
  readonly members: ReadonlyMap<string, Member>;
  /** Probes and timings. Missing for real engines, and for most nodes of a large cluster. */
  readonly xray: GossipXray | undefined;
}

export type NameAt = (address: string) => string;

export function viewerOf(
  { name, address }: Pick<Viewer, 'name' | 'address'>,
  source: GossipXray | GossipScreen,
): Viewer {
  const xray = 'beliefs' in source ? source : undefined;
  const members = new Map<string, Member>();
  for (const member of 'beliefs' in source ? source.beliefs : source.members)
    members.set(member.address, currentOf(members.get(member.address) ?? member, member));
  return { name, address, members, xray };
}

const isLiving = ({ state }: Member) => state === 'alive' || state === 'suspect';

/** An engine gets a new gossip name on every start. Of two at one address, the living or newer one counts. */
function currentOf(a: Member, b: Member): Member {
  if (isLiving(a) !== isLiving(b)) return isLiving(a) ? a : b;
  return (b.changedAt ?? 0) > (a.changedAt ?? 0) ? b : a;
}

export const SEVERITY = { alive: 0, suspect: 1, dead: 2, left: 3 } as const;

/** SWIM's precedence: the higher incarnation wins, then the more severe state. */
export function compareEntries(a: Member, b: Member): number {
  return (a.incarnation ?? 0) - (b.incarnation ?? 0) || SEVERITY[a.state] - SEVERITY[b.state];
}

/** The entry for `address` that wins among these nodes. Of several suspicions, the one that expires first. */
export function verdictOf(viewers: readonly Viewer[], address: string): Member | undefined {
  const byName = new Map<string, Member>();
  const endOf = ({ suspicion }: Member) => suspicion?.endsAt ?? 0;
  for (const viewer of viewers) {
    const entry = viewer.members.get(address);
    if (!entry) continue;
    const best = byName.get(entry.name);
    const isSooner = best && entry.suspicion && (!best.suspicion || endOf(entry) < endOf(best));
    if (!best || (compareEntries(entry, best) || Number(isSooner ?? false)) > 0)
      byName.set(entry.name, entry);
  }
  return byName.size === 0 ? undefined : [...byName.values()].reduce(currentOf);
}

/** The fraction of the suspicion timeout that is left; undefined if the timeout is unknown. */
export function timeoutLeft(member: Member | undefined, now: number): number | undefined {
  if (!member?.suspicion || member.changedAt === undefined) return undefined;
  const { endsAt } = member.suspicion;
  return Math.min(1, Math.max(0, (endsAt - now) / Math.max(1, endsAt - member.changedAt)));
}

/** "3.5 s" until a suspect is declared dead. */
export function countdownOf(member: Member | undefined, now: number): string | undefined {
  return member?.suspicion && formatAgo(member.suspicion.endsAt - now);
}

export const openProbe = (viewer: Viewer | undefined) =>
  viewer?.xray?.probe?.outcome === 'open' ? viewer.xray.probe : undefined;

/** The grounds for one entry of a node's member list. */
export function describeEntry(entry: Member, now: number, nameAt: NameAt): string {
  const { state, heardFrom, suspicion } = entry;
  return [
    heardFrom === '' && state !== 'alive' && t`It detected this itself.`,
    heardFrom && t`It heard this from ${nameAt(heardFrom)}.`,
    entry.incarnation !== undefined && t`Incarnation ${entry.incarnation}.`,
    suspicion && t`The suspicion ends in ${countdownOf(entry, now)}.`,
    suspicion &&
      t`Suspected by ${suspicion.accusers.length} of the ${suspicion.needed} needed for the shortest timeout.`,
  ]
    .filter(Boolean)
    .join(' ');
}
