/** The container or image that a step's highlights select in the Layers and Processes views. */
import type { EngineFacts } from '../../../model/index.ts';

export interface Subject {
  readonly node: string;
  /** The IDs of a highlighted container, and of its image or a highlighted image. */
  readonly container?: string | undefined;
  readonly image?: string;
}

type Inventory = Pick<EngineFacts, 'containers' | 'images'>;

/**
 * Returns the last highlighted object that exists, because a step lists objects in the order that it creates
 * them. `nodes` are the nodes to search, and the first is the default.
 */
export function subjectOf(
  highlight: readonly string[],
  engineOf: (node: string) => Inventory | undefined,
  nodes: readonly string[],
): Subject {
  for (const object of highlight.toReversed()) {
    for (const node of nodes) {
      const { containers = [], images = [] } = engineOf(node) ?? {};
      const named = (objects: readonly string[]) =>
        containers.filter(({ name }) =>
          ['container', 'task'].some((kind) => objects.includes(`${kind}:${name}`)),
        );
      const image =
        named([object])[0]?.record.ImageID ??
        images.find(({ RepoTags }) => RepoTags?.some((tag) => object === `image:${tag}`))?.Id;
      if (image === undefined) continue;
      const container = [...named([object]), ...named(highlight)].find(
        (c) => c.record.ImageID === image,
      );
      return { node, container: container?.id, image };
    }
  }
  return { node: nodes[0]! };
}
