/** The events of a run that the page has seen. A rewind keeps those that it undoes. */
import { useCluster, type EventLists } from './cluster-store.ts';
import { useCommands, type CommandRecord } from './command-store.ts';

export interface KnownEvents extends EventLists {
  readonly commands: readonly CommandRecord[];
}

interface Timed {
  readonly at: number;
}

const LISTS = ['commands', 'xray', 'hops', 'copyUps', 'builds', 'steps', 'story'] as const;

const eachList = (make: (name: keyof KnownEvents) => readonly Timed[]) =>
  Object.fromEntries(LISTS.map((name) => [name, make(name)])) as unknown as KnownEvents;

export const NO_EVENTS = eachList(() => []);

/** The events up to the current time, followed by the `later` ones that haven't happened again yet. */
export function knownEvents(later: KnownEvents): KnownEvents {
  const seen: KnownEvents = { ...useCluster.getState(), commands: useCommands.getState().commands };
  return eachList((name) => {
    const end = seen[name].at(-1)?.at ?? -1;
    return [...seen[name], ...later[name].filter((event) => event.at > end)];
  });
}

export const eventsUntil = (all: KnownEvents, at: number) =>
  eachList((name) => all[name].filter((event) => event.at <= at));

export const eventsAfter = (all: KnownEvents, at: number) =>
  eachList((name) => all[name].filter((event) => event.at > at));
