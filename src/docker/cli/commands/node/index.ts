/** `docker node`. */
import type { Group } from '../../command.ts';
import { nodeInspect } from './inspect.ts';
import { nodeLs } from './ls.ts';
import { nodeDemote, nodePromote } from './role.ts';
import { nodePs } from './ps.ts';
import { nodeRm } from './rm.ts';
import { nodeUpdate } from './update.ts';

export const nodeGroup: Group = {
  kind: 'group',
  name: 'node',
  summary: 'Manage Swarm nodes',
  commands: [nodeDemote, nodeInspect, nodeLs, nodePromote, nodePs, nodeRm, nodeUpdate],
};
