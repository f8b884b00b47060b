/** The status of a Compose service, including why it hasn't started. */
import type { ServiceNeed } from '../../../api';
import { plural } from '../../state/words';
import type { Tone } from '../host/host-objects';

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

export interface ServiceFacts {
  readonly name: string;
  readonly needs: readonly ServiceNeed[];
  readonly members: readonly Member[];
  readonly fetches?: 'pull' | 'build';
  readonly isGone?: boolean;
}

export interface ServiceStatus {
  readonly tone: Tone;
  /** Follows the service's name in a sentence: "is running". */
  readonly text: string;
  /** The service is a job that completed successfully. */
  readonly isDone?: true;
}

/** Whether a dependency's condition is met. */
export interface Gate {
  /** 'idle': no command is waiting for it. */
  readonly state: 'open' | 'waiting' | 'blocked' | 'idle';
  /** Unless it is open: "is waiting for db to start", "migrate exited with code 1". */
  readonly text: string;
}

const OPEN: Gate = { state: 'open', text: '' };
const waiting = (text: string): Gate => ({ state: 'waiting', text: `is waiting for ${text}` });
const blocked = (text: string): Gate => ({ state: 'blocked', text });

const failedChecks = ({ failed, retries }: Health): string =>
  failed === 0
    ? 'no check has passed yet'
    : `${Math.min(failed, retries)} of ${retries} checks failed`;

const failedMember = (members: readonly Member[]) =>
  members.find(({ state, exitCode }) => state === 'exited' && exitCode !== 0);

export function gateOf(need: ServiceNeed, target: ServiceFacts | undefined): Gate {
  const { service: name, condition } = need;
  const members = target?.members ?? [];
  if (members.length === 0) return target ? waiting(`${name} to be created`) : OPEN;
  const bad = failedMember(members);
  if (condition === 'service_completed_successfully') {
    if (bad) return blocked(`${name} exited with code ${bad.exitCode}`);
    if (members.every(({ state }) => state === 'exited')) return OPEN;
    return waiting(
      members.some(({ state }) => state === 'running') ? `${name} to complete` : `${name} to start`,
    );
  }
  if (condition === 'service_started')
    return members.some(({ state }) => state === 'created') ? waiting(`${name} to start`) : OPEN;
  if (bad) return blocked(`${name} exited with code ${bad.exitCode}`);
  const unhealthy = members.find(({ health }) => health?.status === 'unhealthy');
  if (unhealthy) return blocked(`${name} is unhealthy (${failedChecks(unhealthy.health!)})`);
  const late = members.find(({ state, health }) => state !== 'running' || !health);
  if (late?.state === 'running') return blocked(`${name} has no health check`);
  if (late) return waiting(`${name} to start`);
  const starting = members.find(({ health }) => health!.status !== 'healthy');
  return starting ? waiting(`${name} to be healthy: ${failedChecks(starting.health!)}`) : OPEN;
}

/** Exit codes that aren't failures: success, SIGKILL and SIGTERM. */
const STOPPED = [0, 137, 143];

/** `isWorking`: a Compose command is running, and starts the service when it can. */
export function statusOf(
  service: ServiceFacts,
  all: ReadonlyMap<string, ServiceFacts>,
  isWorking: boolean,
): ServiceStatus {
  const { name, members, fetches } = service;
  const count = members.length;
  const inState = (state: string) => members.filter((member) => member.state === state);
  if (count === 0) {
    if (!isWorking) return { tone: 'stopped', text: "hasn't been created" };
    const step = {
      pull: 'is waiting for its image to be pulled',
      build: 'is waiting for its image to be built',
    };
    return { tone: 'waiting', text: fetches ? step[fetches] : 'is being created' };
  }
  const restarting = inState('restarting')[0];
  if (restarting)
    return { tone: 'broken', text: `exited with code ${restarting.exitCode} and is restarting` };
  if (inState('created').length > 0) return notStarted(service, all, isWorking);
  const exited = inState('exited');
  const bad = exited.find(({ exitCode }) => !STOPPED.includes(exitCode));
  if (bad) return { tone: 'broken', text: `exited with code ${bad.exitCode}` };
  if (exited.length === count) {
    const isJob = [...all.values()].some(({ needs }) =>
      needs.some((n) => n.service === name && n.condition === 'service_completed_successfully'),
    );
    if (isJob && exited.every(({ exitCode }) => exitCode === 0))
      return { tone: 'stopped', text: 'completed', isDone: true };
    return { tone: 'stopped', text: 'is stopped' };
  }
  if (inState('paused').length > 0) return { tone: 'stopped', text: 'is paused' };
  return running(members);
}

function running(members: readonly Member[]): ServiceStatus {
  const many = members.length > 1 ? ` (${plural(members.length, 'container')})` : '';
  const unhealthy = members.find(({ health }) => health?.status === 'unhealthy');
  if (unhealthy)
    return { tone: 'broken', text: `is unhealthy${many}: ${failedChecks(unhealthy.health!)}` };
  const starting = members.find(({ health }) => health?.status === 'starting');
  if (starting)
    return { tone: 'waiting', text: `is starting${many}: ${failedChecks(starting.health!)}` };
  const as = members.some(({ isPlaceholder }) => isPlaceholder) ? ' as a placeholder' : '';
  return { tone: 'running', text: `is ${members[0]!.health ? 'healthy' : 'running'}${as}${many}` };
}

function notStarted(
  { needs }: ServiceFacts,
  all: ReadonlyMap<string, ServiceFacts>,
  isWorking: boolean,
): ServiceStatus {
  const gates = needs.map((need) => gateOf(need, all.get(need.service)));
  const closed = gates.find(({ state }) => state === 'blocked');
  if (closed) return { tone: 'broken', text: `can't start because ${closed.text}` };
  const wait = gates.find(({ state }) => state === 'waiting');
  if (!isWorking) return { tone: 'stopped', text: leftBehind(needs, all) };
  return { tone: 'waiting', text: wait?.text ?? 'is starting' };
}

/** No command is going to start the service, usually because one of its dependencies didn't start. */
function leftBehind(needs: readonly ServiceNeed[], all: ReadonlyMap<string, ServiceFacts>): string {
  const before = needs.find(({ service }) =>
    all.get(service)?.members.some(({ state }) => state === 'created'),
  );
  return before ? `didn't start because ${before.service} didn't` : 'was created but not started';
}
