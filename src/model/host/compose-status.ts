/** The status of a Compose service, including why it hasn't started. */
import type { ServiceNeed } from '../../api/index.ts';
import { STOPPED_CODES } from './container-state.ts';
import type { Tone } from './objects.ts';

export interface Health {
  readonly status: string;
  /** The number of consecutive failed checks. */
  readonly failed: number;
  /** The number of failed checks that makes the container unhealthy. */
  readonly retries: number;
}

/** One container of a service. */
export interface Member {
  readonly id: string;
  readonly name: string;
  /** As in `docker ps`: created, running, exited. */
  readonly state: string;
  readonly exitCode: number;
  readonly health: Health | undefined;
  readonly isPlaceholder?: boolean;
}

export interface ComposeService {
  readonly name: string;
  readonly needs: readonly ServiceNeed[];
  readonly members: readonly Member[];
  readonly fetches?: 'pull' | 'build';
  readonly isGone?: boolean;
}

/** An unmet condition on the service `on`. It may yet be met (`waiting`), or never will be (`broken`). */
export type Gate = { readonly on: string; readonly tone: 'waiting' | 'broken' } & (
  | { readonly kind: 'awaits-creation' | 'awaits-start' | 'awaits-completion' | 'need-unchecked' }
  | { readonly kind: 'awaits-health' | 'need-unhealthy'; readonly health: Health }
  | { readonly kind: 'need-exited'; readonly code: number }
);

/** `culprit` is the name of the container that has the problem. */
export type ServiceStatus = { readonly tone: Tone; readonly culprit?: string } & (
  | Gate
  | { readonly kind: 'absent' | 'pull' | 'build' | 'creating' | 'starting' | 'unstarted' }
  | { readonly kind: 'start-failed' | 'completed' | 'stopped' | 'paused' }
  | { readonly kind: 'running' | 'healthy' | 'placeholder' }
  | { readonly kind: 'restarting' | 'exited'; readonly code: number }
  | { readonly kind: 'unhealthy' | 'checking'; readonly health: Health }
  | { readonly kind: 'left-behind'; readonly on: string }
);

const withHealth = (members: readonly Member[], status: string) =>
  members.find(({ health }) => health?.status === status);

/** Undefined if the condition is met. */
export function gateOf(need: ServiceNeed, target: ComposeService | undefined): Gate | undefined {
  if (!target) return undefined;
  const { service: on, condition } = need;
  const { members } = target;
  const has = (state: string) => members.some((member) => member.state === state);
  const start: Gate = { kind: 'awaits-start', tone: 'waiting', on };
  if (members.length === 0) return { kind: 'awaits-creation', tone: 'waiting', on };
  if (condition === 'service_started') return has('created') ? start : undefined;
  const bad = members.find(({ state, exitCode }) => state === 'exited' && exitCode !== 0);
  if (bad) return { kind: 'need-exited', tone: 'broken', on, code: bad.exitCode };
  if (condition === 'service_completed_successfully') {
    if (members.every(({ state }) => state === 'exited')) return undefined;
    return has('running') ? { kind: 'awaits-completion', tone: 'waiting', on } : start;
  }
  const unhealthy = withHealth(members, 'unhealthy');
  if (unhealthy) return { kind: 'need-unhealthy', tone: 'broken', on, health: unhealthy.health! };
  const late = members.find(({ state, health }) => state !== 'running' || !health);
  if (late)
    return late.state === 'running' ? { kind: 'need-unchecked', tone: 'broken', on } : start;
  const health = withHealth(members, 'starting')?.health;
  return health && { kind: 'awaits-health', tone: 'waiting', on, health };
}

type Services = ReadonlyMap<string, ComposeService>;

/** `isWorking`: a Compose command is running, and starts the service when it can. */
export function statusOf(
  service: ComposeService,
  all: Services,
  isWorking: boolean,
): ServiceStatus {
  const { name, members, fetches } = service;
  const inState = (state: string) => members.filter((member) => member.state === state);
  if (members.length === 0)
    return isWorking
      ? { tone: 'waiting', kind: fetches ?? 'creating' }
      : { tone: 'stopped', kind: 'absent' };
  const [looping] = inState('restarting');
  if (looping)
    return { tone: 'broken', kind: 'restarting', code: looping.exitCode, culprit: looping.name };
  // Only a failed start gives an exit code to a container that has never run.
  const failed = inState('created').find(({ exitCode }) => exitCode !== 0);
  if (failed) return { tone: 'broken', kind: 'start-failed', culprit: failed.name };
  if (inState('created').length > 0) return notStarted(service, all, isWorking);
  const exited = inState('exited');
  const bad = exited.find(({ exitCode }) => !STOPPED_CODES.includes(exitCode));
  if (bad) return { tone: 'broken', kind: 'exited', code: bad.exitCode, culprit: bad.name };
  if (exited.length === members.length) {
    const isJob = [...all.values()].some(({ needs }) =>
      needs.some((n) => n.service === name && n.condition === 'service_completed_successfully'),
    );
    const isDone = isJob && exited.every(({ exitCode }) => exitCode === 0);
    return { tone: 'stopped', kind: isDone ? 'completed' : 'stopped' };
  }
  return inState('paused').length > 0 ? { tone: 'stopped', kind: 'paused' } : running(members);
}

function running(members: readonly Member[]): ServiceStatus {
  const sick = withHealth(members, 'unhealthy');
  if (sick) return { tone: 'broken', kind: 'unhealthy', health: sick.health!, culprit: sick.name };
  const health = withHealth(members, 'starting')?.health;
  if (health) return { tone: 'waiting', kind: 'checking', health };
  if (members.some(({ isPlaceholder }) => isPlaceholder))
    return { tone: 'running', kind: 'placeholder' };
  return { tone: 'running', kind: members[0]!.health ? 'healthy' : 'running' };
}

function notStarted(
  { needs, members }: ComposeService,
  all: Services,
  isWorking: boolean,
): ServiceStatus {
  const gates = needs.flatMap((need) => gateOf(need, all.get(need.service)) ?? []);
  const closed = gates.find(({ tone }) => tone === 'broken');
  if (closed) return { ...closed, culprit: members[0]!.name };
  if (isWorking) return gates[0] ?? { tone: 'waiting', kind: 'starting' };
  const on = needs.find(({ service }) =>
    all.get(service)?.members.some(({ state }) => state === 'created'),
  )?.service;
  return on ? { tone: 'stopped', kind: 'left-behind', on } : { tone: 'stopped', kind: 'unstarted' };
}
