/** The load inside a task or container: words about its queue, a bar for how busy it is, and what limits it. */
import type { RequestLoad } from '../../../api/index.ts';
import { IDLE } from '../../../model/cluster/load.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { useModel } from '../../state/cluster-store.ts';
import {
  workTexts,
  cpuTexts,
  gaveUpText,
  loadText,
  queueOf,
  stillWaiting,
  waitText,
} from './load-words.ts';
import './load.css';

export interface GaugeProps {
  /** The container's ID. The gauge is also the description with the ID `load-ID`. */
  readonly id: string;
  /** The name of its service or, without one, its own. */
  readonly owner: string;
  readonly width: number;
  /** The room for words about the queue. With too little, its length is shown beside the name. */
  readonly queueHeight: number;
  /** The room for the rate of answers, beside the name. */
  readonly beside: number;
  /** A card whose state is unusual shows that instead. */
  readonly hasCaption: boolean;
}

const LINE = 16;

const firstWithin = (width: number, texts: readonly string[]) =>
  texts.find((text) => textWidth(text) <= width);

/** The gauge selects its own facts, so that their frequent changes redraw nothing else. */
export function Gauge({ id, owner, width, queueHeight, beside, hasCaption }: GaugeProps) {
  const load = useModel((model) => model.load.containers[id] ?? IDLE);
  // The clients' requests have marks of their own, but those of other containers don't.
  const isDrawn = useModel(({ inFlight }) =>
    inFlight.waiting.some(({ place: { name } }) => name === owner || name?.startsWith(`${owner}.`)),
  );
  const hasQueue = queueHeight >= LINE;
  const queue = hasQueue || isDrawn ? undefined : queueOf(load);
  return (
    <div className="load-gauge" data-limit={load.limit}>
      <div id={`load-${id}`} hidden>
        {loadText(load)}
      </div>
      {hasQueue && (
        <Queue queue={queueOf(load)} isDrawn={isDrawn} width={width} height={queueHeight} />
      )}
      <div className="load-rate" data-queue={queue !== undefined}>
        {firstWithin(
          beside,
          queue ? [waitText(queue), String(stillWaiting(queue))] : workTexts(load),
        )}
      </div>
      <div className="load-bar" data-object={`load:${owner}`}>
        <div style={{ scale: `${load.busy} 1` }} />
      </div>
      {hasCaption && <div className="load-caption">{firstWithin(width, cpuTexts(load))}</div>}
    </div>
  );
}

interface QueueProps extends Record<'width' | 'height', number> {
  readonly queue: RequestLoad | undefined;
  readonly isDrawn: boolean;
}

/** The server's own view of its queue, which includes the requests of clients that have given up. */
function Queue({ queue, isDrawn, width, height }: QueueProps) {
  const waits = queue && !isDrawn ? waitText(queue) : '';
  const gaveUp = queue ? gaveUpText(queue) : '';
  return (
    <div className="load-queue" style={{ height }}>
      <strong>{waits}</strong>
      {textWidth(`${waits} ${gaveUp}`) <= width && <em>{gaveUp}</em>}
    </div>
  );
}
