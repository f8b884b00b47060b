/** The page's side of seeking: replays, and what the page knows of the time after the one that it shows. */
import { create } from 'zustand';
import { onCurrentBuild } from '../../host/index.ts';
import { isAdditionsRecord } from './run/private-additions.ts';
import { writeRun } from './run/write-run.ts';
import { host, simulated } from './cluster.ts';
import { restoreStory, rewindCluster, useCluster, type ClusterState } from './cluster-store.ts';
import { sleep } from './cluster-waits.ts';
import { rewindCommands, typedLines, useCommands, type CommandState } from './command-store.ts';
import {
  eventsAfter,
  eventsUntil,
  knownEvents,
  NO_EVENTS,
  type KnownEvents,
} from './known-events.ts';

/** The page's state before the user rewound. The timeline keeps showing it: the past doesn't know its end. */
export interface Present extends CommandState {
  readonly cluster: ClusterState;
  readonly wasPaused: boolean;
  readonly strayedAt: number | undefined;
}

const POLL_MS = 50;

interface SeekState {
  /** Events already seen that come after the current time. */
  readonly later: KnownEvents;
  readonly present: Present | undefined;
  /** The target of the user's last rewind. Its replay may start at a much earlier snapshot. */
  readonly rewoundTo: number;
  /** The time at which the user's run was reopened, and the notices that it had raised by then. */
  readonly reopened?:
    | { readonly at: number; readonly notices: ClusterState['notices'] }
    | undefined;
  /** A replay is in progress. */
  readonly underway: boolean;
  /** How far it has come. Undefined until the simulator has said so. */
  readonly progress: { readonly at: number; readonly heardMs: number } | undefined;
  /** The replay's target, if it isn't the end of the run. */
  readonly target: number | undefined;
  /** The run uses the simulator build of an earlier release. */
  readonly isOlder: boolean;
  /** A run that could not be opened because its simulator build is missing. */
  readonly homeless: Homeless | undefined;
  /** The time from which the replay's output differs from the saved run's. */
  readonly strayedAt: number | undefined;
  /** The pack whose failed download made the replay differ. */
  readonly missingPack: string | undefined;
}

interface Homeless {
  readonly build: string;
  readonly run: string;
  readonly at: number | undefined;
}

export const useSeek = create<SeekState>(() => ({
  later: NO_EVENTS,
  present: undefined,
  rewoundTo: 0,
  underway: false,
  progress: undefined,
  target: undefined,
  isOlder: false,
  homeless: undefined,
  strayedAt: undefined,
  missingPack: undefined,
}));

/** The end of a replay whose story the page knows. The simulator doesn't report a story again. */
interface Arrival {
  readonly at: number;
  readonly isForward?: boolean;
  /** The events of the run that is being loaded. Undefined for the user's seek within the current run. */
  readonly known?: KnownEvents;
  /** The state in which the user left the run that is being loaded. */
  readonly left?: ClusterState | undefined;
}

let arrival: Arrival | undefined;
let reopensAt: number | undefined;
/** The page has resumed the cluster, and no update has shown that yet. */
let isResuming = false;

/** Sets `underway` for the duration of a replay. */
export async function repeating<T>(repetition: Promise<T>, target?: number): Promise<T> {
  useSeek.setState({ underway: true, progress: undefined, target });
  try {
    return await repetition;
  } finally {
    useSeek.setState({ underway: false });
  }
}

/** Loads a run up to `at`, with the events that the page knows of it. */
export async function loadKnown(
  run: string,
  at: number,
  known: KnownEvents,
  left?: ClusterState,
): Promise<void> {
  arrival = { at, known, left };
  await repeating(host().loadRun(run, at), at);
}

/** Subscribes to the cluster's seeks. Call it once the cluster exists. */
export function followSeeks(): void {
  host().onSeek({
    rewound,
    progressed,
    strayed: (strayedAt) => useSeek.setState({ strayedAt }),
    noPack: ({ pack, at }) => useSeek.setState({ strayedAt: at, missingPack: pack }),
    missingBuild(build, run, at) {
      arrival = undefined;
      useSeek.setState({ homeless: { build, run, at } });
    },
  });
  useCluster.subscribe(({ clock, knownUntil, notices }, before) => {
    if (clock === before.clock) return;
    // A seek that plays reports its progress in ordinary updates.
    if (useSeek.getState().underway) progressed(clock.now);
    if (reopensAt !== undefined && clock.now >= reopensAt) {
      useSeek.setState({ reopened: { at: reopensAt, notices } });
      reopensAt = undefined;
    }
    isResuming &&= clock.paused;
    const { present } = useSeek.getState();
    const isOver = knownUntil === undefined;
    if (present && (isOver || clock.now >= present.cluster.clock.now))
      useSeek.setState({ present: undefined });
    // New input may have ended the replay early, so its later events may never happen.
    if (isOver && before.knownUntil !== undefined) useSeek.setState({ later: NO_EVENTS });
  });
}

function progressed(at: number): void {
  useSeek.setState({ progress: { at, heardMs: performance.now() } });
}

