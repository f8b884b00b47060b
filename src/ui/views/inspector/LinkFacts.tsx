/** Details of one link: its state in both directions, and its recent messages. */
import type { ActiveFault } from '../../../api/index.ts';
import { inContext, t } from '../../../i18n/index.ts';
import { faultsOnLink, linkBetween, type LinkFacts as Link } from '../../../model/index.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import { select } from '../../state/page-store.ts';
import { formatClock } from '../../state/virtual-time.ts';
import { otherActionsOn } from '../menu/object-actions.ts';
import { useFaults } from '../faults/use-faults.ts';
import { Actions, Facts } from '../parts/Facts.tsx';
import { faultText } from '../words/fault-words.ts';
import { Faults } from './Faults.tsx';

const SHOWN = 12;

interface Props {
  readonly from: string;
  readonly to: string;
}

export function LinkFacts({ from, to }: Props) {
  const there = useModel(({ network }) => linkBetween(network, from, to));
  const back = useModel(({ network }) => linkBetween(network, to, from));
  const faults = useFaults();
  const target = { kind: 'link', from, to } as const;
  const flights = useCluster((s) => s.flights);
  const recent = flights
    .filter((f) => (f.from === from && f.to === to) || (f.from === to && f.to === from))
    .slice(-SHOWN)
    .toReversed();
  return (
    <>
      <h2>{t`${from} and ${to}`}</h2>
      <Faults target={target} />
      <Facts
        facts={[
          [t`${from} to ${to}`, wordsOf(there, faultsOnLink({ faults }, from, to))],
          [t`${to} to ${from}`, wordsOf(back, faultsOnLink({ faults }, to, from))],
        ]}
      />
      <Actions actions={otherActionsOn(target)} />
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
    </>
  );
}

function wordsOf(link: Link | undefined, faults: readonly ActiveFault[]): string {
  if (faults.length > 0) return faults.map(faultText).join(', ');
  if (!link) return inContext('link')`healthy`;
  if (link.isCut) return inContext('link')`cut`;
  return link.delayUs < 1000 ? `${link.delayUs} µs` : t`${link.delayUs / 1000} ms`;
}
