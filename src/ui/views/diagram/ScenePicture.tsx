/** A cluster drawn for the last row of a lecture hall. No label is smaller than 30 of its 1920 units. */
import { stateWord, roleWord } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import type { Beat } from '../../../host/index.ts';
import type { Scene } from '../../../model/index.ts';
import { AppPicture } from '../app/AppPicture.tsx';
import { latestTime, loadText, retriesText } from '../load/load-words.ts';
import { marksAt } from '../marks/marks.ts';
import { StillMarks } from '../marks/StillMarks.tsx';
import { badgeSentence, timerWords, waitingSentence } from '../words/timer-words.ts';
import { HEIGHT, layOut, NARROW, WIDE } from './columns.ts';
import { doubtsIn, GossipScene } from './GossipScene.tsx';
import type { IsLit } from './highlight.ts';
import { LayersScene } from './LayersScene.tsx';
import { RackScene } from './RackScene.tsx';
import { RaftScene } from './RaftScene.tsx';
import './scene.css';
import { SwarmScene } from './SwarmScene.tsx';
import { noteText } from './note-words.ts';
import { planOf, type Plan } from './plan.ts';
import { deadIn, waysOf } from './ways.ts';

interface Props {
  readonly scene: Scene;
  readonly view: Beat['view'];
  /** `KIND:NAME`. */
  readonly highlight?: string | undefined;
  readonly isNarrow?: boolean;
  /** False if a layer above the picture draws the marks of its requests. */
  readonly hasMarks?: boolean;
}

/** In em. */
const WIDE_BOARD = { width: 55, height: 23 };
const NARROW_BOARD = { width: 28.5, height: 26 };

/** Whether the picture has ways for requests. */
export const hasWays = ({ requests, layers, racks }: Scene, view: Beat['view']): boolean =>
  requests !== undefined && !layers && !racks && view === 'overview';

export function ScenePicture(props: Props) {
  const { scene, view, highlight = '', isNarrow = false, hasMarks = true } = props;
  const layout = layOut(scene, isNarrow ? NARROW : WIDE);
  // A wall's highlight marks every wall, whatever its number.
  const isLit: IsLit = (kind, name) =>
    highlight === `${kind}:${name}` || (kind === 'wall' && highlight.startsWith('wall:'));
  if (scene.app)
    return (
      <div className="scene-picture" style={{ aspectRatio: layout.width / HEIGHT }}>
        <AppPicture map={scene.app} highlight={highlight} isNarrow={isNarrow} />
      </div>
    );
  if (scene.layers) return <LayersScene layers={scene.layers} width={layout.width} isLit={isLit} />;
  if ((view === 'raft' || view === 'gossip') && layout.columns.length > 0) {
    const BoardScene = view === 'raft' ? RaftScene : GossipScene;
    const still = isNarrow ? NARROW_BOARD : WIDE_BOARD;
    return (
      <div
        className="scene-picture"
        style={{ aspectRatio: layout.width / HEIGHT }}
        role="img"
        aria-label={describe(scene)}
      >
        <BoardScene scene={scene} highlight={highlight} still={still} />
      </div>
    );
  }
  const plan = planOf(scene, layout);
  return (
    <svg
      className="scene-picture"
      viewBox={`0 0 ${layout.width} ${HEIGHT}`}
      role="img"
      aria-label={describe(scene)}
    >
      {scene.racks && (
        <RackScene racks={scene.racks} service={scene.service} width={layout.width} isLit={isLit} />
      )}
      {layout.columns.length > 0 && (
        <SwarmScene scene={scene} layout={layout} plan={plan} isLit={isLit} />
      )}
      {hasMarks && hasWays(scene, view) && <SceneMarks scene={scene} plan={plan} />}
    </svg>
  );
}

function SceneMarks({ scene, plan }: { readonly scene: Scene; readonly plan: Plan }) {
  const { inFlight: facts, now = 0 } = scene;
  if (!facts) return null;
  const ways = waysOf(plan);
  const marks = marksAt({ facts, ways, dead: deadIn(scene) }, { now, speed: 0, stretch: 1 });
  return <StillMarks marks={marks} ways={ways} now={now} />;
}

function describe(scene: Scene): string {
  const { partitions, racks, service, requests, gossip, load, inFlight, timers, now } = scene;
  const sentences = [
    ...(inFlight?.waiting.map(waitingSentence) ?? []),
    ...(inFlight?.failures.map(badgeSentence) ?? []),
    ...(timers?.map((timer) => timerWords(timer, now!).sentence) ?? []),
  ];
  const sides = partitions.map((nodes) =>
    nodes
      .map(({ name, role, power, note }) =>
        [name, roleWord(role), power === 'on' ? '' : stateWord(power), noteText(note)]
          .filter(Boolean)
          .join(', '),
      )
      .join('; '),
  );
  const nodes = racks?.dots.length;
  const off = racks?.dots.filter((dot) => dot === 'off').length;
  return [
    ...sides.map((side, i) => (i === 0 ? side : t`Cut off from them: ${side}`)),
    ...doubtsIn(gossip),
    racks && t`${nodes} nodes, ${off} powered off, ${racks.down} Down`,
    service &&
      (service.actual === undefined
        ? t`${service.name} runs ${service.running} of ${service.desired} replicas`
        : t`${service.name} runs ${service.actual} of ${service.desired} replicas, but Swarm counts ${service.running}`),
    requests && t`${requests.answered} requests answered, ${requests.failed} failed`,
    ...Object.values(load?.tasks ?? {}).map((task) => `${task.name}: ${loadText(task.load)}`),
    load?.clients &&
      `${t`Clients send ${load.clients.rate} per second`} ${retriesText(load.clients)}`,
    load?.clients && `${t`Time to answer`}: ${latestTime(load.clients).text}`,
    sentences.join(' '),
  ]
    .filter(Boolean)
    .join('. ');
}
