/** The things that a node stores for the newest service, and that don't move with its tasks. */
import { plainImage } from '../../api/index.ts';
import type { ClusterModel, NodeFacts } from '../cluster/facts.ts';
import type { SceneNote } from './facts.ts';

export function storedOn(
  node: NodeFacts,
  { services, nodes }: ClusterModel,
): SceneNote | undefined {
  const service = services.at(-1);
  if (!service || !node.engine || !node.record) return undefined;
  const { Mounts = [], Image = '' } = service.record.Spec.TaskTemplate.ContainerSpec ?? {};
  const started = service.history.filter(
    ({ record }) => record.Status.ContainerStatus?.ContainerID,
  );
  const hasVolume = Mounts.some(({ Type, Source }) => Type === 'volume' && Source);
  if (hasVolume && service.desired === 1 && started.some((task) => task.node === node.name))
    return { kind: 'volume', isNew: started[0]!.node !== node.name };
  // A registry has confirmed an image that is pinned to a digest.
  const images = service.history.map(({ record }) => record.Spec.ContainerSpec?.Image);
  if ([Image, ...images].some((image) => image?.includes('@'))) return undefined;
  const hasImage = ({ engine }: NodeFacts) =>
    engine?.images.some(({ RepoTags }) => RepoTags?.map(plainImage).includes(plainImage(Image)));
  if (hasImage(node)) return { kind: 'has-image' };
  return nodes.some(hasImage) ? { kind: 'no-image' } : undefined;
}
