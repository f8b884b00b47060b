/** The swarm's unmet goals beside its services. Their squares fill in as tasks start and nodes join. */
import { t } from '../../../i18n/index.ts';
import type { GoalObject } from '../../../labs/index.ts';
import { shorten } from '../../kit/measure-text.ts';
import { useModel } from '../../state/cluster-store.ts';
import { Replicas } from '../swarm/Replicas.tsx';
import { swarmGoals, type SwarmGoal } from './swarm-goals.ts';

/** More would take the nodes' room. The next ones appear as these are met. */
const MAX_CHIPS = 3;

export function GoalBar({ goals }: { readonly goals: readonly GoalObject[] }) {
  // As text, the result compares by value.
  const text = useModel((model) => JSON.stringify(swarmGoals(goals, model).slice(0, MAX_CHIPS)));
  return (JSON.parse(text) as SwarmGoal[]).map(({ object, label, have, count }) => (
    <span
      key={object}
      className="goal-object goal-chip"
      role="img"
      aria-label={
        have > count ? t`Your goal: ${label}` : t`Your goal: ${label}, ${have} of ${count} so far`
      }
      data-goal={object}
    >
      <small>{t`your goal`}</small>
      <b>{shorten(label, 32)}</b>
      {count > 1 && (
        <Replicas service={{ desired: count, running: have, current: have }} most={8} />
      )}
    </span>
  ));
}
