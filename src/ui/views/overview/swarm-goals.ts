/** The goals of a lab's step that belong to the whole swarm, and how much of each exists. */
import { namedText } from '../words/terms.ts';
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import type { GoalObject } from '../../../labs/index.ts';
import type { ClusterModel } from '../../../model/index.ts';

export interface SwarmGoal {
  /** `KIND:NAME`. */
  readonly object: string;
  readonly label: string;
  readonly have: number;
  readonly count: number;
}

/** Returns the goals that aren't reached. Of several goals for one object, the largest counts. */
export function swarmGoals(goals: readonly GoalObject[], model: ClusterModel): SwarmGoal[] {
  const open = goals
    .flatMap((goal) => ('node' in goal ? [] : swarmGoal(goal, model)))
    .filter(({ have, count }) => have !== count)
    .sort((a, b) => a.count - b.count);
  return [...new Map(open.map((goal) => [goal.object, goal])).values()];
}

function swarmText(role: string, count: number): string {
  if (role === 'manager')
    return plural(
      count,
      form`a swarm with ${formatNumber(count)} manager`,
      form`a swarm with ${formatNumber(count)} managers`,
    );
  if (role === 'worker')
    return plural(
      count,
      form`a swarm with ${formatNumber(count)} worker`,
      form`a swarm with ${formatNumber(count)} workers`,
    );
  return plural(
    count,
    form`a swarm with ${formatNumber(count)} node`,
    form`a swarm with ${formatNumber(count)} nodes`,
  );
}

function versionGoal(name: string, image: string, { services }: ClusterModel): SwarmGoal {
  const { tasks = [], desired = 1 } = services.find((service) => service.name === name) ?? {};
  const updated = tasks.filter(
    (task) => task.isWanted && task.believed === 'running' && task.image === image,
  );
  const label = t`${name} runs ${image}`;
  return { object: `version:${name}`, label, have: updated.length, count: Math.max(1, desired) };
}

function swarmGoal(goal: GoalObject, model: ClusterModel): SwarmGoal {
  const { records, services } = model;
  const { kind, name } = goal;
  const single = (noun: string, exists = false) => ({
    object: `${noun}:${name}`,
    label: namedText(noun, name),
    have: Number(exists),
    count: 1,
  });
  if (goal.kind === 'swarm') {
    const { count } = goal;
    const have =
      records?.nodes.filter(({ Spec }) => name === 'node' || Spec.Role === name).length ?? 0;
    return { object: `swarm:${name}s`, label: swarmText(name, count), have, count };
  }
  if (goal.kind === 'tasks') {
    const { count } = goal;
    const have = services.find((service) => service.name === name)?.running ?? 0;
    return {
      object: `service:${name}`,
      label: plural(
        count,
        form`${formatNumber(count)} task of ${name}`,
        form`${formatNumber(count)} tasks of ${name}`,
      ),
      have,
      count,
    };
  }
  if (goal.kind === 'version') return versionGoal(name, goal.image, model);
  if (goal.kind === 'removal') {
    const { label, have } = swarmGoal({ kind: goal.of, name }, model);
    return { object: `removal:${name}`, label: t`remove ${label}`, have: 1 - have, count: 1 };
  }
  if (kind === 'traffic') {
    const { port, rate } = model.requests?.report ?? {};
    const have = Number(port === Number(name) && rate !== 0);
    return { object: `traffic:${name}`, label: t`traffic to port ${name}`, have, count: 1 };
  }
  if (kind === 'mesh-port') {
    const ports = records?.services.flatMap(({ Endpoint }) => Endpoint?.Ports ?? []);
    return single(
      'port',
      ports?.some(({ PublishedPort }) => PublishedPort === Number(name)),
    );
  }
  const noun = kind === 'overlay' ? 'network' : (kind as 'service' | 'secret' | 'config');
  return single(
    noun,
    records?.[`${noun}s`].some(({ Spec }) => Spec.Name === name),
  );
}
