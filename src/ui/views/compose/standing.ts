/** How a service of a project stands, and why it has not started, in words. */
import type { ServiceNeed } from '../../../api';
import { plural } from '../../state/words';

export interface Health {
  readonly status: string;
  /** Checks that failed one after the other. */
  readonly failed: number;
  /** So many of them make it unhealthy. */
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
  /** Published ones. */
  readonly ports: readonly number[];
}

export interface ServiceFacts {
  readonly name: string;
  readonly needs: readonly ServiceNeed[];
  readonly members: readonly Member[];
  readonly fetches?: 'pull' | 'build';
  readonly isGone?: boolean;
}

export type Disc = 'running' | 'pending' | 'failed' | 'stopped';

export interface ServiceStatus {
  readonly disc: Disc;
  readonly text: string;
  /** It ended, as it should. */
  readonly isDone?: true;
}

/** Whether a service that another one needs lets it start. */
export interface Gate {
  /** 'idle': nobody is there to wait. */
  readonly state: 'open' | 'waiting' | 'shut' | 'idle';
  /** Of one that is not open: "waits for db to be healthy: 3 of 5 checks failed", "migrate ended with 1". */
  readonly text: string;
}

const OPEN: Gate = { state: 'open', text: '' };
const waiting = (text: string): Gate => ({ state: 'waiting', text: `waits for ${text}` });
const shut = (text: string): Gate => ({ state: 'shut', text });

const failedChecks = ({ failed, retries }: Health): string =>
  failed === 0
    ? 'no check has passed yet'
    : `${Math.min(failed, retries)} of ${retries} checks failed`;

const endedBadly = (members: readonly Member[]) =>
  members.find(({ state, exitCode }) => state === 'exited' && exitCode !== 0);

export function gateOf(need: ServiceNeed, target: ServiceFacts | undefined): Gate {
  const { service: name, condition } = need;
  const members = target?.members ?? [];
  if (members.length === 0) return target ? waiting(`${name}, which is not there yet`) : OPEN;
  const bad = endedBadly(members);
  if (condition === 'service_completed_successfully') {
    if (bad) return shut(`${name} ended with ${bad.exitCode}`);
    if (members.every(({ state }) => state === 'exited')) return OPEN;
    return waiting(
      members.some(({ state }) => state === 'running') ? `${name} to end` : `${name} to start`,
    );
  }
  if (condition === 'service_started')
    return members.some(({ state }) => state === 'created') ? waiting(`${name} to start`) : OPEN;
  if (bad) return shut(`${name} ended with ${bad.exitCode}`);
  const sick = members.find(({ health }) => health?.status === 'unhealthy');
  if (sick) return shut(`${name} is unhealthy (${failedChecks(sick.health!)})`);
  const late = members.find(({ state, health }) => state !== 'running' || !health);
  if (late?.state === 'running') return shut(`${name} has no health check`);
  if (late) return waiting(`${name} to start`);
  const unsure = members.find(({ health }) => health!.status !== 'healthy');
  return unsure ? waiting(`${name} to be healthy: ${failedChecks(unsure.health!)}`) : OPEN;
}

/** Codes of programs that somebody stopped: by SIGKILL, by SIGTERM. */
const STOPPED = [0, 137, 143];

/** `isWorking`: a command is there that goes on as soon as it can. */
export function statusOf(
  service: ServiceFacts,
  all: ReadonlyMap<string, ServiceFacts>,
  isWorking: boolean,
): ServiceStatus {
  const { name, members, fetches } = service;
  const count = members.length;
  const inState = (state: string) => members.filter((member) => member.state === state);
  if (count === 0) {
    if (!isWorking) return { disc: 'stopped', text: 'not created yet' };
    const step = {
      pull: 'waits for its image to be pulled',
      build: 'waits for its image to be built',
    };
    return { disc: 'pending', text: fetches ? step[fetches] : 'is being created' };
  }
  const restarting = inState('restarting')[0];
  if (restarting)
    return { disc: 'failed', text: `ends with ${restarting.exitCode} and is started again` };
  if (inState('created').length > 0) return notStarted(service, all, isWorking);
  const ended = inState('exited');
  const bad = ended.find(({ exitCode }) => !STOPPED.includes(exitCode));
  if (bad) return { disc: 'failed', text: `ended with ${bad.exitCode}` };
  if (ended.length === count) {
    const isJob = [...all.values()].some(({ needs }) =>
      needs.some((n) => n.service === name && n.condition === 'service_completed_successfully'),
    );
    if (isJob && ended.every(({ exitCode }) => exitCode === 0))
      return { disc: 'stopped', text: 'has done its work', isDone: true };
    return { disc: 'stopped', text: 'stopped' };
  }
  if (inState('paused').length > 0) return { disc: 'stopped', text: 'paused' };
  return running(members);
}

function running(members: readonly Member[]): ServiceStatus {
  const many = members.length > 1 ? `${plural(members.length, 'container')}, ` : '';
  const sick = members.find(({ health }) => health?.status === 'unhealthy');
  if (sick) return { disc: 'failed', text: `${many}unhealthy: ${failedChecks(sick.health!)}` };
  const unsure = members.find(({ health }) => health?.status === 'starting');
  if (unsure) return { disc: 'pending', text: `${many}runs, ${failedChecks(unsure.health!)}` };
  return { disc: 'running', text: many + (members[0]!.health ? 'healthy' : 'running') };
}

function notStarted(
  { name, needs }: ServiceFacts,
  all: ReadonlyMap<string, ServiceFacts>,
  isWorking: boolean,
): ServiceStatus {
  const gates = needs.map((need) => gateOf(need, all.get(need.service)));
  const closed = gates.find(({ state }) => state === 'shut');
  if (closed) return { disc: 'failed', text: `${closed.text}, so ${name} does not start` };
  const wait = gates.find(({ state }) => state === 'waiting');
  if (!isWorking) return { disc: 'stopped', text: leftBehind(name, needs, all) };
  return { disc: 'pending', text: wait?.text ?? 'starts' };
}

/** Nobody starts it any more: mostly since something before it has not started. */
function leftBehind(
  name: string,
  needs: readonly ServiceNeed[],
  all: ReadonlyMap<string, ServiceFacts>,
): string {
  const before = needs.find(({ service }) =>
    all.get(service)?.members.some(({ state }) => state === 'created'),
  );
  return before
    ? `${before.service} has not started, so ${name} does not`
    : 'created, and nobody starts it';
}
