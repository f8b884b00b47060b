/**
 * The worker of the digest benchmark page: processes layers as `workers/cluster.ts` does when a node creates
 * them.
 */
import { layersLab } from '../../../src/docker/engine/index.ts';
import type { WorkerScope } from '../../../src/host/fleet/node-worker.ts';
import { WebHasher } from '../../../src/host/fleet/web-hash.ts';
import { treeOf } from '../layer-tree.ts';

const scope = globalThis as unknown as WorkerScope;
const web = new WebHasher(
  () => new Worker(new URL('../../../workers/hash.ts', import.meta.url), { type: 'module' }),
);
const FILE_BYTES = 50_000;

/** Archives and hashes all layers of an image, as a BuildKit export does, and returns the milliseconds taken. */
async function measure(layers: readonly number[]): Promise<number> {
  const trees = layers.map((bytes) => treeOf(Math.ceil(bytes / FILE_BYTES), FILE_BYTES));
  const began = performance.now();
  await web.hash({ contents: trees.map(layersLab.parts) });
  return performance.now() - began;
}

scope.onmessage = ({ data }) =>
  void measure(data as readonly number[]).then((ms) => scope.postMessage(ms));
