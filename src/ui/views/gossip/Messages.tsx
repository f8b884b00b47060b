/** The latest gossip messages. For real engines, only the number of packets per second is known. */
import { t } from '../../../i18n';
import { currentMode } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import { formatClock } from '../../state/virtual-time';
import { flightName } from '../flight-words';

const SHOWN = 12;

export function Messages() {
  const flights = useCluster((s) => s.flights);
  const latest = flights.filter(({ channel }) => channel === 'gossip').slice(-SHOWN);
  return (
    <>
      <p>
        {currentMode() === 'real'
          ? t`Real gossip is encrypted, so only packets are counted.`
          : t`The latest gossip messages, newest first.`}
      </p>
      <ol className="gossip-messages">
        {latest.toReversed().map((flight) => (
          <li key={flight.id}>
            <time>{formatClock(flight.sentAt).slice(6)}</time> {flight.from} → {flight.to}{' '}
            <strong translate="no">{flightName(flight)}</strong>{' '}
            {flight.arrivesAt === undefined && <b>{t`lost`}</b>}
          </li>
        ))}
      </ol>
    </>
  );
}
