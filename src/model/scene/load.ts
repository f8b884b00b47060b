/** The load in a scene: that of each task and container, and the clients' time to answer. */
import type { ContainerLoad } from '../../api/index.ts';
import { answerTimesOf } from '../cluster/answer-times.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { IDLE, loadName } from '../cluster/load.ts';
import type { SceneLoad } from './facts.ts';

/** A demo draws the load in all its beats or in none, so that its picture keeps one layout. */
export const isAboutLoad = (beats: readonly { readonly highlight: string }[]): boolean =>
  beats.some(({ highlight }) => highlight.startsWith('load:'));

/** `from` is the first second of the scene's request chart. */
export function sceneLoadOf(model: ClusterModel, from: number): SceneLoad | undefined {
  const { load, detailed, requests } = model;
  if (!load.isMeasured) return undefined;
  const containers = detailed.flatMap(({ engine }) => engine?.containers ?? []);
  const loadOf = (id: string): ContainerLoad => load.containers[id] ?? IDLE;
  const times = requests && answerTimesOf(requests.report);
  return {
    isShortOfCpu: containers.some(({ id }) => loadOf(id).isShortOfCpu),
    tasks: Object.fromEntries(
      containers
        .filter(({ state }) => state === 'running')
        .map((each) => [
          each.taskId ?? each.id,
          { name: each.name, owner: loadName(each), load: loadOf(each.id) },
        ]),
    ),
    clients: times && {
      rate: requests.report.rate,
      from,
      timeoutUs: times.timeoutUs,
      seconds: times.seconds.filter(({ second }) => second >= from),
    },
  };
}
