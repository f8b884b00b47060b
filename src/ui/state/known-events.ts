/** The events of a run that the page has seen. A rewind keeps those that it undoes. */
import type { XrayEvent } from '../../host';
import type { ClusterEvent } from '../../model';
import { useCluster } from './cluster-store';
import { useCommands, type CommandRecord } from './command-store';

export interface KnownEvents {
  readonly commands: readonly CommandRecord[];
  readonly xray: readonly XrayEvent[];
  readonly hops: readonly XrayEvent[];
  readonly story: readonly ClusterEvent[];
}

interface Timed {
  readonly at: number;
}

export const NO_EVENTS: KnownEvents = { commands: [], xray: [], hops: [], story: [] };

/** The events up to the current time, followed by the `later` ones that haven't happened again yet. */
export function knownEvents(later: KnownEvents): KnownEvents {
  const { xray, hops, story } = useCluster.getState();
  const join = <T extends Timed>(seen: readonly T[], known: readonly T[]) => {
    const end = seen.at(-1)?.at ?? -1;
    return [...seen, ...known.filter((event) => event.at > end)];
  };
  return {
    commands: join(useCommands.getState().commands, later.commands),
    xray: join(xray, later.xray),
    hops: join(hops, later.hops),
    story: join(story, later.story),
  };
}

const pick = (all: KnownEvents, wanted: (event: Timed) => boolean): KnownEvents => ({
  commands: all.commands.filter(wanted),
  xray: all.xray.filter(wanted),
  hops: all.hops.filter(wanted),
  story: all.story.filter(wanted),
});

export const eventsUntil = (all: KnownEvents, at: number) => pick(all, (event) => event.at <= at);
export const eventsAfter = (all: KnownEvents, at: number) => pick(all, (event) => event.at > at);
