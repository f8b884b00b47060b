/**
 * The page's store of the cluster: its model, clock and recent events. This is the one place that applies the
 * host's updates.
 */
import { createContext, use } from 'react';
import { createStore, useStore, type StoreApi } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../i18n/index.ts';
import type {
  ClockState,
  ClusterUpdate,
  Flight,
  NodeState,
  XrayEvent,
  Outline,
} from '../../host/index.ts';
import { isLarge } from '../../api/index.ts';
import {
  withEvents,
  modelOf,
  nodeNamed,
  withFaults,
  isEqual,
  type ClusterEvent,
  type NodeFacts,
  type ClusterModel,
  type FaultHistory,
} from '../../model/index.ts';
import { contained, noteFaults } from './fault-store.ts';
import { noteInputs } from './command-store.ts';
import { playOf, playUntil, type Play } from './play.ts';
import { resetSafetyChecks, checkSafety, type Broken } from './safety.ts';
import { currentReport, mergeReport, requestsToShow } from './host-report.ts';

/** How many past events the page keeps. */
const KEEP_XRAY = 800;
const KEEP_HOPS = 600;
const KEEP_COPY_UPS = 400;
const KEEP_BUILDS = 1500;
const KEEP_STEPS = 2000;
const KEEP_FLIGHTS_US = 3_000_000;
const KEEP_FLIGHTS = 1500;

export interface ClusterState {
  readonly clock: ClockState;
  /** Wall time at which `clock` was true, for drawing in between (performance.now). */
  readonly clockAt: number;
  /** A video export is advancing the paused cluster frame by frame. */
  readonly isStepped: boolean;
  readonly model: ClusterModel;
  readonly outline: Omit<Outline, 'nodes' | 'detailed'> | undefined;
  readonly forming: ClusterUpdate['forming'];
  readonly faultHistory: FaultHistory;
  readonly flights: readonly Flight[];
  /** State changes of tasks. */
  readonly xray: readonly XrayEvent[];
  /** Copies of files into containers' own layers. */
  readonly copyUps: readonly XrayEvent[];
  /** Builds and their steps. */
  readonly builds: readonly XrayEvent[];
  /** The steps of Raft and gossip. */
  readonly steps: readonly XrayEvent[];
  /** Hops of requests, which are many. */
  readonly hops: readonly XrayEvent[];
  /** The changes that the page has seen, oldest first. */
  readonly story: readonly ClusterEvent[];
  /** The observed violations of Raft's safety properties. */
  readonly broken: Broken;
  /** The ready-made failure that plays or played last. */
  readonly play: Play | undefined;
  /** When each machine last sent a heartbeat that reached its manager, virtual time. */
  readonly heartbeats: Readonly<Record<string, number>>;
  /** The results of `chaos traffic`, if there are any. */
  readonly requests: ClusterUpdate['requests'];
  readonly notices: ClusterUpdate['notices'];
  /** After a return to the past: how far the run is known, in virtual microseconds. */
  readonly knownUntil: number | undefined;
  readonly ready: boolean;
  readonly failure: string | undefined;
  /** What the backend says of the cluster as a whole; '' for nothing. */
  readonly notice: string;
  /** The page is waiting to get its real cluster back. */
  readonly offline: boolean;
}

const store = createStore<ClusterState>(() => ({
  clock: { now: 0, speed: 1, paused: false },
  clockAt: 0,
  isStepped: false,
  model: modelOf(currentReport()),
  outline: undefined,
  forming: undefined,
  faultHistory: [],
  flights: [],
  xray: [],
  hops: [],
  copyUps: [],
  builds: [],
  steps: [],
  story: [],
  broken: {},
  play: undefined,
  heartbeats: {},
  requests: undefined,
  notices: undefined,
  knownUntil: undefined,
  ready: false,
  failure: undefined,
  notice: '',
  offline: false,
}));

/** The store that components read. A picture has its own (use-while-seen.ts). */
export const ClusterSource = createContext<StoreApi<ClusterState>>(store);

function useSelected<T>(select: (state: ClusterState) => T): T {
  return useStore(use(ClusterSource), select);
}

export const useCluster = Object.assign(useSelected, store);

/** Selects facts. The selector must return a fact or a primitive, or else be wrapped in `useShallow`. */
export const useModel = <T>(select: (model: ClusterModel) => T): T =>
  useCluster((s) => select(s.model));

export const useNode = (name: string | undefined): NodeFacts | undefined =>
  useModel((model) => nodeNamed(model, name));

export const useNodeNames = (): readonly string[] =>
  useModel(useShallow((model) => model.nodes.map(({ name }) => name)));

export const currentModel = (): ClusterModel => useCluster.getState().model;

/** Whether the page draws the nodes as dots. */
export const useIsLarge = (): boolean => useCluster((s) => isLarge(s.model.nodes.length));

/** Whether to draw the cluster as paused. In a video, it is drawn as running. */
export const looksPaused = ({ clock, isStepped }: ClusterState): boolean =>
  clock.paused && !isStepped;

/** Applies one update of the host. */
export function applyUpdate(update: ClusterUpdate): void {
  noteInputs(update.inputs, currentModel(), update.commands);
  noteFaults(update.xray);
  const { outline, forming } = update;
  // The nodes are still being created, and the terminals of the missing ones must stay open.
  if (forming) return store.setState({ forming, outline, clockAt: performance.now() });
  const { clock } = update;
  const requests = requestsToShow(update);
  const events = mergeXray(store.getState(), update.xray);
  const { hops = store.getState().hops } = events;
  const model = contained(t`The cluster model`, currentModel(), () =>
    modelOf(mergeReport({ ...update, requests }, hops), currentModel()),
  );
  store.setState((state) => ({
    clock,
    clockAt: performance.now(),
    model,
    outline,
    forming,
    story: storyUntil(clock.now, model, state),
    faultHistory: withFaults(state.faultHistory, clock.now, model),
    broken: violationsIn(model, clock.now, state),
    flights: mergeFlights(state.flights, update),
    ...events,
    play: playOf(state.play, update.xray),
    heartbeats: mergeHeartbeats(state.heartbeats, update.flights),
    requests,
    notices: update.notices,
    knownUntil: update.knownUntil,
    ready: true,
  }));
}

