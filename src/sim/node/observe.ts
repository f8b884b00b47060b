/** The page's view of a node: a side-effect-free read of its current state. */
import type {
  Glance,
  MachineConfig,
  MemberQuery,
  NodeScreen,
  ScreenPart,
} from '../../api/index.ts';
import { tcpPortsOf } from '../../api/index.ts';
import { loadOf } from '../../docker/engine/index.ts'; // deferred
import { findMember } from './gossip-xray.ts';
import type { System } from './system.ts';
import { timersOf } from './timers.ts';

const NOTHING = Object.freeze([]);
const NO_LOAD = Object.freeze({ containers: Object.freeze({}) });
const NO_ENGINE = { info: undefined, containers: NOTHING, images: NOTHING, networks: NOTHING };

export function observeMachine(
  { name, address, engineVersion }: MachineConfig,
  system: System | undefined,
  parts: readonly ScreenPart[],
): NodeScreen {
  const daemon = system?.daemon;
  const source = (part: ScreenPart) => (parts.includes(part) ? daemon : undefined);
  const callers = system?.stack.calls.callers;
  const raft = source('raft')?.swarm.life?.manager?.raftScreen();
  return {
    name,
    address,
    power: daemon ? 'on' : 'off',
    ...(system && system.engineVersion !== engineVersion && { isReinstalled: true }),
    ...(daemon?.swarm.isStopping && { isStopping: true }),
    ...(source('engine')?.engine.observe() ?? NO_ENGINE),
    cluster: source('swarm')?.swarm.observe(),
    raft: raft && system?.writes.isStalled ? { ...raft, isStalled: true } : raft,
    gossip: source('gossip')?.gossip.screen(),
    ...(daemon && parts.includes('ports') && { ports: portsOf(daemon) }),
    ...(system &&
      source('load') && { load: hasLoad(system) ? loadOf(system.daemon!.engine.core) : NO_LOAD }),
    ...(source('load') && callers?.[0] && { hasCalls: true, callers }),
    ...(system && source('calls') && { calls: system.stack.calls.readEdges(system.runtime.now) }),
    ...(system &&
      source('call-log') && { callLog: system.stack.calls.readLog(system.runtime.now) }),
    ...(system && source('timers') && { timers: timersOf(system, daemon!) }),
  };
}

function hasLoad({ daemon, runtime }: System): boolean {
  for (const { running } of daemon?.engine.core.disk.containers.values() ?? NOTHING)
    if (running?.cgroup.meter?.isIdle(runtime.now) === false) return true;
  return false;
}

function portsOf({ engine, swarm }: NonNullable<System['daemon']>): number[] {
  const { disk, networks } = engine.core;
  const running = [...disk.containers.values()].filter(({ isRunning }) => isRunning);
  const containers = running.map(({ id }) => ({ Ports: networks.portSummary(id) }));
  return tcpPortsOf(containers, swarm.life?.manager?.store.all('service') ?? []);
}

/**
 * Returns values that change whenever the given `part` of the node's state may have changed (see
 * `Machine.revision`).
 */
export function revisionOf(system: System | undefined, part: ScreenPart): unknown[] | undefined {
  const daemon = system?.daemon;
  if (!daemon) return [];
  const manager = daemon.swarm.life?.manager;
  const { calls } = system.stack;
  switch (part) {
    case 'engine':
      return [daemon, ...daemon.engine.revision()];
    case 'ports':
      return [daemon, daemon.engine.core.events.latest, manager?.store.revision];
    case 'swarm':
      if (!manager) return [daemon];
      return [manager, manager.store.revision, JSON.stringify(manager.consensus.members())];
    case 'raft':
      // On a manager, return undefined so that the Raft state is always reread: its election timer changes with
      // every tick and heartbeat.
      return manager ? undefined : [daemon];
    case 'load':
      return hasLoad(system) ? undefined : [daemon, calls.callers];
    case 'calls':
      return calls.isQuiet(system.runtime.now) ? [daemon, calls.revision] : undefined;
    case 'call-log':
      return [daemon, calls.revision];
    case 'timers':
      return undefined;
    case 'gossip':
      return [daemon, ...daemon.gossip.revision()];
  }
}

export function glanceAt(system: System | undefined, query?: MemberQuery): Glance | undefined {
  if (!system?.daemon) return undefined;
  const raft = system.daemon.swarm.life?.manager?.raftScreen();
  return {
    leaderTerm: raft && (raft.role === 'leader' ? raft.term : 0),
    member: query && findMember(system, query),
  };
}
