/** `docker node promote` and `docker node demote`. */
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { line } from '../../invocation.ts';
import { changeNodes } from './change.ts';

function roleCommand(
  name: string,
  role: 'manager' | 'worker',
  summary: string,
  told: (node: string) => string,
): Command {
  return {
    kind: 'command',
    name,
    usage: 'NODE [NODE...]',
    summary,
    flags: [],
    args: atLeast(1),
    completes: ['node'],
    *run({ args }) {
      yield* changeNodes(
        args,
        function* (spec, node) {
          if (spec.Role === role) {
            yield* line(`Node ${node.ID} is already a ${role}.`);
            return false;
          }
          spec.Role = role;
          return true;
        },
        (node) => line(told(node)),
      );
    },
  };
}

export const nodePromote = roleCommand(
  'promote',
  'manager',
  'Promote one or more nodes to manager in the swarm',
  (node) => `Node ${node} promoted to a manager in the swarm.`,
);
export const nodeDemote = roleCommand(
  'demote',
  'worker',
  'Demote one or more nodes from manager in the swarm',
  (node) => `Manager ${node} demoted in the swarm.`,
);
