/** The load of containers, and the services and containers whose load deserves attention. */
import {
  LOAD_SECONDS,
  type ContainerLoad,
  type LoadScreen,
  type RequestLoad,
} from '../../api/index.ts';
import type { ClusterReport } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ClusterModel, ContainerFacts, LoadFacts } from './facts.ts';
import { groupBy } from './groups.ts';
import { isEqual, share } from './share.ts';

/** A name stays strained for this long afterwards, and for as long as clients send requests. */
const STRAINED_US = 30 * SECOND_US;
/** A queue that ends for less time than this hasn't been worked off. */
const BEHIND_US = 2 * SECOND_US;

export const IDLE: ContainerLoad = { cpus: 0, busy: 0 };

/** For each name, the last time that it was strained or behind. */
type Times = ReadonlyMap<string, number>;
const memories = new WeakMap<LoadFacts, Record<'strained' | 'behind', Times>>();

/** A task's load counts toward its service. */
export const loadName = ({ name, record }: ContainerFacts): string =>
  record.Labels['com.docker.swarm.service.name'] ?? name;

export function loadOf(
  { screens, now = 0, requests }: ClusterReport,
  { detailed: nodes, faults }: Pick<ClusterModel, 'detailed' | 'faults'>,
  before: LoadFacts | undefined,
): LoadFacts {
  const loaded = nodes.flatMap(({ name, engine }) => {
    const screen = screens[name]?.load;
    if (screen?.second === undefined) return [];
    return (engine?.containers ?? []).flatMap((container) => {
      const load = currentLoad(screen, container.id, now);
      return load ? [{ id: container.id, name: loadName(container), load }] : [];
    });
  });
  const memory = before && memories.get(before);
  const groups = groupBy(loaded, ({ name }) => name);
  const namesWith = (test: (load: ContainerLoad, name: string) => unknown) =>
    loaded.filter(({ load, name }) => test(load, name)).map(({ name }) => name);
  // The queues at a hung container and at its callers say nothing about load.
  const isHanging = faults.some(({ detail }) => detail.kind === 'hang');
  const isStrained = ({ isShortOfCpu, requests: own }: ContainerLoad) =>
    isShortOfCpu || (!isHanging && own?.isBehind && own.answered + own.wasted > 0);
  const strained = remember(memory?.strained, namesWith(isStrained), [
    requests?.rate ? -Infinity : now - STRAINED_US,
    now,
  ]);
  // A hung container has a queue too, but it doesn't lack capacity. Catching up takes more than one short queue.
  const isBehind = ({ requests: own, limit }: ContainerLoad, name: string) =>
    memory?.behind.has(name)
      ? own?.isBehind || (limit && (own?.waiting ?? 0) > 2)
      : own?.isBehind && limit;
  const behind = remember(memory?.behind, namesWith(isBehind), [now - BEHIND_US, now]);
  const facts = share(before, {
    isMeasured: nodes.some(({ name }) => screens[name]?.load),
    containers: Object.fromEntries(
      loaded.map(({ id, load }) => {
        const old = before?.containers[id];
        return [id, isEqual(old, load) ? old! : load];
      }),
    ),
    strained: [...strained.keys()],
    behind: [...behind.keys()].map((name) => {
      const { arriving, answered } = sumOf((groups.get(name) ?? []).map(({ load }) => load));
      return { name, arriving, answered };
    }),
  });
  memories.set(facts, { strained, behind });
  return facts;
}

/** An old reading comes from a node that has done nothing since. */
function currentLoad({ containers, second = 0 }: LoadScreen, id: string, now: number) {
  const load = containers[id];
  if (now < (second + 1 + LOAD_SECONDS) * SECOND_US) return load;
  if (!load?.requests?.waiting) return undefined;
  return { ...IDLE, requests: { ...load.requests, arriving: 0, answered: 0, wasted: 0 } };
}

/** Keeps the times within a span. After a rewind, later ones haven't happened yet. */
function remember(
  times: Times = new Map(),
  names: readonly string[],
  [from, now]: readonly [number, number],
): Times {
  const kept = [...times].filter(([, at]) => at >= from && at <= now);
  return new Map([...kept, ...names.map((name) => [name, now] as const)]);
}

function sumOf(loads: readonly (ContainerLoad | undefined)[]): RequestLoad {
  const all = loads.flatMap((load) => load?.requests ?? []);
  const sum = (field: Exclude<keyof RequestLoad, 'isBehind'>) =>
    all.reduce((total, requests) => total + requests[field], 0);
  return {
    arriving: sum('arriving'),
    answered: sum('answered'),
    wasted: sum('wasted'),
    waiting: sum('waiting'),
    abandoned: sum('abandoned'),
    isBehind: all.some(({ isBehind }) => isBehind),
  };
}
