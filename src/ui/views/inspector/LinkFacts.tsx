/** Details of one link: its state in both directions, and its recent messages. */
import { inContext, t } from '../../../i18n';
import { linkBetween, type LinkFacts as Link } from '../../../model';
import { useModel, useCluster } from '../../state/cluster-store';
import { select } from '../../state/page-store';
import { formatClock } from '../../state/virtual-time';
import { actionsOn } from '../menu/object-actions';
import { Actions, Facts } from '../parts/Facts';

const SHOWN = 12;

interface Props {
  readonly from: string;
  readonly to: string;
}

export function LinkFacts({ from, to }: Props) {
  const there = useModel(({ network }) => linkBetween(network, from, to));
  const back = useModel(({ network }) => linkBetween(network, to, from));
  const flights = useCluster((s) => s.flights);
  const recent = flights
    .filter((f) => (f.from === from && f.to === to) || (f.from === to && f.to === from))
    .slice(-SHOWN)
    .toReversed();
  return (
    <>
      <h2>{t`${from} and ${to}`}</h2>
      <Facts
        facts={[
          [t`${from} to ${to}`, wordsOf(there)],
          [t`${to} to ${from}`, wordsOf(back)],
        ]}
      />
      <h3>{t`Recent messages`}</h3>
      <ol className="inspector-list">
        {recent.map((flight) => (
          <li key={flight.id}>
            <time>{formatClock(flight.sentAt).slice(3)}</time> {flight.from}: {flight.channel}{' '}
            <button type="button" onClick={() => select({ kind: 'flight', flight })}>
              {flight.label === '' ? t`message` : flight.label}
            </button>
            {flight.arrivesAt === undefined && ` (${t`dropped`})`}
          </li>
        ))}
      </ol>
      <Actions actions={actionsOn({ kind: 'link', from, to })} />
    </>
  );
}

function wordsOf(link: Link | undefined): string {
  if (!link) return inContext('link')`healthy`;
  if (link.isCut && link.lossPermille < 1000) return inContext('link')`cut`;
  const delay = link.delayUs < 1000 ? `${link.delayUs} µs` : t`${link.delayUs / 1000} ms`;
  const percent = link.lossPermille / 10;
  return percent > 0 ? `${delay}, ${t`${percent}% loss`}` : delay;
}
