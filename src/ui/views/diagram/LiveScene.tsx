/** A scene in which requests move. */
import { useMemo, type ComponentProps } from 'react';
import { NOTHING_IN_FLIGHT, type InFlightFacts } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { LiveApp } from '../app/LiveApp.tsx';
import { useMoment, useTimerTime, type Moment } from '../marks/moment.ts';
import { Motion } from '../marks/Motion.tsx';
import { useShowsTimers } from '../parts/use-timers.ts';
import { HEIGHT, layOut, NARROW, WIDE } from './columns.ts';
import { planOf, type Plan } from './plan.ts';
import { hasWays, ScenePicture } from './ScenePicture.tsx';
import { deadIn, waysOf } from './ways.ts';

type Props = ComponentProps<typeof ScenePicture>;

interface MovingProps extends Props {
  readonly moment: Moment;
  readonly facts?: InFlightFacts | undefined;
}

/** A scene of a recording, which knows a few of its requests. */
export function MovingScene({ moment, facts, ...props }: MovingProps) {
  const { scene, view, isNarrow } = props;
  const width = isNarrow ? NARROW : WIDE;
  // Each update makes a new scene, but sprites go on only while their ways keep their identity.
  const plan = JSON.stringify(planOf(scene, layOut(scene, width)));
  const ways = useMemo(() => waysOf(JSON.parse(plan) as Plan), [plan]);
  return (
    <div className="scene-live">
      <ScenePicture {...props} hasMarks={false} />
      {hasWays(scene, view) && (
        <Motion
          facts={facts ?? scene.inFlight ?? NOTHING_IN_FLIGHT}
          ways={ways}
          dead={deadIn(scene)}
          moment={moment}
          view={{ width, height: HEIGHT }}
        />
      )}
    </div>
  );
}

/** A scene of the page's cluster. */
export function LiveScene(props: Props) {
  if (props.view !== 'app') return <LiveCluster {...props} />;
  return (
    <div className="scene-live">
      <div className="scene-picture">
        <LiveApp highlight={props.highlight} isNarrow={props.isNarrow} />
      </div>
    </div>
  );
}

function LiveCluster({ scene, ...props }: Props) {
  const facts = useModel(({ inFlight }) => inFlight);
  const timers = (useShowsTimers() && scene.timers) || [];
  const shown = { ...scene, timers, now: useTimerTime(timers.length > 0) };
  return <MovingScene {...props} scene={shown} facts={facts} moment={useMoment()} />;
}
