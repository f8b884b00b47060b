/** One side of a what-if as a series of scenes. */
import type { ForkRecording } from '../../host';
import type { ClusterModel } from '../cluster/facts';
import { modelOf } from '../cluster/model';
import { beliefsOf, type Beliefs } from './beliefs';
import { fromOlderScene, type OlderScene } from './older';
import { sceneOf } from './scene';
import type { Scene } from './facts';

export interface Fork extends Pick<ForkRecording, 'commands' | 'builds' | 'forkMs'> {
  /** One scene for every `FRAME_US` of virtual time. */
  readonly frames: readonly Scene[];
  readonly beliefs?: Beliefs;
}

/**
 * Returns a reader for one recording, which may have grown since its last call. Each scene is derived once. A fork
 * has `beliefs` or `builds` only if its view is about them.
 */
export function forkReader(view?: 'Gossip' | 'Build'): (recording: ForkRecording) => Fork {
  const models: ClusterModel[] = [];
  const scenes: Scene[] = [];
  return ({ reports, frames: older, commands, builds = [], forkMs }) => {
    for (const report of reports?.slice(models.length) ?? []) {
      const model = modelOf(report, models.at(-1));
      models.push(model);
      scenes.push(view === 'Gossip' ? sceneOf(model, '', 'gossip') : sceneOfTraffic(model));
    }
    return {
      frames: reports ? [...scenes] : (older as readonly OlderScene[]).map(fromOlderScene),
      commands,
      forkMs,
      ...(view === 'Build' && { builds }),
      ...(view === 'Gossip' && reports && { beliefs: beliefsOf(models) }),
    };
  };
}

/** A what-if is about the service that gets the requests. */
function sceneOfTraffic(model: ClusterModel): Scene {
  const service = model.services.find(({ ports }) =>
    ports.includes(model.requests?.report.port ?? 0),
  );
  return sceneOf(model, service && `service:${service.name}`);
}
