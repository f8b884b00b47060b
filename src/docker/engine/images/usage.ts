/** Image usage: shared size and container counts (moby `daemon/images/image_list.go`). */
import type { ImageSummary } from '../../../api/index.ts';
import type { EngineCore } from '../core.ts';
import { chainsOf } from './store.ts';

export function withUsage(core: EngineCore, summaries: readonly ImageSummary[]): ImageSummary[] {
  const { images, containers } = core.disk;
  const users = new Map<string, number>();
  for (const image of images.images.values())
    for (const chain of chainsOf(image)) users.set(chain, (users.get(chain) ?? 0) + 1);
  return summaries.map((summary) => {
    const image = images.images.get(summary.Id);
    if (!image) return summary;
    const chains = chainsOf(image);
    const shared = image.layers.filter((_, i) => (users.get(chains[i]!) ?? 0) > 1);
    const SharedSize = shared.reduce((sum, layer) => sum + images.layerSize(layer), 0);
    const Containers = [...containers.values()].filter((c) => c.imageId === image.id).length;
    return { ...summary, SharedSize, Containers };
  });
}
