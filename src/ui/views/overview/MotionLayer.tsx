/** The layer above the nodes, on which requests and protocol messages move. */
import { useViewportStore } from '@xyflow/react';
import { useImperativeHandle, useMemo, type Ref } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Flight } from '../../../host/index.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { lastChange } from '../../state/command-store.ts';
import { hasRequests, useMoment } from '../marks/moment.ts';
import { Motion } from '../marks/Motion.tsx';
import { figureOf } from '../marks/sprites.ts';
import type { Point } from '../marks/ways.ts';
import { selectScene } from '../swarm/model.ts';
import { messageSprites, messagesUnderWay } from './messages.ts';
import { hasPorts, type Places } from './picture.ts';
import { RequestPath } from './RequestPath.tsx';
import { waysOf } from './trips.ts';

/** The message under way that is near a point of the layer. */
export type MessageFinder = (point: Point) => Flight | undefined;

interface Props {
  readonly places: Places;
  readonly finder: Ref<MessageFinder>;
}

const NEAR_PX = 8;

export function MotionLayer({ places, finder }: Props) {
  const view = useViewportStore((s) => s.transform);
  const facts = useModel(({ inFlight }) => inFlight);
  const dead = useModel(
    useShallow(({ nodes }) => nodes.flatMap(({ name, power }) => (power === 'on' ? [] : name))),
  );
  const flights = useCluster(useShallow(messagesUnderWay));
  const moment = useMoment((state) => flights.length > 0 || hasRequests(state));
  // A new command arrives with an update of the cluster.
  const own = useCluster(() => lastChange()?.id);
  const isPublished = useCluster((state) => hasPorts(selectScene(state)));
  const ways = useMemo(() => waysOf(places, isPublished), [places, isPublished]);
  const messages = useMemo(
    () => messageSprites(flights, places, moment.stretch, own),
    [flights, places, moment.stretch, own],
  );
  useImperativeHandle(finder, () => (point) => {
    const [x, y, scale] = view;
    const now = moment.now + 1000 * moment.speed * (performance.now() - (moment.atMs ?? 0));
    const near = messages.flatMap((message) => {
      const at = figureOf(message, now, 1);
      const distance = at && Math.hypot(at.x * scale + x - point.x, at.y * scale + y - point.y);
      return distance !== undefined && distance <= NEAR_PX ? { distance, message } : [];
    });
    return near.toSorted((a, b) => a.distance - b.distance)[0]?.message.flight;
  });
  return (
    <Motion
      facts={facts}
      ways={ways}
      dead={dead}
      moment={moment}
      view={view}
      messages={messages}
      hasWhy
    >
      <RequestPath places={places} ways={ways} />
    </Motion>
  );
}
