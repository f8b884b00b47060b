/** Node references: "self" and the empty string mean the current node (docker/cli: cli/command/node/cmd.go). */
import type { Node, SwarmStatus } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';

export function* nodeReference(name: string): Sys<string> {
  if (name !== 'self') return name;
  const info = yield* get<{ Swarm: SwarmStatus }>('/info');
  if (info.Swarm.NodeID !== '') return info.Swarm.NodeID;
  // This host is not in a swarm. Request the node list so that the daemon returns its own error message for
  // that.
  yield* get('/nodes');
  throw new CliError('node ID not found in /info');
}

export function* inspectNode(name: string): Sys<Node> {
  return yield* get<Node>(`/nodes/${name}`, { missing: ['node', name] });
}
