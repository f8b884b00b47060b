/** One side of a what-if at one instant: its picture, its strip and its totals. */
import type { ReactNode } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { FRAME_US } from '../../../host/index.ts';
import { secondsWithoutLeader } from '../../../labs/texts.ts';
import type { Fork, Scene } from '../../../model/index.ts';
import { hasContainers } from '../../../model/scene/outage-cause.ts';
import { MovingScene } from '../diagram/LiveScene.tsx';
import { ScenePicture } from '../diagram/ScenePicture.tsx';
import { stateText } from '../host/host-words.ts';
import { stateWord } from '../words/terms.ts';
import { BuildSide } from './BuildSide.tsx';
import { GossipSide } from './GossipSide.tsx';
import { Strips } from './Strips.tsx';

interface Props {
  readonly title: string;
  /** The setting in which this side differs. */
  readonly label?: string;
  /** Undefined until `frame` has been computed. Later frames may still be missing. */
  readonly fork: Fork | undefined;
  /** How much of the what-if has been computed, from 0 to 1. */
  readonly progress: number | undefined;
  readonly hasLoad: boolean;
  readonly frame: number;
  readonly last: number;
  /** How fast the frames follow each other; 0 in a pause. */
  readonly speed: number;
  /** The time of the first frame, after the fork. */
  readonly from: number;
  /** Takes the place of the leader's strip and its totals. */
  readonly children?: ReactNode;
}

export function Side(props: Props) {
  const { title, label, fork, progress, hasLoad, frame, last, speed, from, children } = props;
  // A side with traffic draws its request strip. Otherwise the strip shows when the swarm had a leader.
  const hasTraffic = fork?.frames.at(-1)!.requests !== undefined;
  const hasSwarm = fork?.frames.some(({ quorums }) => quorums.some(Boolean));
  const isAboutRaft =
    !children &&
    !hasLoad &&
    hasSwarm &&
    !hasTraffic &&
    !fork?.frames.some((scene) => hasContainers(scene));
  const past = fork?.frames.slice(0, frame + 1) ?? [];
  return (
    <section aria-label={title}>
      <h2>
        {title} {label && <code>{label}</code>}
      </h2>
      {fork?.builds ? (
        <BuildSide events={fork.builds} now={from + frame * FRAME_US} />
      ) : fork?.health ? (
        <Strips
          rows={fork.health}
          frame={frame}
          last={last}
          wordFor={(kind) => (kind === 'unknown' ? stateWord(kind) : stateText({ kind }))}
        />
      ) : fork?.beliefs ? (
        <>
          <ScenePicture scene={past.at(-1)!} view="gossip" isNarrow />
          <GossipSide beliefs={fork.beliefs} frame={frame} last={last} />
        </>
      ) : fork ? (
        <MovingScene
          moment={{ now: past.at(-1)!.now ?? 0, speed, stretch: 1 }}
          scene={chartedScene(past.at(-1)!, hasLoad, last)}
          view={isAboutRaft ? 'raft' : 'overview'}
          isNarrow
        />
      ) : (
        <p role="status">
          {t`Simulating…`} <progress aria-label={t`Simulation progress`} value={progress} />
        </p>
      )}
      {children ??
        (fork && hasSwarm && !hasTraffic && !fork.beliefs && (
          <div className="what-if-totals">
            <svg viewBox={`0 0 ${last + 1} 1`} preserveAspectRatio="none" aria-hidden>
              {past.map((scene, i) => (
                <rect key={i} x={i} width={1.1} height={1} data-ok={scene.acceptsWrites} />
              ))}
            </svg>
            <span>{t`${secondsWithoutLeader(past)}s without a working leader so far`}</span>
            <span>{lastCommand(fork, from, from + frame * FRAME_US)}</span>
          </div>
        ))}
    </section>
  );
}

/** The scene with a chart that has room for all frames up to `last`. */
function chartedScene(scene: Scene, hasLoad: boolean, last: number): Scene {
  const { requests, load } = scene;
  const span = Math.ceil((last * FRAME_US) / SECOND_US) + 1;
  return {
    ...scene,
    load: hasLoad ? load : undefined,
    ...(requests && { requests: { ...requests, span } }),
  };
}

function lastCommand({ commands }: Fork, from: number, now: number): string {
  const { at, end } = commands.findLast((each) => each.at >= from && each.at < now) ?? {};
  if (at === undefined) return '';
  if (!end || end.at > now) return t`Command waiting`;
  const seconds = formatNumber((end.at - at) / SECOND_US, 2);
  return end.isOk ? t`Command took ${seconds}s` : t`Command failed`;
}
