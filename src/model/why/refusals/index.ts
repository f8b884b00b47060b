/** The rules for each of swarm mode's refusals. A refusal without one doesn't compile. */
import type { SwarmRefusal } from '../../../api/index.ts';
import type { Answer } from '../rule.ts';
import { JOIN_EXPLANATIONS } from './joins.ts';
import { LEADER_EXPLANATIONS } from './leader.ts';
import { LOCK_EXPLANATIONS } from './locks.ts';
import { NETWORK_EXPLANATIONS } from './networks.ts';
import { NODE_EXPLANATIONS } from './nodes.ts';
import { OBJECT_EXPLANATIONS } from './objects.ts';
import type { Explanations, Refused } from './refused.ts';
import { ROLE_EXPLANATIONS } from './roles.ts';
import { SECRET_EXPLANATIONS } from './secrets.ts';
import { SERVICE_EXPLANATIONS } from './services.ts';

const EXPLANATIONS: Explanations = {
  ...ROLE_EXPLANATIONS,
  ...LOCK_EXPLANATIONS,
  ...JOIN_EXPLANATIONS,
  ...LEADER_EXPLANATIONS,
  ...NODE_EXPLANATIONS,
  ...NETWORK_EXPLANATIONS,
  ...SERVICE_EXPLANATIONS,
  ...SECRET_EXPLANATIONS,
  ...OBJECT_EXPLANATIONS,
};

export async function explainRule(refused: Refused, refusal: SwarmRefusal): Answer {
  return EXPLANATIONS[refusal.rule](refused, refusal as never);
}
