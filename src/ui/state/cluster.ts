/**
 * The page's cluster. It is created before the first render, so that its workers load in parallel with React.
 * Import nothing heavier than the stores here.
 */
import { english, t } from '../../i18n/index.ts';
import { LAB_CATALOG, startsOnRequest, type LabEntry } from '../../labs/index.ts';
import { CONTAINER_START_RANGE, parseContainerStart } from '../../api/index.ts';
import { IMPLIED_VERSION, NEWEST_VERSION, versionNamed } from '../../api/versions/index.ts';
import type { ClusterHost, SimulatedHost, Topic } from '../../host/index.ts';
import { createHost, createRealHost, firstNodes, type HostKind } from '../../host/create.ts';
import { contained } from './fault-store.ts';
import { applyFailure, applyNotice, applyUpdate, expectNodes } from './cluster-store.ts';
import { afterDrawing } from './pace.ts';
import { aboutCluster, backendKind, hasBackend, type Mode } from './mode.ts';
import { ownKey } from '../kit/own-storage.ts';

/** Captions, lab checks and terminal tabs need these in every view. A view asks for more with `useTopic`. */
const PAGE_TOPICS: readonly Topic[] = [
  'engine',
  'swarm',
  'raft',
  'load',
  'timers',
  'events',
  'outline',
];

/** The longest time that the first render waits for the worker. */
const WORKER_START_MS = 100;

let current: ClusterHost | undefined;
let starting: Promise<void> | undefined;
let workerStarting: Promise<void> | undefined;

/** Resolves when the page can render. A new worker receives no messages until the page's thread is free. */
export const workerStarted = () => workerStarting;

/** Resolves when a run can be loaded. Rejects if the cluster fails to start, which the page reports itself. */
export const hostStarted = () => starting;

/** The cluster, once `startSession` has made it. */
export function host(): ClusterHost {
  // untranslated: an internal error
  if (!current) throw new Error('the session has not started');
  return current;
}

/** URL options: `?nodes=5&managers=3&seed=7&engine=28&host=inline`. Real engines need a backend. */
export interface SessionOptions {
  readonly nodes: number;
  /** If set, the nodes start as one swarm. */
  readonly managers?: number;
  readonly seed: number;
  /** The Docker version of simulated nodes. */
  readonly engineVersion?: string;
  readonly containerStartUs?: number;
  readonly kind: HostKind | 'real';
  readonly paused?: boolean;
  /** A message about an option that has no effect. */
  readonly warning?: string;
}

export const REAL_START_TIME = english`container-start has no effect on real engines.`;
/** The URL options that only the simulator has. */
const REAL_WARNINGS = [
  [
    'managers',
    english`managers has no effect on real engines. Start a swarm with docker swarm init.`,
  ],
  ['engine', english`engine has no effect on real engines, which run the server's Docker version.`],
  ['container-start', REAL_START_TIME],
] as const;

/** Whether `?lab=` has the URL of a user's lab or demo, instead of a built-in lab's ID. */
const isLabUrl = (asked: string): boolean => /[./:]/.test(asked);

/** The ID of an external lab whose text came in a link or a saved run. */
export const LINKED = english`a lab in a link`;

/** The ID of the external lab that a URL opens, if any. */
export function foreignIdIn(search: string, hash: string): string | undefined {
  if (hash.startsWith('#lab=')) return LINKED;
  const asked = new URLSearchParams(search).get('lab') ?? '';
  return isLabUrl(asked) ? asked : undefined;
}

/** The name in `?lab=`, if no lab has it. */
export function unknownLabIn(search: string, hash: string): string | undefined {
  const asked = new URLSearchParams(search).get('lab');
  return asked && foreignIdIn(search, hash) === undefined && !labOf(asked) ? asked : undefined;
}

export const asksForRealEngines = (search: string): boolean =>
  hasBackend() && (new URLSearchParams(search).get('host') ?? 'real') === 'real';

