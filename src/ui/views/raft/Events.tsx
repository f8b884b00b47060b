/** Recent elections, votes and changes of leader, newest first. */
import { useCluster } from '../../state/cluster-store';
import { formatClock } from '../../state/virtual-time';

const SHOWN = 40;

export function Events() {
  const story = useCluster((s) => s.story);
  const events = story.filter((event) => event.kind !== 'commits').slice(-SHOWN);
  if (events.length === 0) return <p>No elections yet.</p>;
  return (
    <ol className="raft-events" aria-live="polite">
      {events.toReversed().map((event, i) => (
        <li key={`${event.at}-${event.node}-${events.length - i}`} data-kind={event.kind}>
          <time>{formatClock(event.at).slice(3, 10)}</time> {event.node} {event.text}
        </li>
      ))}
    </ol>
  );
}
