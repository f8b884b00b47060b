/** Details of one message on the LAN, with actions that drop it. */
import { flightName } from '../words/flight-words.ts';
import { localized, t } from '../../../i18n/index.ts';
import type { Channel } from '../../../api/index.ts';
import type { Flight } from '../../../host/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { dropMessage } from '../../lab-state/swarm-moves.ts';
import { chaos } from '../../state/session.ts';
import { formatClock } from '../../state/virtual-time.ts';
import { Cause, Facts } from '../parts/Facts.tsx';

const CHANNELS: Readonly<Record<Channel, string>> = localized(() => ({
  raft: t`Raft: managers agree on the log.`,
  gossip: t`Gossip: nodes exchange membership and the addresses of tasks.`,
  dispatcher: t`Dispatcher: a node reports to a manager and receives its tasks.`,
  control: t`Control: an API call that a manager forwards to the leader.`,
  request: t`Application traffic.`,
}));

export function FlightFacts({ flight }: { readonly flight: Flight }) {
  const { from, to, channel, sentAt } = flight;
  const now = useCluster((s) => s.clock.now);
  const arrivesAt = useCluster(
    (s) => s.flights.find((f) => f.id === flight.id) ?? flight,
  ).arrivesAt;
  const isInFlight = arrivesAt !== undefined && arrivesAt > now;
  // untranslated: a chaos command
  const dropNext = () => void chaos(`drop ${from} to ${to}`);
  const end = arrivesAt === undefined ? t`never (dropped)` : formatClock(arrivesAt);
  return (
    <>
      <h2 translate="no">{flightName(flight) || channel}</h2>
      <p>{CHANNELS[channel]}</p>
      <Facts
        facts={[
          [t`From`, from],
          [t`To`, to],
          [t`Sent`, formatClock(sentAt)],
          [isInFlight ? t`Arrives` : t`Arrived`, end],
        ]}
      />
      <Cause id={flight.cause} />
      <div className="inspector-actions">
        <button
          type="button"
          disabled={!isInFlight}
          onClick={dropMessage(flight).run}
        >{t`Drop this message`}</button>
        <button type="button" onClick={dropNext}>{t`Drop the next message on this link`}</button>
      </div>
      {!isInFlight && (
        <p>{t`A message crosses the network in 0.2 ms. To catch one in flight, pause and step through the events, or add a delay to the link.`}</p>
      )}
    </>
  );
}
