/** A still in the gallery's player, with the stage's motion of requests and timers. */
import { useEffect, useState } from 'react';
import { useIsStill } from '../../kit/theme/use-is-still.ts';
import { AppPicture } from '../../views/app/AppPicture.tsx';
import type { Layout } from '../../views/app/layout.ts';
import { MovingScene } from '../../views/diagram/LiveScene.tsx';
import { ScenePicture } from '../../views/diagram/ScenePicture.tsx';
import { Motion } from '../../views/marks/Motion.tsx';
import { LEAD_US, repeated, rewound } from './still-motion.ts';
import type { Still } from './stills.ts';

interface Props {
  readonly still: Still;
  readonly isNarrow: boolean;
}

/** The painter moves the requests between two of these. */
const STEP_MS = 125;

export function MovingStill({ still: { scene, view, highlight }, isNarrow }: Props) {
  const isStill = useIsStill();
  const [startMs] = useState(() => performance.now());
  const [atMs, setAtMs] = useState(startMs);
  const us = Math.round((atMs - startMs) * 1000);
  const { app } = scene;
  const inFlight = app?.marks ?? scene.inFlight;
  const isMoving = !isStill && (us < LEAD_US || inFlight !== undefined);
  useEffect(() => {
    if (!isMoving) return undefined;
    const timer = setInterval(() => setAtMs(performance.now()), STEP_MS);
    return () => clearInterval(timer);
  }, [isMoving]);
  if (isStill)
    return <ScenePicture scene={scene} view={view} highlight={highlight} isNarrow={isNarrow} />;
  const now = app?.now ?? scene.now ?? 0;
  const facts = inFlight && repeated(inFlight, now, us);
  const moment = { now: now + us, atMs, speed: 1, stretch: 1 };
  if (app) {
    const layer = (layout: Layout) => (
      <Motion facts={facts!} ways={layout.ways} dead={[]} moment={moment} view={layout} />
    );
    return (
      <div className="scene-live">
        <div className="scene-picture">
          <AppPicture map={app} highlight={highlight} isNarrow={isNarrow} layer={layer} />
        </div>
      </div>
    );
  }
  return (
    <MovingScene
      scene={rewound(scene, Math.max(0, LEAD_US - us))}
      facts={facts}
      moment={moment}
      view={view}
      highlight={highlight}
      isNarrow={isNarrow}
    />
  );
}