export type EventLists = Pick<ClusterState, keyof typeof XRAY_LISTS | 'story'>;

/**
 * Nothing after that instant has happened yet; `past` is what is known to have happened until then. `left` is
 * the state in which the user left this run's present, which may lie ahead of the state that is shown.
 */
export function rewindCluster(at: number, past: EventLists, left?: ClusterState): void {
  resetSafetyChecks();
  restoreStory(at, past.story);
  const { heartbeats, play, faultHistory } = left ?? store.getState();
  const isBack = left?.clock.now === at;
  const lists = Object.entries(XRAY_LISTS).map(([name, [keep]]) => [
    name,
    (isBack ? left : past)[name as keyof typeof XRAY_LISTS].slice(-keep),
  ]);
  store.setState({
    ...(Object.fromEntries(lists) as Partial<EventLists>),
    play: isBack ? play : playUntil(play, at),
    flights: isBack ? left.flights : [],
    heartbeats: Object.fromEntries(Object.entries(heartbeats).filter(([, sent]) => sent <= at)),
    faultHistory,
  });
}

/** The cluster stopped for good. */
export function applyFailure(message: string): void {
  store.setState({ failure: message });
}

export function applyNotice(notice: string, offline: boolean): void {
  store.setState({ notice, offline });
}

function violationsIn({ managers }: ClusterModel, now: number, before: ClusterState): Broken {
  if (managers === before.model.managers) return before.broken;
  const broken = contained(t`The look at Raft`, before.broken, () => checkSafety(managers, now));
  return isEqual(broken, before.broken) ? before.broken : broken;
}

/** Lists of past events by what they tell of; each kind has its own length, so none drives out another. */
const XRAY_LISTS = {
  hops: [KEEP_HOPS, ['hop']],
  copyUps: [KEEP_COPY_UPS, ['copy-up']],
  builds: [KEEP_BUILDS, ['build', 'build-step', 'build-end']],
  steps: [KEEP_STEPS, ['protocol']],
  xray: [KEEP_XRAY, ['task']],
} as const satisfies Record<string, readonly [number, readonly XrayEvent['record']['kind'][]]>;

function mergeXray(state: ClusterState, events: readonly XrayEvent[]) {
  const merged: Partial<Record<keyof typeof XRAY_LISTS, readonly XrayEvent[]>> = {};
  if (events.length === 0) return merged;
  for (const name of Object.keys(XRAY_LISTS) as (keyof typeof XRAY_LISTS)[]) {
    const [keep, kinds] = XRAY_LISTS[name];
    const fresh = events.filter(({ record }) => (kinds as readonly string[]).includes(record.kind));
    if (fresh.length > 0) merged[name] = [...state[name], ...fresh].slice(-keep);
  }
  return merged;
}

/** Messages that are still on their way, or were a moment ago. */
function mergeFlights(before: readonly Flight[], update: ClusterUpdate): readonly Flight[] {
  if (update.flights.length === 0 && before.length === 0) return before;
  const oldest = update.clock.now - KEEP_FLIGHTS_US;
  const kept = before.filter((flight) => (flight.arrivesAt ?? flight.sentAt) >= oldest);
  const joined = [...kept, ...update.flights];
  const all = joined.every(({ id }, i) => i === 0 || id > joined[i - 1]!.id)
    ? joined
    : latestOf(joined);
  return all.filter(({ touched }, i) => touched || i >= all.length - KEEP_FLIGHTS);
}

/** A message is reported again when it is dropped or delayed, and after a seek. */
const latestOf = (flights: readonly Flight[]) => [
  ...new Map(flights.map((f) => [f.id, f])).values(),
];

function mergeHeartbeats(before: ClusterState['heartbeats'], flights: readonly Flight[]) {
  const heard = flights.filter(
    (f) => f.channel === 'dispatcher' && f.kind === 'heartbeat' && f.arrivesAt !== undefined,
  );
  if (heard.length === 0) return before;
  const merged = { ...before };
  for (const { from, sentAt } of heard) merged[from] = Math.max(sentAt, merged[from] ?? 0);
  return merged;
}

export const stepByFrames = (isStepped: boolean): void => store.setState({ isStepped });

/** Shows the nodes before their first update arrives. */
export function expectNodes(nodes: readonly NodeState[]): void {
  const detailed = isLarge(nodes.length) ? nodes.slice(0, 1) : nodes;
  const model = modelOf({
    nodes,
    links: [],
    screens: {},
    detailed: detailed.map(({ name }) => name),
  });
  store.setState({ model });
}

/** The target of a seek. The difference that a seek makes is no event. */
let jumpsTo: number | undefined;

/** Announces a seek to `at`, with the events that are known up to then. */
export function restoreStory(at: number, story: readonly ClusterEvent[]): void {
  jumpsTo = at;
  store.setState({ story });
}

function storyUntil(
  now: number,
  model: ClusterModel,
  before: ClusterState,
): readonly ClusterEvent[] {
  const isJump = jumpsTo !== undefined || !before.ready;
  if (now >= (jumpsTo ?? 0)) jumpsTo = undefined;
  if (isJump) return before.story;
  return contained(t`The story of the cluster`, before.story, () =>
    withEvents(before.story, before.model, model, before.clock.now, now),
  );
}
