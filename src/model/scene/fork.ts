/** One side of a what-if as a series of scenes. */
import type { AnswerTime } from '../../api';
import type { ForkRecording } from '../../host';
import type { ClusterModel, ContainerFacts } from '../cluster/facts';
import { modelOf } from '../cluster/model';
import { beliefsOf, type Beliefs } from './beliefs';
import { layersOf } from './layers';
import { fromOlderScene, type OlderScene } from './older';
import { sceneOf, withLoad } from './scene';
import type { Scene } from './facts';

export interface Fork extends Pick<ForkRecording, 'commands' | 'builds' | 'forkMs'> {
  /** One scene for every `FRAME_US` of virtual time. */
  readonly frames: readonly Scene[];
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
 * has `beliefs`, `builds` or `health` only if its view is about them.
 */
export function forkReader(view?: View): (recording: ForkRecording) => Fork {
  const models: ClusterModel[] = [];
  const scenes: Scene[] = [];
  return ({ reports, frames: older, commands, builds = [], looks = [], forkMs }) => {
    for (const report of reports?.slice(models.length) ?? []) {
      const model = modelOf(report, models.at(-1));
      models.push(model);
      const scene = view === 'Gossip' ? sceneOf(model, '', 'gossip') : sceneOfTraffic(model);
      const layers = layersOf(model, looks[scenes.length]);
      scenes.push({ ...scene, now: report.now ?? 0, ...(layers && { layers }) });
    }
    return {
      frames: reports ? [...scenes] : (older as readonly OlderScene[]).map(fromOlderScene),
      commands,
      forkMs,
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

/** A what-if is about the service that gets the requests. */
function sceneOfTraffic(model: ClusterModel): Scene {
  const service = model.services.find(({ ports }) =>
    ports.includes(model.requests?.report.port ?? 0),
  );
  return withLoad(sceneOf(model, service && `service:${service.name}`), model);
}
