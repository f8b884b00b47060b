/** The cause of the difference between the two sides of a comparison, as far as their frames establish one. */
import { FRAME_US } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { isEqual } from '../cluster/share.ts';
import type { Scene, SceneTask } from './facts.ts';

/** What can interrupt an application, and then what can interrupt the managers. The first that fits is named. */
const APP_CAUSES = ['no-container', 'lost-tasks', 'short-of-cpu'] as const;
const MANAGER_CAUSES = ['no-quorum', 'election'] as const;

type Kind = (typeof APP_CAUSES)[number] | (typeof MANAGER_CAUSES)[number];
/** The name of the service or container that is compared. Without one, all containers count. */
type App = string | undefined;

export interface OutageCause {
  readonly kind: Kind;
  /** The index of the side that it is about. Undefined if it is the same on both. */
  readonly side: number | undefined;
  /** How long it lasted or, if it hasn't ended, the second at which it began. */
  readonly seconds: number;
  readonly hasEnded: boolean;
  /** For `lost-tasks`: the largest share of the tasks that was lost at once, in percent. */
  readonly percent: number;
  /** At the end, a task of the application waits for a suitable node. */
  readonly isUnplaced: boolean;
}

/** Scenes of earlier releases don't name their tasks. */
const belongsTo = (app: App) => (task: SceneTask) =>
  app === undefined ||
  task.name === undefined ||
  task.name === app ||
  task.name.startsWith(`${app}.`);

const tasksOf = (nodes: Scene['partitions'][number], app: App) =>
  nodes.flatMap(({ tasks }) => tasks).filter(belongsTo(app));

export const hasContainers = ({ partitions }: Scene, app?: string): boolean =>
  tasksOf(partitions.flat(), app).some(({ state }) =>
    ['running', 'frozen', 'stale'].includes(state),
  );

const hasQuorum = ({ quorums }: Scene) => quorums.some((side) => side?.hasQuorum);

/** A dead node's tasks stay lost, but Swarm has noticed that once it marks the node Down. */
function unnoticedShare({ partitions, down }: Scene, app: App): number {
  const nodes = partitions
    .flat()
    .filter(({ name, note }) => !down?.includes(name) && note?.kind !== 'down');
  const listed = tasksOf(nodes, app).filter(({ state }) => state === 'lost' || state === 'running');
  return listed.filter(({ state }) => state === 'lost').length / Math.max(1, listed.length);
}

function isShortOfCpu({ load }: Scene, app: App): boolean {
  const own = Object.values(load?.tasks ?? {}).filter(({ owner }) => (app ?? owner) === owner);
  return own.some((task) => task.load.isShortOfCpu);
}

/** How strongly each cause holds in a frame, from 0 to 1. */
const STRENGTH: Readonly<Record<Kind, (scene: Scene, app: App) => number>> = {
  'no-container': (scene, app) => Number(!hasContainers(scene, app)),
  'lost-tasks': unnoticedShare,
  'short-of-cpu': (scene, app) => Number(isShortOfCpu(scene, app)),
  'no-quorum': (scene) => Number(!scene.acceptsWrites && !hasQuorum(scene)),
  election: (scene) => Number(!scene.acceptsWrites && hasQuorum(scene)),
};

const secondsOf = (frames: number) => (frames * FRAME_US) / SECOND_US;

/** A cause that lasted less than this, or differed by less between the sides, explains nothing. */
const NOTICEABLE_SECONDS = 0.5;
const UNPLACED = ['no-room', 'port-in-use', 'no-node'];

function describe(kind: Kind, frames: readonly Scene[], app: App): Omit<OutageCause, 'side'> {
  const strengths = frames.map((scene) => STRENGTH[kind](scene, app));
  const held = strengths.map((each) => (each > 0 ? 'x' : ' ')).join('');
  const lengths = held.split(' ').map(({ length }) => length);
  const hasEnded = lengths.at(-1) === 0;
  // Swarm notices each failure by itself, so those times don't add up.
  const lasted = kind === 'lost-tasks' ? Math.max(...lengths) : lengths.reduce((a, b) => a + b);
  const pending = frames.at(-1)!.service?.pending.filter(belongsTo(app)) ?? [];
  return {
    kind,
    hasEnded,
    seconds: hasEnded
      ? Math.max(1, Math.round(secondsOf(lasted)))
      : Math.floor(secondsOf(frames.length - lengths.at(-1)!)),
    percent: Math.round(100 * Math.max(...strengths)),
    isUnplaced:
      (kind === 'no-container' || kind === 'lost-tasks') &&
      pending.some(({ note }) => UNPLACED.includes(note?.kind ?? '')),
  };
}

/**
 * The cause on the side that did worse, or on both if they did equally badly. `damage` is each side's result,
 * where more is worse. `subject` is what that result measures.
 */
export function outageCauses(
  sides: readonly (readonly Scene[])[],
  damage: readonly number[],
  subject: { readonly app: App } | 'managers',
): OutageCause[] {
  const [first = 0, second = 0] = damage;
  if (first === 0 && second === 0) return [];
  const worse = Number(second > first);
  const app = subject === 'managers' ? undefined : subject.app;
  for (const kind of subject === 'managers' ? MANAGER_CAUSES : APP_CAUSES) {
    const totals = sides.map((frames) =>
      secondsOf(frames.reduce((sum, scene) => sum + STRENGTH[kind](scene, app), 0)),
    );
    const [own = 0, other = 0] = worse === 0 ? totals : totals.toReversed();
    const weight = first === second ? Math.min(own, other) : own - other;
    if (weight < NOTICEABLE_SECONDS) continue;
    const causes = sides.map((frames) => describe(kind, frames, app));
    if (first !== second) return [{ ...causes[worse]!, side: worse }];
    if (isEqual(causes[0], causes[1])) return [{ ...causes[0]!, side: undefined }];
    return causes.map((cause, side) => ({ ...cause, side }));
  }
  return [];
}
