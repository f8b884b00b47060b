/** A beat of a failure demo on the stage: the picture, and one sentence once the beat has paused. */
import { demoText } from '../../../labs';
import { FastForward } from 'lucide-react';
import { useCallback, useMemo } from 'react';
import type { LookAnswer } from '../../../api';
import { t, translated } from '../../../i18n';
import { SECOND_US } from '../../../lib/base';
import { DISK_LOOK, layersOf } from '../../../model/scene/layers';
import { sceneOf, withLoad } from '../../../model/scene/scene';
import { useIsNarrow } from '../../kit/use-is-phone';
import { highlightOf, sceneFor } from '../../views/diagram/highlight';
import { LiveScene } from '../../views/diagram/LiveScene';
import { host } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import { useSeek } from '../../state/seek';
import { useReading } from '../../state/use-reading';
import { useTopic } from '../../state/use-topic';
import type { ShowMoment } from '../../lab-state/show';

interface Props {
  readonly beat: NonNullable<ShowMoment['beat']>;
}

/** Before the pause, the caption would give the outcome away. After the presenter's own input, it may be false. */
function useIsAtPause({ to }: Props['beat']): boolean {
  const isSeeking = useSeek((s) => s.underway);
  // A seek that restores a snapshot from within that instant ends a microsecond later.
  return useCluster(({ clock: { now } }) => now === to || now === to + 1) && !isSeeking;
}

function useDisk(isWanted: boolean): LookAnswer | undefined {
  const read = useCallback(
    async () => (isWanted ? host().look(DISK_LOOK.node, DISK_LOOK.request) : undefined),
    [isWanted],
  );
  return useReading(String(isWanted), read, { everyMs: 0 });
}

export function BeatPicture({ beat, hasLoad }: Props & { readonly hasLoad: boolean }) {
  const model = useCluster((s) => s.model);
  useTopic(beat.view === 'gossip' ? 'gossip' : undefined);
  const disk = useDisk(beat.view === 'layers');
  const scene = useMemo(() => {
    const plain = { ...sceneOf(model, beat.highlight, beat.view), layers: layersOf(model, disk) };
    return hasLoad ? withLoad(plain, model) : plain;
  }, [model, beat, disk, hasLoad]);
  const highlight = highlightOf(beat, beat.leader);
  return (
    <LiveScene
      scene={sceneFor(beat, scene)}
      view={beat.view}
      highlight={useIsAtPause(beat) && !beat.problem ? highlight : undefined}
      isNarrow={useIsNarrow()}
    />
  );
}

export function BeatCaption({ beat }: Props) {
  const isAtPause = useIsAtPause(beat);
  const { problem, text } = beat;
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
            : demoText(text)}
        </p>
      )}
    </div>
  );
}

/** The time that the beat has taken so far. */
export function BeatTime({ beat: { from } }: Props) {
  const seconds = useCluster((s) => Math.round((s.clock.now - from) / SECOND_US));
  if (seconds < 1) return null;
  return (
    <p className="stage-skipped">
      <FastForward size={20} aria-hidden /> +{seconds}s
    </p>
  );
}
