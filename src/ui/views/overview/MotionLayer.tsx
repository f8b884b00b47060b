/** The layer above the nodes, on which requests and protocol messages move without any React rendering. */
import { useStoreApi } from '@xyflow/react';
import { use, useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import type { Flight } from '../../../host';
import { useIsStill } from '../../kit/theme/use-is-still';
import { ClusterSource } from '../../state/cluster-store';
import { lastChange } from '../../state/command-store';
import { useIsLate } from '../../state/pace';
import { usePage } from '../../state/page-store';
import { isAdvancing } from '../../state/virtual-time';
import { useChosenRequest } from '../request/chosen';
import { DotLayer } from './dot-layer';
import type { Point } from './layout';
import { Marks } from './marks';
import { motionOf, timeOf } from './motion';
import type { Places } from './picture';
import { TripLog } from './trip-log';
import { requestTrip } from './trips';

/** Flow is expensive without a GPU, and doesn't need every frame. */
const FLOW_FRAME_MS = 40;

export type FindMessages = () => readonly { readonly flight: Flight; readonly at: Point }[];

interface Props {
  readonly places: Places;
  /** Receives a function that lists the drawn messages, so that the scene can tell which one was clicked. */
  readonly messagesRef: RefObject<FindMessages | undefined>;
}

export function MotionLayer({ places, messagesRef }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const dotParent = useRef<HTMLDivElement>(null);
  const log = useRef(new TripLog());
  const redraw = useRef<() => void>(undefined);
  const currentPlaces = useEffectEvent(() => places);
  const cluster = use(ClusterSource);
  const flow = useStoreApi();
  const theme = usePage((s) => s.theme);
  const isStill = useIsStill();

  useEffect(() => {
    const [marks, parent] = [new Marks(canvas.current!), dotParent.current!];
    const dots = new DotLayer(parent);
    let [setting, clockNow]: [readonly unknown[], number] = [[], 0];
    let timer: ReturnType<typeof setTimeout> | undefined;
    let [isScheduled, isStopped] = [false, false];
    const draw = () => {
      isScheduled = false;
      if (isStopped) return;
      clearTimeout(timer);
      const [state, places, isLate] = [cluster.getState(), currentPlaces(), useIsLate.getState()];
      const { width, height, transform } = flow.getState();
      const [dx, dy, scale] = transform;
      const project = ({ x, y }: Point) => ({ x: x * scale + dx, y: y * scale + dy });
      const { now, stretch } = timeOf(state);
      const rate = state.clock.paused ? 0 : stretch * 1000;
      const own = lastChange()?.id;
      const trips = log.current.advance(state, now, stretch, isLate);
      const motion = motionOf(state, trips, own, isStill);

      // Dots that are under way don't follow a seek, or a change of the speed or the view.
      const next = [rate, dx, dy, scale, places.grid];
      if (rate === 0 || state.clock.now < clockNow || next.some((one, i) => one !== setting[i]))
        dots.clear();
      [setting, clockNow] = [next, state.clock.now];
      dots.show(motion.dots, { now, rate, routeOf: (dot) => dot.route(places)?.map(project) });

      const chosen = useChosenRequest.getState().request;
      const path = chosen ? requestTrip(chosen) : log.current.lastOf(own);
      const flights = motion.isFlow ? state.flights : [];
      const phase = isLate ? 0 : now / stretch;
      marks.draw({ places, project, width, height, path, failed: motion.failed, flights, phase });

      const untilMs = Math.ceil((motion.until - now) / rate);
      const waitMs = motion.isFlow && !isLate ? FLOW_FRAME_MS : untilMs;
      // Without updates, as in a picture that is out of view, virtual time soon stands still.
      if (rate > 0 && waitMs < Infinity && isAdvancing(state)) timer = setTimeout(draw, waitMs);
    };
    // Asking for an animation frame would cost one, even if nothing is drawn.
    const schedule = () => {
      if (!isScheduled) queueMicrotask(draw);
      isScheduled = true;
    };
    redraw.current = schedule;
    messagesRef.current = () =>
      dots
        .at(timeOf(cluster.getState()).now)
        .flatMap(({ dot: { flight }, at }) => (flight ? { flight, at } : []));
    schedule();
    const stops = [cluster, useChosenRequest, flow].map((store) => store.subscribe(schedule));
    return () => {
      for (const stop of stops) stop();
      isStopped = true;
      clearTimeout(timer);
      parent.replaceChildren();
      messagesRef.current = undefined;
    };
  }, [messagesRef, cluster, flow, theme, isStill]);
  useEffect(() => redraw.current?.(), [places]);

  return (
    <div className="motion-layer" dir="ltr" aria-hidden>
      <canvas ref={canvas} />
      <div ref={dotParent} />
    </div>
  );
}
