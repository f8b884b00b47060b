/** The host of a plain screen, without the objects and details that a beginner hasn't met. */
import type { HostModel } from '../../../model/host/index.ts';

/** An image stays only while the step or the last command is about it. */
export function plainModel(model: HostModel, highlight: readonly string[]): HostModel {
  const isOwn = (network: string) => network !== 'bridge';
  const isAboutImages = highlight.some((object) => object.startsWith('image:'));
  return {
    ...model,
    networks: model.networks.filter(({ name }) => isOwn(name)),
    images: model.images.filter(
      ({ key, isGoal }) => isGoal || isAboutImages || model.subjects.includes(key),
    ),
    // The newest is nearest to the ports, so that its wire is straight.
    containers: model.containers.toReversed().map((card) => ({
      ...card,
      exposed: undefined,
      networks: card.networks.filter(isOwn),
    })),
  };
}
