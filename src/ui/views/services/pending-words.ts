/** The reasons that a task is pending, in plainer words than the scheduler's. */
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import { obstaclesIn, type Obstacle } from '../../../model/index.ts';

const WORDS: Wording<Obstacle & { readonly constraints: readonly string[] }> = {
  ready: ({ nodes }) =>
    plural(
      nodes,
      form`${nodes} node is down, drained or paused.`,
      form`${nodes} nodes are down, drained or paused.`,
    ),
  resources: ({ nodes }) =>
    plural(
      nodes,
      form`There is not enough CPU or memory on ${formatNumber(nodes)} node.`,
      form`There is not enough CPU or memory on ${formatNumber(nodes)} nodes.`,
    ),
  constraints: ({ nodes, constraints }) =>
    constraints.length === 1
      ? plural(
          nodes,
          form`The constraint ${constraints[0]} rules out ${formatNumber(nodes)} available node.`,
          form`The constraint ${constraints[0]} rules out ${formatNumber(nodes)} available nodes.`,
        )
      : constraints.length === 0
        ? plural(
            nodes,
            form`Constraints rule out ${formatNumber(nodes)} node.`,
            form`Constraints rule out ${formatNumber(nodes)} nodes.`,
          )
        : plural(
            nodes,
            form`The constraints ${constraints.join(', ')} rule out ${formatNumber(nodes)} node.`,
            form`The constraints ${constraints.join(', ')} rule out ${formatNumber(nodes)} nodes.`,
          ),
  'max replicas': () => t`The limit of replicas per node is reached.`,
  platform: ({ nodes }) =>
    plural(
      nodes,
      form`The image doesn't support the platform of ${formatNumber(nodes)} node.`,
      form`The image doesn't support the platform of ${formatNumber(nodes)} nodes.`,
    ),
  'host ports': ({ nodes }) =>
    plural(
      nodes,
      form`The port is in use on ${formatNumber(nodes)} node.`,
      form`The port is in use on ${formatNumber(nodes)} nodes.`,
    ),
  plugins: ({ nodes }) =>
    plural(
      nodes,
      form`A plugin is missing on ${formatNumber(nodes)} node.`,
      form`A plugin is missing on ${formatNumber(nodes)} nodes.`,
    ),
};

/** An unknown error is returned unchanged. Names the `constraints`, if given. */
export function pendingBecause(error: string, constraints: readonly string[] = []): string {
  const sentences = obstaclesIn(error)?.map((each) => word(WORDS, { ...each, constraints }));
  return sentences?.join(' ') ?? error;
}
