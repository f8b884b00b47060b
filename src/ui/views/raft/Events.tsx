/** Recent elections, votes and changes of leader, newest first. */
import { t } from '../../../i18n/index.ts';
import { statementText } from '../../../model/story/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { formatClock } from '../../state/virtual-time.ts';

const SHOWN = 40;
const KINDS = ['campaigns', 'votes', 'wins', 'steps-down', 'down', 'back'];

export function Events() {
  const story = useCluster((s) => s.story);
  const events = story.filter(({ fact }) => KINDS.includes(fact.kind)).slice(-SHOWN);
  if (events.length === 0) return <p>{t`No elections yet.`}</p>;
  return (
    <ol className="raft-events" aria-live="polite">
      {events.toReversed().map((event, i) => (
        <li key={`${event.at}-${events.length - i}`} data-kind={event.fact.kind}>
          <time>{formatClock(event.at).slice(3, 10)}</time> {statementText(event)}
        </li>
      ))}
    </ol>
  );
}
