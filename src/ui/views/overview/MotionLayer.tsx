/** The layer above the nodes, on which requests and protocol messages move without any React rendering. */
import { useStoreApi } from '@xyflow/react';
import { use, useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import { useIsStill } from '../../kit/theme/use-is-still';
import { ClusterSource } from '../../state/cluster-store';
import { usePage } from '../../state/page-store';
import { useChosenRequest } from '../request/chosen';
import { MotionPlayer } from './motion-player';
import type { Places } from './picture';

interface Props {
  readonly places: Places;
  /** Receives the player, so that the scene can tell which message was clicked. */
  readonly playerRef: RefObject<MotionPlayer | undefined>;
}

export function MotionLayer({ places, playerRef }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const cluster = use(ClusterSource);
  const flow = useStoreApi();
  const theme = usePage((s) => s.theme);
  const isReduced = useIsStill();
  const read = useEffectEvent(() => ({
    state: cluster.getState(),
    view: flow.getState(),
    places,
    isReduced,
  }));

  useEffect(() => {
    const player = new MotionPlayer(canvas.current!, () => read());
    playerRef.current = player;
    player.schedule();
    const stops = [cluster, useChosenRequest, flow].map((one) => one.subscribe(player.schedule));
    return () => {
      for (const stop of stops) stop();
      player.stop();
      playerRef.current = undefined;
    };
  }, [playerRef, cluster, flow, theme]);
  useEffect(() => playerRef.current?.schedule(), [playerRef, places, isReduced]);

  return (
    <div className="motion-layer" aria-hidden>
      <canvas ref={canvas} />
    </div>
  );
}
