/**
 * Makes a cluster of the kind that was asked for. Nothing of the simulator is loaded on the page's own
 * thread unless the cluster is to live there.
 */
import { DEFAULT_SCENARIO, nodeAddress, nodeName, type Scenario } from '../sim/loop';
import type {
  Capabilities,
  ClusterHost,
  ClusterOptions,
  NodeState,
  RealBackend,
  Speed,
} from './cluster-host';
import { TODAYS } from './machines';
import { MessageHost, type Connect } from './message-host';
import type { SimulatedHost } from './sim-host';
import type { OpenSocket } from './socket-connection';
import { connectWorker } from './worker-connection';

/** `shared`: in one worker with the clusters of all frames of a page that are so made. */
export type HostKind = 'inline' | 'worker' | 'pool' | 'shared';

export interface HostOptions
  extends ClusterOptions, Partial<Omit<Scenario, 'seed' | 'nodes' | 'hub'>> {
  /** 1 if not said. */
  readonly speed?: Speed;
  readonly paused?: boolean;
  /** No machine starts before `loadRun`. */
  readonly awaitsRun?: boolean;
  /** Workers of the pool; one less than there are processors if not said. */
  readonly workers?: number;
  /** Name of the machines; today's if not said. `loadRun` changes to those of its run. */
  readonly machines?: string;
}

/** The cluster starts with `start()`; listeners may subscribe before. */
export function createHost(kind: HostKind, options: HostOptions): SimulatedHost {
  const {
    speed = 1,
    paused = false,
    workers: asked,
    machines = TODAYS,
    awaitsRun = false,
    ...change
  } = options;
  const scenario: Scenario = { ...DEFAULT_SCENARIO, ...change };
  // Older machines that are asked for inline share one worker.
  const workers = kind === 'pool' ? (asked ?? poolSize()) : kind === 'worker' ? 0 : 1;
  const connectTo = (name: string) => connectionTo(name, kind);
  const plan = { scenario, speed, paused, workers, machines, awaitsRun };
  return new MessageHost(plan, connectTo(machines), undefined, connectTo);
}

/** To today's machines at once, for the page's first seconds count. */
function connectionTo(machines: string, kind: HostKind): Connect {
  if (machines === TODAYS) return connectionOf(kind);
  return async (receive, broke) => {
    const { connectOlder } = await import('./older/connect');
    return connectOlder(machines)(receive, broke);
  };
}

/** Real engines run in real time, and show what their API tells. */
const REAL = { pacing: false, rewind: false, xray: false, refuses: {} };
const BACKENDS: Readonly<Record<RealBackend, Capabilities>> = {
  rooms: { ...REAL, own: true, change: true },
  shared: { ...REAL, own: false, change: true },
  visited: { ...REAL, own: false, change: false },
};

/** A cluster of real engines, at the backend with that WebSocket address. */
export function createRealHost(
  address: string,
  nodes: number,
  kind: RealBackend,
  open?: OpenSocket,
): ClusterHost {
  const scenario: Scenario = { ...DEFAULT_SCENARIO, nodes };
  const connect: Connect = async (receive, broke) => {
    const { connectSocket } = await import('./socket-connection');
    const { keepConnected } = await import('./steady-connection');
    return keepConnected(connectSocket(address, open))(receive, broke);
  };
  return new MessageHost(
    { scenario, speed: 1, paused: false, workers: 0 },
    connect,
    BACKENDS[kind],
  );
}

/** The machines that a new cluster has, before it has told of them. */
export function firstNodes(count: number): readonly NodeState[] {
  return Array.from({ length: count }, (_, i) => ({
    name: nodeName(i + 1),
    address: nodeAddress(i + 1),
    power: 'on',
    frozen: false,
    faults: [],
  }));
}

function connectionOf(kind: HostKind): Connect {
  if (kind === 'shared') {
    return async (receive, broke) => {
      const { connectShared } = await import('./shared-connection');
      return connectShared(receive, broke);
    };
  }
  if (kind !== 'inline') {
    return connectWorker(
      () => new Worker(new URL('../../workers/cluster.ts', import.meta.url), { type: 'module' }),
    );
  }
  return async (receive, broke) => {
    const { connectInline } = await import('./inline-connection');
    return connectInline(receive, broke);
  };
}

/** One processor is left to the page and to the conductor, which rarely work at once. */
function poolSize(): number {
  return Math.max(1, (globalThis.navigator?.hardwareConcurrency ?? 2) - 1);
}

export { runTrace, type TraceOptions } from './trace-run';
