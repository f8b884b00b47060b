/** The running cluster as the lab editor sees it, for suggested checks and for completion. */
import type { ClusterSnapshot } from '../../../labs/writing.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { readJson } from '../../state/look.ts';
import { checkView } from '../../state/check-view.ts';

/** Each node costs a request, so the volumes of a large cluster's other nodes are left out. */
const NODES_READ = 10;

/**
 * Reads the cluster as it is now, which the page may not know yet. `onSynced` runs once the page has every command
 * up to now.
 */
export function takeSnapshot(onSynced: (snapshot: Promise<ClusterSnapshot>) => void): void {
  const reading = readVolumes();
  void syncState(() => {
    const { screens } = checkView();
    onSynced(reading.then((volumes) => ({ screens, printed: {}, volumes })));
  });
}

async function readVolumes(): Promise<ClusterSnapshot['volumes']> {
  const { screens } = checkView();
  const volumes: Record<string, string[]> = {};
  const read = async (node: string) => {
    const list = await readJson<{ Volumes: { Name: string }[] | null }>(node, '/v1.41/volumes');
    if (list) volumes[node] = (list.Volumes ?? []).map(({ Name }) => Name);
  };
  await Promise.allSettled(Object.keys(screens).slice(0, NODES_READ).map(read));
  return volumes;
}

/** The cluster's objects as `KIND:NAME`, the way a `show` block names them. */
export async function readObjects(): Promise<string[]> {
  return [...new Set(objectsOf(await readVolumes()))];
}

function* objectsOf(volumes: ClusterSnapshot['volumes']): Generator<string> {
  const { detailed, records } = currentModel();
  for (const { name: node, engine } of detailed) {
    const { containers = [], images = [], networks = [] } = engine ?? {};
    yield `node:${node}`;
    for (const { name, taskId, ports, record } of containers) {
      const { Labels, Mounts } = record;
      const project = Labels['com.docker.compose.project'];
      yield taskId ? `task:${name}` : `container:${name}`;
      if (project) yield `project:${project}`;
      for (const { PublicPort } of ports) yield `port:${node}:${PublicPort}`;
      for (const { Type, Source } of Mounts) if (Type === 'bind') yield `bind:${Source}`;
    }
    for (const tag of images.flatMap(({ RepoTags }) => RepoTags ?? [])) yield `image:${tag}`;
    for (const { Name } of networks) yield `network:${Name}`;
    for (const name of volumes[node] ?? []) yield `volume:${name}`;
  }
  const { services = [], secrets = [], configs = [], networks = [] } = records ?? {};
  const kinds = { service: services, secret: secrets, config: configs, network: networks };
  for (const [kind, objects] of Object.entries(kinds))
    for (const { Spec } of objects) yield `${kind}:${Spec.Name}`;
}
