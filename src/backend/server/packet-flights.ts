/**
 * Converts real packets into the messages that the page draws: one per second for each sender, receiver and
 * port, labeled with the packet count.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import type { Channel } from '../../api/index.ts';
import type { Flight, LinkState, RawUpdate } from '../../host/index.ts';
import type { Talk } from '../engine/cluster.ts';

export const NO_TRAFFIC: RawUpdate['traffic'] = {
  raft: 0,
  gossip: 0,
  dispatcher: 0,
  control: 0,
  request: 0,
};
/**
 * The travel time given to each message that the page draws between two nodes, long enough for it to be
 * visible.
 */
const ON_ITS_WAY_US = 1000;

function channelOf({ port, ofManagers }: Talk): Channel {
  if (port === 7946) return 'gossip';
  if (port === 4789) return 'request';
  return ofManagers ? 'raft' : 'dispatcher';
}

export class PacketFlights {
  private before: ReadonlyMap<string, number> | undefined;
  private lastId = 0;

  /**
   * Converts the traffic since the last poll into messages for the page to animate over the next second, and
   * into totals. The bridge counts packets before it drops them, so those on a cut link are marked as lost.
   */
  since(
    talks: readonly Talk[],
    now: number,
    links: readonly LinkState[],
  ): Pick<RawUpdate, 'flights' | 'traffic'> {
    const { before } = this;
    const key = ({ from, to, port }: Talk) => `${from} ${to} ${port}`;
    this.before = new Map(talks.map((talk) => [key(talk), talk.packets]));
    const traffic = { ...NO_TRAFFIC };
    if (!before) return { flights: [], traffic };
    const fresh = talks.flatMap((talk) => {
      const packets = talk.packets - (before.get(key(talk)) ?? 0);
      return packets > 0 ? [{ ...talk, packets }] : [];
    });
    const flights = fresh.map((talk, i): Flight => {
      const { from, to, packets } = talk;
      const sentAt = now + Math.round((i / fresh.length) * SECOND_US);
      const label = packets === 1 ? '1 packet' : `${packets} packets`;
      const channel = channelOf(talk);
      traffic[channel] += packets;
      const link = links.find((each) => each.from === from && each.to === to);
      const isLost = link !== undefined && (link.cut || link.lossPermille >= 1000);
      const arrivesAt = isLost ? undefined : sentAt + ON_ITS_WAY_US;
      return { id: ++this.lastId, from, to, channel, label, sentAt, arrivesAt, cause: 0 };
    });
    return { flights, traffic };
  }
}
