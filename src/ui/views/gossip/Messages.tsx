/**
 * The last gossip messages on the LAN: pings, acks, and pings that others make on request. Of real engines
 * only packets are seen, a second's worth at a time.
 */
import type { Flight } from '../../../host';
import { currentMode } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import { formatClock } from '../../state/virtual-time';

const SHOWN = 8;
const WORDS: Readonly<Record<string, string>> = {
  'ping for': 'asks for a ping',
  'ack for': 'passes the ack on',
  nack: 'got no ack either',
  'push/pull': 'swaps whole lists',
  suspect: 'tells of a suspicion',
  dead: 'tells of a death',
  alive: 'tells who is alive',
};

export function Messages() {
  const flights = useCluster((s) => s.flights);
  const gossip = flights.filter(({ channel }) => channel === 'gossip').slice(-SHOWN);
  return (
    <section>
      <h2>
        Messages{' '}
        <small>
          {currentMode() === 'real'
            ? 'packets on the LAN, encrypted'
            : 'one ping a second from each'}
        </small>
      </h2>
      <ol className="gossip-messages">
        {gossip.toReversed().map((flight) => (
          <li key={flight.id} data-lost={flight.arrivesAt === undefined}>
            <time>{formatClock(flight.sentAt).slice(6)}</time> {flight.from} → {flight.to}{' '}
            <em>{wordsOf(flight)}</em>
          </li>
        ))}
      </ol>
    </section>
  );
}

function wordsOf({ label, arrivesAt }: Flight): string {
  const words = WORDS[label] ?? label;
  return arrivesAt === undefined ? `${words}, lost` : words;
}
