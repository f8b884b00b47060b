/** The objects that stand out in the picture while an explanation is open. */
import type { ClusterModel } from '../cluster/facts.ts';
import type { Chain } from './chain.ts';
import type { Fact } from './words.ts';

/** The values of facts that name further objects, and the types that those can have. */
const NAMED: Readonly<Record<string, readonly string[]>> = {
  source: ['bind', 'volume'],
  volume: ['volume'],
  network: ['network'],
  image: ['image'],
  owner: ['container'],
};
const ENDED: readonly Fact['kind'][] = [
  'task-failed',
  'task-rejected',
  'task-finished',
  'task-ended',
];

/** Objects are written as `TYPE:NAME`. */
export function focusOf({ links }: Chain, { services }: ClusterModel): string[] {
  const running = services.flatMap(({ tasks }) => tasks).filter(({ phase }) => phase === 'running');
  const ended = links.flatMap(
    ({ fact, about }) => (ENDED.some((kind) => kind === fact.kind) && about?.name) || [],
  );
  const objects = links.flatMap(({ fact, about }) => {
    const named = Object.entries(fact).flatMap(
      ([key, name]) => NAMED[key]?.map((type) => `${type}:${name}`) ?? [],
    );
    // A failed task's healthy successor has the same name.
    const isSucceeded = running.some(({ name }) => name === about?.name && ended.includes(name));
    return about?.name && !isSucceeded ? [`${about.type}:${about.name}`, ...named] : named;
  });
  return [...new Set([...objects, ...ended.map((name) => `past-task:${name}`)])];
}
