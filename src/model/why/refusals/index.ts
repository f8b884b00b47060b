/** The rules for each of swarm mode's refusals. A refusal without one doesn't compile. */
import type { SwarmRefusal } from '../../../api';
import type { Answer } from '../rule';
import { JOIN_EXPLANATIONS } from './joins';
import { LEADER_EXPLANATIONS } from './leader';
import { LOCK_EXPLANATIONS } from './locks';
import { NETWORK_EXPLANATIONS } from './networks';
import { NODE_EXPLANATIONS } from './nodes';
import { OBJECT_EXPLANATIONS } from './objects';
import type { Explanations, Refused } from './refused';
import { ROLE_EXPLANATIONS } from './roles';
import { SECRET_EXPLANATIONS } from './secrets';
import { SERVICE_EXPLANATIONS } from './services';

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
