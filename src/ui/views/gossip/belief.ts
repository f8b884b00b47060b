/** What one machine thinks of another, out of its member list, and the same in words. */
import type { GossipXray, XrayBelief } from '../../../api';
import { formatAgo } from '../../state/virtual-time';

export type MemberStatus = 'self' | 'alive' | 'suspect' | 'dead' | 'left' | 'unknown';

export interface Opinion {
  readonly standing: MemberStatus;
  readonly belief: XrayBelief | undefined;
}

/** An engine has a new name after each start: of several at one address the living one counts, or the last. */
export function opinionOf(viewer: GossipXray, address: string): Opinion {
  const known = viewer.beliefs.filter((belief) => belief.address === address);
  const belief =
    known.find(({ state }) => state === 'alive' || state === 'suspect') ??
    known.toSorted((a, b) => b.changedAt - a.changedAt)[0];
  if (viewer.address === address) return { standing: 'self', belief };
  return { standing: belief?.state ?? 'unknown', belief };
}

/** Few letters for a cell, or still fewer. */
export function shortWords({ standing, belief }: Opinion, now: number, brief = false): string {
  if (standing === 'self') return 'itself';
  if (standing === 'unknown') return brief ? 'none' : 'not known';
  const endsAt = belief?.suspicion?.endsAt;
  if (standing !== 'suspect' || endsAt === undefined) return standing;
  return brief ? formatAgo(endsAt - now) : `dead in ${formatAgo(endsAt - now)}`;
}

/** A sentence for the line below the grid. `nameAt` finds the machine of an address. */
export function sentence(
  viewer: string,
  about: string,
  { standing, belief }: Opinion,
  now: number,
  nameAt: (address: string) => string,
): string {
  if (!belief) return `${viewer} does not know ${about}: it never met it, or has struck it off.`;
  const number = `Incarnation ${belief.incarnation}.`;
  if (standing === 'self') {
    const denied = belief.incarnation - 1;
    const times = denied === 1 ? 'once' : `${denied} times`;
    return `${viewer} itself. ${number} ${
      denied === 0
        ? 'It has not had to deny anything yet.'
        : `It has denied ${times} that it is in trouble, each time under a higher number.`
    }`;
  }
  const heard =
    belief.heardFrom === '' ? 'found out itself' : `heard it from ${nameAt(belief.heardFrom)}`;
  const since = `${formatAgo(now - belief.changedAt)} ago`;
  if (standing === 'alive') return `${viewer} takes ${about} for alive (${heard}). ${number}`;
  if (standing === 'left') return `${viewer} knows that ${about} said goodbye ${since}. ${number}`;
  if (standing === 'dead')
    return `${viewer} gave ${about} up ${since} (${heard}): nobody denied it in time. ${number}`;
  const { suspicion } = belief;
  const voices = suspicion ? `${suspicion.accusers.length} of ${suspicion.needed}` : 'some';
  return (
    `${viewer} suspects ${about} since ${since} (${heard}). ${voices} accusers that make the wait ` +
    `shortest; a denial with a higher incarnation than ${belief.incarnation} would end it.`
  );
}
