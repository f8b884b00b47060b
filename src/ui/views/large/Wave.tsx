/**
 * A rolling update as a wave through a service's tasks. It has a band of its own, because Swarm replaces tasks
 * without regard to racks, so on the map each batch is scattered.
 */
import { useEffect, useMemo, useRef } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import type { ServiceFacts } from '../../../model/index.ts';
import { usePage } from '../../state/page-store.ts';
import { useSize } from '../../kit/use-size.ts';
import { paint } from './paint.ts';
import { waveOf } from './wave-plan.ts';

export function Wave({ name, current, running, desired }: ServiceFacts) {
  const [ref, space] = useSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = usePage((s) => s.theme);
  const updated = current;
  const changing = Math.max(0, desired - running);
  const waiting = running - current;
  const wave = useMemo(
    () => space && waveOf(updated, changing, waiting, space),
    [updated, changing, waiting, space],
  );
  useEffect(() => {
    if (wave) paint(canvas.current!, wave, wave);
  }, [wave, theme]);
  const perDot = Math.round(wave?.tasksPerDot ?? 1);
  return (
    <figure className="racks-wave">
      <figcaption>
        <span>
          <b>{t`Tasks of ${name}, in update order`}</b>
          {perDot > 1 && ` ${t`(about ${perDot} per dot)`}`}
        </span>{' '}
        <span>
          {t`${formatNumber(updated)} updated, ${formatNumber(changing)} starting, ${formatNumber(waiting)} old`}
        </span>
      </figcaption>
      <div ref={ref}>
        <canvas ref={canvas} />
      </div>
    </figure>
  );
}
