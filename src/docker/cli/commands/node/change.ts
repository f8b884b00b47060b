/** Sequential updates of node specs (docker/cli: cli/command/node/update.go). */
import type { Node, NodeSpec } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { post } from '../../client.ts';
import { inspectNode } from './reference.ts';

/**
 * Applies `change` to each node's spec. `change` returns false if the node needs no update. `done` is called
 * for each updated node.
 */
export function* changeNodes(
  names: readonly string[],
  change: (spec: NodeSpec, node: Node) => Sys<boolean>,
  done: (name: string) => Sys<void>,
): Sys<void> {
  for (const name of names) {
    const node = yield* inspectNode(name);
    node.Spec.Labels ??= {};
    if (!(yield* change(node.Spec, node))) continue;
    const query = { version: node.Version.Index };
    yield* post(`/nodes/${node.ID}/update`, { query, body: node.Spec });
    yield* done(name);
  }
}
