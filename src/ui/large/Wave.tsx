/**
 * A rolling update as a wave through a service's tasks. It has a band of its own, because Swarm replaces tasks
 * without regard to racks, so on the map each batch is scattered.
 */
import { useEffect, useRef } from 'react';
import type { ServiceCounts } from '../../host';
import { usePage } from '../state/page-store';
import { useSize } from '../views/layers/use-size';
import { paint } from './paint';
import { waveOf } from './wave-plan';
import { formatCount } from './words';

export function Wave({ service, current, starting, old }: ServiceCounts) {
  const [ref, space] = useSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = usePage((s) => s.theme);
  const [updated, changing, waiting] = [current.length, starting.length, old.length];
  useEffect(() => {
    if (!space) return;
    const { marks, ...plan } = waveOf(updated, changing, waiting, space);
    paint(canvas.current!, plan, { marks });
  }, [updated, changing, waiting, space, theme]);
  return (
    <figure className="racks-wave">
      <figcaption>
        <b>Tasks of {service.Spec.Name}, in update order</b>{' '}
        <span>
          {formatCount(updated)} updated, {formatCount(changing)} starting, {formatCount(waiting)}{' '}
          old
        </span>
      </figcaption>
      <div ref={ref}>
        <canvas ref={canvas} />
      </div>
    </figure>
  );
}
