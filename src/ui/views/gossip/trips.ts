/** Gossip messages as the picture draws them: slowed down, with each reply after the message it answers. */
import { flightName } from '../flight-words';
import { t } from '../../../i18n';
import type { Flight } from '../../../host';
import type { Model } from './model';
import { HOP_US, arrivalsOf } from './rumor';

export interface Trip {
  readonly from: string;
  readonly to: string;
  readonly isLost: boolean;
  readonly kind: 'probe' | 'ack' | 'rumor' | 'packet';
  /** True for the messages of an indirect probe. */
  readonly isIndirect: boolean;
  readonly label: string;
  readonly startsAt: number;
  readonly endsAt: number;
}

/** Real engines report only packets. Retransmitted rumors and NetworkDB updates would hide the probes. */
function kindOf({ label }: Flight): Trip['kind'] | undefined {
  if (/^ping( for)?$/.test(label)) return 'probe';
  if (/^(ack|ack for|nack)$/.test(label)) return 'ack';
  return /packets?$/.test(label) ? 'packet' : undefined;
}

/** The probes and their answers. Each trip takes at least `minUs` of virtual time. */
export function tripsOf(flights: readonly Flight[], minUs: number): Trip[] {
  const arrivals = new Map<string, Trip>();
  return flights.flatMap((flight) => {
    const { channel, from, to, label, sentAt, arrivesAt } = flight;
    const kind = channel === 'gossip' ? kindOf(flight) : undefined;
    if (!kind) return [];
    const trigger = arrivals.get(`${from} ${sentAt}`);
    const startsAt = trigger?.endsAt ?? sentAt;
    const trip: Trip = {
      from,
      to,
      kind,
      label: flightName(flight),
      isLost: arrivesAt === undefined,
      isIndirect: label.endsWith(' for') || label === 'nack' || trigger?.isIndirect === true,
      startsAt,
      endsAt: startsAt + Math.max(minUs, (arrivesAt ?? sentAt) - sentAt),
    };
    if (arrivesAt !== undefined) arrivals.set(`${to} ${arrivesAt}`, trip);
    return [trip];
  });
}

/** The messages that told a node the latest rumor for the first time. */
export function rumorTripsOf({ rumor, nameAt }: Model): Trip[] {
  if (!rumor) return [];
  const arrivals = arrivalsOf(rumor);
  return rumor.hearers.flatMap(({ name, address, from }): Trip[] => {
    const endsAt = arrivals.get(address);
    if (!from || endsAt === undefined) return [];
    const message = { kind: 'rumor', label: t`rumor`, isLost: false, isIndirect: false } as const;
    return [{ ...message, from: nameAt(from), to: name, startsAt: endsAt - HOP_US, endsAt }];
  });
}
