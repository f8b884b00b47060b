/**
 * Travels in time, as the page sees them: what is known of later instants, and the ways that were left
 * when somebody did something new in the past.
 */
import { create } from 'zustand';
import { onTodaysMachines, type XrayEvent } from '../../host';
import { writeRun } from '../share/write-run';
import { host } from './cluster';
import { rewindCluster, useCluster } from './cluster-store';
import { rewindCommands, typedLines, useCommands, type CommandRecord } from './command-store';
import type { StoryEvent } from './story';

/** What has been seen of instants that are still to come. */
export interface Later {
  readonly commands: readonly CommandRecord[];
  readonly xray: readonly XrayEvent[];
  readonly hops: readonly XrayEvent[];
  readonly story: readonly StoryEvent[];
}

/** A run as it had gone on. */
export interface Branch {
  readonly run: string;
  /** Where it was left, and how far it had come. */
  readonly leftAt: number;
  readonly until: number;
  readonly later: Later;
}

const NOTHING: Later = { commands: [], xray: [], hops: [], story: [] };
const MAX_BRANCHES = 8;

interface SeekState {
  readonly later: Later;
  readonly ways: readonly Branch[];
  /** The run is being repeated up to somewhere; until it is there, nothing is heard of it. */
  readonly underway: boolean;
  /** Where to, if that is not the end of the run. */
  readonly target: number | undefined;
  /** The machines are those of an earlier release, as the run needs them. */
  readonly isOlder: boolean;
  /** A run that could not be opened, for want of its machines. */
  readonly homeless: Homeless | undefined;
  /** Since when the repeated run has shown something else than the saved one. */
  readonly strayedAt: number | undefined;
}

interface Homeless {
  readonly machines: string;
  readonly run: string;
  readonly at: number | undefined;
}

export const useSeek = create<SeekState>(() => ({
  later: NOTHING,
  ways: [],
  underway: false,
  target: undefined,
  isOlder: false,
  homeless: undefined,
  strayedAt: undefined,
}));

/** Marks the time that a repetition takes. */
export async function repeating<T>(repetition: Promise<T>, target?: number): Promise<T> {
  useSeek.setState({ underway: true, target });
  try {
    return await repetition;
  } finally {
    useSeek.setState({ underway: false });
  }
}

/** Listens to the cluster; to be called once it is made. */
export function followSeeks(): void {
  host().onSeek({
    rewound: (at) => {
      const { now, later } = split(at);
      rewindCluster(at, now);
      rewindCommands(at);
      useSeek.setState({
        later,
        isOlder: host().isOlder,
        homeless: undefined,
        strayedAt: undefined,
      });
    },
    strayed: (strayedAt) => useSeek.setState({ strayedAt }),
    noMachines: (machines, run, at) => useSeek.setState({ homeless: { machines, run, at } }),
    branched: (run, leftAt) => {
      const { later } = useSeek.getState();
      const until = useCluster.getState().knownUntil ?? leftAt;
      useSeek.setState(({ ways }) => ({
        later: NOTHING,
        ways: [...ways, { run, leftAt, until, later }].slice(-MAX_BRANCHES),
      }));
    },
  });
}

/** All that the page has seen of this run, whichever time it was seen in, before and after an instant. */
function split(at: number): { readonly now: Later; readonly later: Later } {
  const { later } = useSeek.getState();
  const { xray, hops, story } = useCluster.getState();
  const { commands } = useCommands.getState();
  const join = <T extends { readonly at: number }>(seen: readonly T[], known: readonly T[]) => {
    const end = seen.at(-1)?.at ?? -1;
    return [...seen, ...known.filter((event) => event.at > end)];
  };
  const all: Later = {
    commands: join(commands, later.commands),
    xray: join(xray, later.xray),
    hops: join(hops, later.hops),
    story: join(story, later.story),
  };
  const pick = (wanted: (event: { readonly at: number }) => boolean): Later => ({
    commands: all.commands.filter(wanted),
    xray: all.xray.filter(wanted),
    hops: all.hops.filter(wanted),
    story: all.story.filter(wanted),
  });
  return { now: pick((event) => event.at <= at), later: pick((event) => event.at > at) };
}

let wanted: number | undefined;
let isSeeking = false;

/** Goes to an instant and stops time there; of several wishes the last one counts. */
export async function seekTo(at: number): Promise<void> {
  if (!host().can.rewind) return;
  wanted = at;
  if (isSeeking) return;
  isSeeking = true;
  try {
    while (wanted !== undefined) {
      const next: number = wanted;
      wanted = undefined;
      await repeating(host().seek(next), next);
    }
  } finally {
    isSeeking = false;
  }
}

/** To the instant before the last command that changed something. */
export function seekBack(): void {
  const { now } = useCluster.getState().clock;
  const last = useCommands.getState().commands.findLast((c) => c.changes && c.at - 1 < now);
  void seekTo(Math.max(0, (last?.at ?? 1) - 1));
}

/** To where the run had been before the first travel; time goes on there. */
export async function seekToPresent(): Promise<void> {
  const until = useCluster.getState().knownUntil;
  if (until === undefined) return;
  await seekTo(until);
  host().resume();
}

/** Goes to the end of a way that was left; the present one is left in its stead. */
export async function returnTo(branch: Branch): Promise<void> {
  const { leftAt } = branch;
  const { clock, knownUntil } = useCluster.getState();
  const run = await host().saveRun();
  const { now, later } = split(leftAt);
  const present: Branch = { run, leftAt, until: Math.max(clock.now, knownUntil ?? 0), later };
  rewindCluster(leftAt, now);
  rewindCommands(leftAt);
  useSeek.setState(({ ways }) => ({
    later: branch.later,
    ways: [...ways.filter((other) => other !== branch), present],
  }));
  await repeating(host().loadRun(branch.run, branch.until), branch.until);
}

/** Has today's machines repeat the run that is on the page, or the one that found no machines. */
export async function takeTodaysMachines(): Promise<void> {
  const { homeless } = useSeek.getState();
  const run = homeless?.run ?? (await host().saveRun());
  const at = homeless ? homeless.at : useCluster.getState().clock.now;
  await repeating(host().loadRun(onTodaysMachines(run), at), at);
  host().resume();
}

/** The run with the lines that were typed, for another page. Rejects if it cannot be saved. */
export async function wholeRun(): Promise<{ run: string; lines: [number, string][] }> {
  const { run } = await host().saveRest(0, 0);
  return { run: writeRun(run), lines: [...typedLines()] };
}
