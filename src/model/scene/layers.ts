/** The layers in a scene. Sizes aren't part of the model, so they are read from the node. */
import { jsonRequest, withoutDigest, type DiskXray, type LookAnswer } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import type { SceneLayers } from './facts.ts';

export const DISK_LOOK = { node: 'node1', request: jsonRequest('GET', '/xray/disk') };
const MAX_CONTAINERS = 4;

/** `answer` is the answer to `DISK_LOOK`. */
export function layersOf(
  model: ClusterModel,
  answer: LookAnswer | undefined,
): SceneLayers | undefined {
  if (answer?.status !== 200) return undefined;
  const { freeBytes, containers: sizes } = JSON.parse(decodeUtf8(answer.body)) as DiskXray;
  const known = nodeNamed(model, DISK_LOOK.node)?.engine?.containers ?? [];
  const all = sizes.flatMap((size) =>
    known.filter(({ id }) => id === size.id).map((container) => ({ ...container, ...size })),
  );
  const [newest] = all;
  if (!newest) return undefined;
  const containers = all
    .filter(({ record }) => record.ImageID === newest.record.ImageID)
    .slice(0, MAX_CONTAINERS)
    .map(({ name, writableBytes, exitCode }) => ({ name, bytes: writableBytes, exitCode }))
    .reverse();
  return {
    image: withoutDigest(newest.record.Image),
    imageBytes: newest.imageBytes,
    freeBytes,
    containers,
  };
}
