/** The spread of the latest rumor compared with theory. */
import { useMemo } from 'react';
import { rich } from '../../kit/language.ts';
import { form, formatList, formatNumber, plural, t } from '../../../i18n/index.ts';
import { OnlySimulated } from '../parts/OnlySimulated.tsx';
import { currentMode } from '../../state/cluster.ts';
import { Curve } from '../spread/Curve.tsx';
import type { Model } from './model.ts';
import { rumorText, timesOf, type Rumor } from './rumor.ts';
import { theoryOf } from '../spread/theory.ts';

/** In a smaller cluster, one round reaches every node. */
const MIN_CHART_NODES = 4;

export function Spread({ model: { rumor, nameAt } }: { readonly model: Model }) {
  const isReal = currentMode() === 'real';
  const times = rumor && timesOf(rumor);
  const audience = rumor?.audience ?? 0;
  const theory = useMemo(() => theoryOf(audience), [audience]);
  const end = Math.ceil(Math.max(1, ...(times ?? [])));
  const { incarnation = 1 } = rumor?.about ?? {};
  const news = rumor && <strong>{rumorText(rumor, nameAt(rumor.about.address))}</strong>;
  return (
    <>
      {rumor && times && (
        <p>
          {incarnation > 1
            ? rich`Latest rumor: ${news} (incarnation ${incarnation}).`
            : rich`Latest rumor: ${news}.`}{' '}
          {describeSpread(rumor)}
        </p>
      )}
      {times && rumor.audience >= MIN_CHART_NODES ? (
        <Curve
          title={t`Nodes that know`}
          times={times}
          total={audience}
          now={end}
          end={end}
          color="--violet"
          theory={theory.shareAt}
        />
      ) : (
        <p>{t`A node passes each rumor on to three random peers, five times a second.`}</p>
      )}
      {isReal && (
        <OnlySimulated>{t`A real engine logs only the state of each member. Its probes and timeouts are not visible.`}</OnlySimulated>
      )}
    </>
  );
}

/** "It started at node1 and reached 5 more in 0.21 s." */
function describeSpread({ hearers, startedAt }: Rumor): string {
  const origins = hearers.filter(({ from }) => from === '').map(({ name }) => name);
  const told = hearers.filter(({ from }) => from !== '');
  const count = told.length;
  const origin = origins.length > 3 ? t`${origins.length} nodes` : formatList(origins);
  const seconds = formatNumber(
    Math.max(0.01, ((told.at(-1)?.at ?? 0) - startedAt!) / 1_000_000),
    2,
  );
  if (origins.length === 0)
    return plural(
      count,
      form`It reached ${count} node within ${seconds} s.`,
      form`It reached ${count} nodes within ${seconds} s.`,
    );
  if (count === 0)
    return origins.length > 1
      ? t`It started independently at ${origin}.`
      : t`It started at ${origin}.`;
  return origins.length > 1
    ? t`It started independently at ${origin} and reached ${count} more within ${seconds} s.`
    : t`It started at ${origin} and reached ${count} more within ${seconds} s.`;
}
