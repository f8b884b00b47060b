/** The simulation speeds that the timeline and Search offer. */
import { formatNumber, localized, t } from '../../../i18n/index.ts';
import { host } from '../../state/cluster.ts';

export const SPEEDS = localized(
  () =>
    [
      { speed: 0.1, label: `${formatNumber(0.1, 1)}×`, hint: t`slow motion` },
      { speed: 1, label: '1×', hint: t`real time` },
      { speed: 10, label: '10×', hint: t`fast-forward` },
      { speed: Infinity, label: t`max`, hint: t`as fast as possible` },
    ] as const,
);

export function runAt(speed: number): void {
  host().setSpeed(speed);
  host().resume();
}
