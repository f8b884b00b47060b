/** Cluster factory. No simulator code is loaded on the page's main thread unless the cluster runs there. */
import { nodeAddress, nodeName, scenarioWith, type Scenario } from '../sim/loop/scenario.ts';
import type {
  Capabilities,
  ClusterHost,
  ClusterOptions,
  NodeState,
  RealBackend,
  Speed,
} from './protocol/cluster-host.ts';
import { CURRENT_BUILD } from './older/builds.ts';
import type { Connect } from './protocol/connection.ts';
import { MessageHost } from './client/message-host.ts';
import type { SimulatedHost } from './protocol/sim-host.ts';
import type { OpenSocket } from './connections/socket-connection.ts';
import { connectWorker } from './connections/worker-connection.ts';

/**
 * Where a simulated cluster runs: on the page's thread (`inline`), in one worker, in a pool of workers, or in
 * a worker that is `shared` with the clusters of the page's other frames.
 */
export type HostKind = 'inline' | 'worker' | 'pool' | 'shared';

export interface HostOptions
  extends ClusterOptions, Partial<Omit<Scenario, 'seed' | 'nodes' | 'hub'>> {
  /** Ratio of virtual time to wall time; defaults to 1. */
  readonly speed?: Speed;
  readonly paused?: boolean;
  /** If set, no node starts before `loadRun`. */
  readonly awaitsRun?: boolean;
  /** If set, no snapshots are taken, which saves time and memory in a cluster that is never rewound. */
  readonly skipsSnapshots?: boolean;
  /** If set, `traceHash` is unavailable, which saves time on a single worker. */
  readonly skipsTraceHash?: boolean;
  /** If set, `runTo` sends one update when it arrives, and none on the way. */
  readonly reportsAtStops?: boolean;
  /** Size of the worker pool; defaults to the number of CPUs minus one. */
  readonly workers?: number;
  /** Name of the simulator build; defaults to the current one. `loadRun` switches to the run's build. */
  readonly build?: string;
  /** Called once the worker can continue without the page's thread. Only the built site reports this. */
  readonly onWorkerStart?: () => void;
}

/**
 * Creates a simulated cluster without starting it, so that listeners can subscribe before `start()` is
 * called.
 */
export function createHost(kind: HostKind, options: HostOptions): SimulatedHost {
  const {
    speed = 1,
    paused = false,
    workers: asked,
    build = CURRENT_BUILD,
    awaitsRun = false,
    skipsSnapshots = false,
    skipsTraceHash = false,
    reportsAtStops = false,
    onWorkerStart,
    ...change
  } = options;
  const scenario = scenarioWith(change);
  // An older simulator build can't run inline, so in that case its nodes share one worker.
  const workers = kind === 'pool' ? (asked ?? poolSize()) : kind === 'worker' ? 0 : 1;
  const connectTo = (name: string) => connectionTo(name, kind, onWorkerStart);
  const savings = { skipsSnapshots, skipsTraceHash, reportsAtStops };
  const plan = { scenario, speed, paused, workers, machines: build, awaitsRun, ...savings };
  return new MessageHost(plan, connectTo(build), undefined, connectTo);
}

/**
 * Chooses how to connect to the simulator build named `build`. Only older builds need a dynamic import, so
 * the current build doesn't delay page startup.
 */
function connectionTo(build: string, kind: HostKind, onWorkerStart?: () => void): Connect {
  if (build === CURRENT_BUILD) return connectionOf(kind, onWorkerStart);
  return async (receive, broke) => {
    const { connectOlder } = await import('./connections/older-connection.ts');
    return connectOlder(build)(receive, broke);
  };
}

/**
 * Capabilities shared by all real backends. Real engines run in real time, and the page can show only what
 * their API reports.
 */
const REAL = { pacing: false, rewind: false, xray: false, refuses: {} };
const BACKENDS: Readonly<Record<RealBackend, Capabilities>> = {
  rooms: { ...REAL, own: true, change: true },
  shared: { ...REAL, own: false, change: true },
  visited: { ...REAL, own: false, change: false },
};

/** Creates a cluster of real engines on the backend at this WebSocket URL. */
export function createRealHost(
  address: string,
  nodes: number,
  kind: RealBackend,
  open?: OpenSocket,
): ClusterHost {
  const scenario = scenarioWith({ nodes });
  const connect: Connect = async (receive, broke) => {
    const { connectSocket } = await import('./connections/socket-connection.ts');
    const { keepConnected } = await import('./connections/steady-connection.ts');
    return keepConnected(connectSocket(address, open))(receive, broke);
  };
  return new MessageHost(
    { scenario, speed: 1, paused: false, workers: 0 },
    connect,
    BACKENDS[kind],
  );
}

/** The initial node states to show for a new cluster, until the cluster reports the actual ones. */
export function firstNodes(count: number): readonly NodeState[] {
  return Array.from({ length: count }, (_, i) => ({
    name: nodeName(i + 1),
    address: nodeAddress(i + 1),
    power: 'on',
    frozen: false,
    faults: [],
  }));
}

const spawn = () =>
  new Worker(new URL('../../workers/cluster.ts', import.meta.url), { type: 'module' });

function connectionOf(kind: HostKind, onWorkerStart?: () => void): Connect {
  if (kind === 'shared') {
    return async (receive, broke) => {
      const { connectShared } = await import('./connections/shared-connection.ts');
      return connectShared(receive, broke);
    };
  }
  if (kind !== 'inline') {
    return connectWorker(() => {
      const worker = spawn();
      worker.onmessage = () => onWorkerStart?.();
      return worker;
    });
  }
  return async (receive, broke) => {
    const { connectInline } = await import('./connections/inline-connection.ts');
    return connectInline(receive, broke);
  };
}

/** Leaves one CPU for the page and the simulation loop, which are rarely busy at the same time. */
function poolSize(): number {
  return Math.max(1, (globalThis.navigator?.hardwareConcurrency ?? 2) - 1);
}

export { runTrace } from './client/trace-run.ts';