export function optionsFromAddress(search: string, hash = ''): SessionOptions {
  const query = new URLSearchParams(search);
  const whole = (name: string, fallback: number, low: number, high: number) => {
    const value = Number(query.get(name) ?? NaN);
    return Number.isInteger(value) && value >= low && value <= high ? value : fallback;
  };
  const asked = query.get('host');
  const kind = asked === 'inline' || asked === 'pool' || asked === 'worker' ? asked : undefined;
  const start = query.get('container-start');
  const isExternal = foreignIdIn(search, hash) !== undefined;
  const labId = query.get('lab');
  const lab = isExternal ? undefined : labOf(labId);
  const noLab = unknownLabIn(search, hash) && english`This site has no lab named ${labId}.`;
  if (asksForRealEngines(search)) {
    // A lab for a large swarm plays on the default number.
    const wanted = labId && lab && !lab.managers ? lab.nodes : 3;
    const unused = REAL_WARNINGS.find(([name]) => query.has(name))?.[1];
    const warning = noLab || unused;
    const nodes = whole('nodes', wanted, 1, 7);
    return { nodes, seed: 0, kind: 'real', ...(warning && { warning }) };
  }
  const nodes = whole('nodes', lab?.nodes ?? 3, 1, Infinity);
  const managers = Math.min(nodes, whole('managers', lab?.managers ?? 0, 1, 7));
  const engineVersion =
    versionNamed(query.get('engine')) ??
    versionNamed(lab?.engine) ??
    (isExternal ? IMPLIED_VERSION : NEWEST_VERSION);
  const askedStartUs = parseContainerStart(start);
  const containerStartUs = askedStartUs ?? lab?.containerStartUs;
  return {
    nodes,
    ...(containerStartUs && { containerStartUs }),
    ...(noLab && { warning: noLab }),
    ...(start &&
      !askedStartUs && {
        warning: english`container-start is ignored: it must be ${CONTAINER_START_RANGE}.`,
      }),
    ...(managers > 0 && { managers }),
    engineVersion,
    seed: whole('seed', lab?.seed ?? 1, 0, 2 ** 31),
    kind: kind ?? (nodes > 12 || processors() <= FEW_PROCESSORS ? 'pool' : 'worker'),
  };
}

/** Falls back to the lab from the last visit if the URL names none. */
function labOf(asked: string | null): LabEntry | undefined {
  const entry = (id: string | null) => LAB_CATALOG.find((each) => each.id === id);
  try {
    const lab = entry(asked ?? localStorage.getItem(ownKey('drydock.lab')));
    return asked === null && startsOnRequest(lab) ? undefined : lab;
  } catch {
    // Without storage there was no last visit.
    return entry(asked);
  }
}

/** With this few cores, one worker per node only makes the nodes load one after another. */
const FEW_PROCESSORS = 2;

function processors(): number {
  return globalThis.navigator?.hardwareConcurrency ?? FEW_PROCESSORS + 1;
}

function makeHost(options: SessionOptions, awaitsRun: boolean): ClusterHost {
  const { kind, nodes, warning: _shown, ...asked } = options;
  if (kind !== 'real') {
    let onWorkerStart!: () => void;
    workerStarting = new Promise((resolve) => (onWorkerStart = resolve));
    setTimeout(onWorkerStart, WORKER_START_MS);
    const made = createHost(kind, { ...asked, nodes, hub: 'real', awaitsRun, onWorkerStart });
    made.fetchOutside = (job) => import('./registry/ask.ts').then((page) => page.answer(job));
    return made;
  }
  const address = location.origin.replace(/^http/, 'ws') + aboutCluster('/cluster');
  return createRealHost(address, nodes, backendKind() ?? 'rooms');
}

/** The simulator's extended interface. Use it only when `currentMode` is 'simulated'. */
export function simulated(): SimulatedHost {
  return host() as SimulatedHost;
}

/** Which kind of engines this page shows. */
export function currentMode(): Mode {
  return host().can.pacing ? 'simulated' : 'real';
}

/** `nodes`: the node count of a run that is about to be loaded. The nodes wait for that run. */
export async function startSession(options: SessionOptions, nodes?: number): Promise<void> {
  const made = makeHost(options, nodes !== undefined);
  current = made;
  // Show the nodes' terminals immediately. Their state arrives with the first update.
  if (made.can.own) expectNodes(firstNodes(nodes ?? options.nodes));
  made.subscribe((update) => {
    contained(t`The cluster view`, undefined, () => applyUpdate(update));
  }, PAGE_TOPICS);
  made.paceBy(afterDrawing);
  made.onFailure(applyFailure);
  made.onNotice(applyNotice);
  try {
    await (starting = made.start());
    if (options.warning) applyNotice(options.warning, false);
  } catch (error) {
    applyFailure(error instanceof Error ? error.message : String(error));
  }
}
