/** The headline of a large cluster's Overview. */
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import { dotsOf, type ClusterModel, type ServiceFacts } from '../../../model/index.ts';

/** Whether an update or rollback is unfinished. During its last batch, no old task is left. */
export const isUpdating = ({ running, current, update }: ServiceFacts): boolean =>
  running > current || update?.state === 'updating' || update?.state === 'rollback_started';

/** A swarm whose managers are all off may be unknown, so a node must say that it is in none. */
export const hasNoSwarm = ({ swarms, detailed }: ClusterModel): boolean =>
  swarms.length === 0 && detailed.some(({ role }) => role === 'standalone');

export function headlineOf(model: ClusterModel): string {
  const { nodes, swarms, records, services } = model;
  if (hasNoSwarm(model)) return t`${formatNumber(nodes.length)} nodes are not in a swarm yet`;
  if (!records) return t`${formatNumber(nodes.length)} nodes, and no manager is running`;
  if (!swarms.some(({ hasQuorum }) => hasQuorum)) return t`The managers have lost their quorum`;
  const updating = services.findLast(isUpdating);
  if (updating) {
    const { name, image, update } = updating;
    const done = formatNumber(updating.current);
    const all = formatNumber(updating.desired);
    if (update?.state === 'paused')
      return t`The update of ${name} is paused after ${done} of ${all} tasks`;
    return update?.state.startsWith('rollback')
      ? t`${done} of ${all} ${name} tasks are back on ${image}`
      : t`${done} of ${all} ${name} tasks are updated to ${image}`;
  }
  const lost = dotsOf(model).filter((dot) => dot === 'off' || dot === 'unreachable');
  if (lost.length === 0) {
    const ready = nodes.filter(({ record }) => record?.Status.State === 'ready').length;
    return plural(
      ready,
      form`${formatNumber(ready)} node is Ready`,
      form`${formatNumber(ready)} nodes are Ready`,
    );
  }
  const count = lost.length;
  const down = formatNumber(nodes.filter(({ isDown }) => isDown).length);
  if (lost.includes('unreachable'))
    return plural(
      count,
      form`${formatNumber(count)} node is unreachable, and Swarm lists ${down} as Down`,
      form`${formatNumber(count)} nodes are unreachable, and Swarm lists ${down} as Down`,
    );
  return plural(
    count,
    form`${formatNumber(count)} node is powered off, and Swarm lists ${down} as Down`,
    form`${formatNumber(count)} nodes are powered off, and Swarm lists ${down} as Down`,
  );
}