/** The replay starts at `from`. */
function rewound(from: number): void {
  const { later, present: before, strayedAt } = useSeek.getState();
  const known = arrival?.known ?? knownEvents(later);
  const isLooking = arrival !== undefined && !arrival.known;
  const cluster = useCluster.getState();
  const wasPaused = cluster.clock.paused && !isResuming;
  const present = isLooking
    ? (before ?? { ...useCommands.getState(), cluster, wasPaused, strayedAt })
    : undefined;
  useSeek.setState({
    later: eventsAfter(known, from),
    present,
    progress: undefined,
    ...(!arrival?.isForward && { rewoundTo: arrival?.at ?? 0 }),
    ...(!isLooking && { reopened: undefined }),
    isOlder: host().isOlder,
    homeless: undefined,
    // The replay compares only the output after `from`.
    strayedAt: (present?.strayedAt ?? Infinity) <= from ? present?.strayedAt : undefined,
    missingPack: undefined,
  });
  reopensAt = undefined;
  rewindCluster(from, eventsUntil(known, from), present?.cluster ?? arrival?.left);
  if (arrival?.known) reopensAt = arrival.at;
  rewindCommands(from, known.commands);
  if (arrival) restoreStory(arrival.at, eventsUntil(known, arrival.at).story);
  arrival = undefined;
  isResuming = false;
}

/** The time that the page shows while the user looks at the past, and otherwise undefined. */
export function usePastTime(): number | undefined {
  const rewoundTo = useSeek((s) => s.present && s.rewoundTo);
  return useCluster((s) =>
    rewoundTo === undefined ? undefined : Math.max(rewoundTo, s.clock.now),
  );
}

let wanted: number | undefined;
let isSeeking = false;

/** Seeks to `at` and pauses. Of several overlapping calls, the last one wins. */
export async function seekTo(at: number): Promise<void> {
  if (!host().can.rewind) return;
  wanted = at;
  if (isSeeking) return;
  isSeeking = true;
  try {
    while (wanted !== undefined) {
      const next: number = wanted;
      wanted = undefined;
      await repeating(travelTo(next), next);
    }
  } finally {
    isSeeking = false;
  }
}

async function travelTo(at: number): Promise<void> {
  // During a drag, the page's clock lags several seeks behind.
  const { now } = await simulated().clock();
  const { later, present } = useSeek.getState();
  if (at > now && useCluster.getState().knownUntil !== undefined)
    restoreStory(at, eventsUntil(knownEvents(later), at).story);
  const isForward = at >= now;
  arrival = { at, isForward };
  // The page can skip only the events that it has seen.
  const isRestored = await host().seek(at, present ? 'skip' : 'play');
  if (isForward && !isRestored) arrival = undefined;
}

/** Seeks to just before the last command that changed something. */
export function seekBack(): void {
  const { now } = useCluster.getState().clock;
  const last = useCommands.getState().commands.findLast((c) => c.changes && c.at - 1 < now);
  void seekTo(Math.max(0, (last?.at ?? 1) - 1));
}

/** Seeks to the latest time that the run has reached. It resumes there, unless the user had paused it. */
export async function seekToPresent(): Promise<void> {
  await seeksFinished();
  const { present } = useSeek.getState();
  const until = useCluster.getState().knownUntil ?? present?.cluster.clock.now;
  if (until === undefined) return;
  await seekTo(until);
  if (present?.wasPaused) return;
  isResuming = true;
  host().resume();
}

/** Replays the current run, or the one whose build is missing, on the current simulator build. */
export async function takeCurrentBuild(): Promise<void> {
  const { homeless } = useSeek.getState();
  const run = homeless?.run ?? (await host().saveRun());
  const at = homeless ? homeless.at : useCluster.getState().clock.now;
  await repeating(host().loadRun(onCurrentBuild(run), at), at);
  host().resume();
}

/** The run and its typed commands, for another page. Rejects if it cannot be saved. */
export async function wholeRun(): Promise<{ run: string; lines: [number, string][] }> {
  const { run } = await host().saveRest(0, 0);
  return { run: writeRun(run), lines: [...typedLines()] };
}

/** Resolves once no seek is in progress, and none waits for its turn. */
export async function seeksFinished(): Promise<void> {
  const isBusy = () => isSeeking || useSeek.getState().underway;
  while (isBusy()) await sleep(POLL_MS);
}

/**
 * The run up to the cluster's present, or up to `atLeast` if that is later. A saved run opens at its end, so a
 * link must leave out the inputs that lie ahead after a rewind.
 */
export async function inputsSoFar(atLeast = 0) {
  await seeksFinished();
  const { run } = await host().saveRest(0, 0);
  const until = Math.min(run.until, Math.max(atLeast, (await simulated().clock()).now));
  const inputs = run.inputs.filter(({ at }) => at <= until);
  const marks = (run.marks ?? []).filter(([at]) => at <= until);
  const ids = new Set(inputs.map(({ id }) => id));
  const written = inputs.flatMap(({ action }) =>
    action.kind === 'input' &&
    action.input.kind === 'write-file' &&
    !isAdditionsRecord(action.input.path)
      ? `${action.node}:${action.input.path}`
      : [],
  );
  return {
    files: [...new Set(written)].sort(),
    run: { ...run, inputs, marks, until },
    lines: [...typedLines()].filter(([id]) => ids.has(id)),
  };
}

/** `inputsSoFar` as text. Rejects if it cannot be saved. */
export async function runSoFar(atLeast = 0) {
  const { run, lines } = await inputsSoFar(atLeast);
  return { run: writeRun(run), lines };
}

export const forgetFuture = (): void => useSeek.setState({ later: NO_EVENTS, present: undefined });
export const restoreLater = (later: KnownEvents): void => useSeek.setState({ later });
