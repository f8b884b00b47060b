/** The moments at which a service or container falls behind its requests, or catches up. */
import type { ClusterModel } from '../cluster/facts.ts';
import { loadName } from '../cluster/load.ts';
import type { Change, Ending } from './facts.ts';

const namesBehind = ({ load }: ClusterModel) => load.behind.map(({ name }) => name);

/** A queue also ends when its container is killed, which is no recovery. */
const isAnswering = ({ detailed, load }: ClusterModel, name: string) =>
  detailed.some(({ engine }) =>
    engine?.containers.some(
      (each) => loadName(each) === name && load.containers[each.id]?.requests?.answered,
    ),
  );

export function loadChanges(before: ClusterModel, after: ClusterModel): Change[] {
  if (before.load.behind === after.load.behind) return [];
  const was = namesBehind(before);
  const is = namesBehind(after);
  const change = (kind: 'falls-behind' | 'catches-up') => (name: string) => ({
    fact: { kind },
    names: [name],
    topic: 'traffic',
  });
  return [
    ...is.filter((name) => !was.includes(name)).map(change('falls-behind')),
    ...was
      .filter((name) => !is.includes(name) && isAnswering(after, name))
      .map(change('catches-up')),
  ];
}

/** The services and containers that are behind now. */
export const loadStates = (model: ClusterModel): Ending[] =>
  namesBehind(model).map((name) => ({
    fact: { kind: 'falls-behind' },
    names: [name],
    why: model.services.some((service) => service.name === name)
      ? { type: 'service', name }
      : { type: 'container', name },
  }));
