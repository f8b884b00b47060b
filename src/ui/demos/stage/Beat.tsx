/** A beat of a failure demo on the stage: the picture, and one sentence once the beat has paused. */
import { FastForward } from 'lucide-react';
import { useCallback, useMemo } from 'react';
import type { LookAnswer } from '../../../api/index.ts';
import { t, translated } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { DISK_LOOK, layersOf } from '../../../model/scene/layers.ts';
import { sceneOf, withLoad } from '../../../model/scene/scene.ts';
import { useIsNarrow } from '../../kit/use-is-phone.ts';
import { LiveScene } from '../../views/diagram/LiveScene.tsx';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useSeek } from '../../state/seek.ts';
import { useReading } from '../../state/use-reading.ts';
import { useTopic } from '../../state/use-topic.ts';
import type { ShowMoment } from '../../lab-state/show.ts';
import { useStage } from '../../lab-state/stage-store.ts';
import { showText } from './show-text.ts';

interface Props {
  readonly look: NonNullable<ShowMoment['look']>;
}

/** Before the pause, the caption would give the outcome away. After the presenter's own input, it may be false. */
function useIsAtPause({ to }: Props['look']): boolean {
  const isSeeking = useSeek((s) => s.underway);
  const isOffScript = useStage((s) => s.isOffScript);
  // A seek that restores a snapshot from within that instant ends a microsecond later.
  return (
    useCluster(({ clock: { now } }) => now === to || now === to + 1) && !isSeeking && !isOffScript
  );
}

function useDisk(isWanted: boolean): LookAnswer | undefined {
  const read = useCallback(
    async () => (isWanted ? host().look(DISK_LOOK.node, DISK_LOOK.request) : undefined),
    [isWanted],
  );
  return useReading(String(isWanted), read, { everyMs: 0 });
}

export function BeatPicture({ look }: Props) {
  const { view, subject, highlight, hasLoad } = look;
  const model = useCluster((s) => s.model);
  const hasTimers = useStage((s) => s.isOffScript) || look.hasTimers;
  useTopic(view === 'gossip' ? 'gossip' : undefined);
  const disk = useDisk(view === 'layers');
  const scene = useMemo(() => {
    const plain = { ...sceneOf(model, subject, view), layers: layersOf(model, disk) };
    return hasLoad ? withLoad(plain, model) : plain;
  }, [model, subject, view, disk, hasLoad]);
  return (
    <LiveScene
      scene={hasTimers ? scene : { ...scene, timers: [] }}
      view={view}
      highlight={useIsAtPause(look) ? highlight : undefined}
      isNarrow={useIsNarrow()}
    />
  );
}

export function BeatCaption({ look, moment }: Props & { readonly moment: ShowMoment }) {
  const isAtPause = useIsAtPause(look);
  const problem = moment.beat?.problem;
  const text = moment.lines.find((line) => 'text' in line)?.text;
  return (
    <div
      className="stage-caption stage-beat"
      aria-live="polite"
      data-failed={problem !== undefined}
    >
      {isAtPause && (
        <p>
          {problem
            ? t`Not as scripted: ${translated(problem.text)}. Press → to continue.`
            : showText(text)}
        </p>
      )}
    </div>
  );
}

/** The time that the beat has taken so far. */
export function BeatTime({ look: { from } }: Props) {
  const seconds = useCluster((s) => Math.round((s.clock.now - from) / SECOND_US));
  if (seconds < 1) return null;
  return (
    <p className="stage-skipped">
      <FastForward size={20} aria-hidden /> +{seconds}s
    </p>
  );
}
