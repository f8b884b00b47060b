/** One side of a what-if as a series of scenes. */
import type { AnswerTime } from '../../api/index.ts';
import type { ForkRecording } from '../../host/index.ts';
import type { ClusterModel, ContainerFacts } from '../cluster/facts.ts';
import { modelOf } from '../cluster/model.ts';
import { beliefsOf, type Beliefs } from './beliefs.ts';
import { comparedApp } from './compared-app.ts';
import { layersOf } from './layers.ts';
import { fromOlderScene, type OlderScene } from './older.ts';
import { requestsOf, sceneOf, withLoad } from './scene.ts';
import type { Scene } from './facts.ts';

export interface Fork extends Pick<ForkRecording, 'commands' | 'builds' | 'forkMs'> {
  /** One scene for every `FRAME_US` of virtual time. */
  readonly frames: readonly Scene[];
  /** The name of the service or container that is compared. */
  readonly app?: string | undefined;
  readonly beliefs?: Beliefs;
  /** The time to answer of all the requests that were answered. */
  readonly time?: AnswerTime | undefined;
  /** The containers at the end, each with its health in every frame. */
  readonly health?: readonly { readonly name: string; readonly states: readonly Health[] }[];
}

type Health = NonNullable<ContainerFacts['health']> | 'unknown';
type View = 'Gossip' | 'Build' | 'Layers' | 'Health';

/**
 * Returns a reader for one recording, which may have grown since its last call. Each scene is derived once. A fork
 * has `beliefs`, `builds` or `health` only if its view is about them. `script` has the texts of its actions.
 */
export function forkReader(
  view?: View,
  script: readonly string[] = [],
): (recording: ForkRecording) => Fork {
  const models: ClusterModel[] = [];
  const scenes: Scene[] = [];
  let app: string | undefined;
  return ({ reports, frames: older, commands, builds = [], looks = [], forkMs }) => {
    for (const report of reports?.slice(models.length) ?? []) {
      const model = modelOf(report, models.at(-1));
      models.push(model);
      app ??= comparedApp(model, script);
      const scene = view === 'Gossip' ? sceneOf(model, '', 'gossip') : sceneOfApp(model, app);
      const layers = layersOf(model, looks[scenes.length]);
      const down = model.nodes.filter(({ isDown }) => isDown).map(({ name }) => name);
      scenes.push({ ...scene, down, now: report.now ?? 0, ...(layers && { layers }) });
    }
    return {
      frames: reports ? [...scenes] : (older as readonly OlderScene[]).map(fromOlderScene),
      commands,
      forkMs,
      app,
      time: models.at(-1)?.requests?.report.time,
      ...(view === 'Build' && { builds }),
      ...(view === 'Gossip' && reports && { beliefs: beliefsOf(models) }),
      ...(view === 'Health' && reports && { health: healthOf(models) }),
    };
  };
}

function healthOf(models: readonly ClusterModel[]): NonNullable<Fork['health']> {
  const frames = models.map(({ nodes }) => nodes.flatMap(({ engine }) => engine?.containers ?? []));
  return (frames.at(-1) ?? []).map(({ id, name }) => ({
    name,
    states: frames.map((all) => all.find((each) => each.id === id)?.health ?? 'unknown'),
  }));
}

/** Both sides of a what-if draw the load if a CPU is short on either. */
export const isShortOfCpu = (forks: readonly Fork[] = []): boolean =>
  forks.some(({ frames }) => frames.some(({ load }) => load?.isShortOfCpu));

/** Its charts keep every second, because they cover the whole comparison. */
function sceneOfApp(model: ClusterModel, app: string | undefined): Scene {
  const scene = withLoad(sceneOf(model, app && `service:${app}`), model, Infinity);
  return model.requests ? { ...scene, requests: requestsOf(model.requests, Infinity) } : scene;
}
