/** The engine's evidence about containers. */
import {
  HEALTH_RETRIES,
  recordEvidence,
  type ContainerDetails,
  type ObservedContainer,
} from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { NetNamespace, Signal } from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';
import type { Container } from './container.ts';
import { writtenFiles } from './storage-xray.ts';
import { inspectContainer } from './view.ts';

const isTask = ({ config }: Container) => config.Labels?.['com.docker.swarm.task.id'] !== undefined;

const detailsOf = (core: EngineCore, container: Container) =>
  JSON.parse(JSON.stringify(inspectContainer(core, container, false, false))) as ContainerDetails;

export function recordEnd(core: EngineCore, container: Container): void {
  const details = detailsOf(core, container);
  recordEvidence(core.runtime, { kind: 'container-ended', details }, { container: container.id });
}

/** Without an image, the copy is an export. */
export function recordCopy(core: EngineCore, container: Container, image?: string): void {
  const { Name, Path, Args, Mounts: mounts } = detailsOf(core, container);
  recordEvidence(core.runtime, {
    kind: 'container-copied',
    name: Name.slice(1),
    image,
    argv: [Path, ...Args],
    mounts,
  });
}

export function recordExit(core: EngineCore, container: Container, isShutdown: boolean): void {
  const { id, exitCode: status, running } = container;
  const by = isShutdown ? 'daemon' : container.restartCanceled ? 'request' : 'itself';
  core.runtime.evidence.ignoredSessions.delete(id);
  if (container.isBuildStep) return;
  const isUnasked = by === 'itself' && (status !== 0 || isTask(container));
  if (isUnasked || container.health?.Log.some(({ ExitCode }) => ExitCode !== 0))
    recordEnd(core, container);
  if (by === 'request' && (container.removing || isTask(container))) return;
  recordEvidence(
    core.runtime,
    { kind: 'container-exited', status, by },
    { container: id, session: running?.pid },
  );
}

/** A check of a task that Swarm is already stopping would replace the evidence of why it stops. */
export function ignoreLateProbe({ runtime }: EngineCore, container: Container, pid: number): void {
  if (isTask(container) && container.restartCanceled)
    runtime.evidence.ignoredSessions.set(container.id, pid);
}

/** The number of server processes, if a request is unanswered and a connection waits to be accepted. */
export function countBusyWorkers({ running }: Container): number {
  const net = running?.namespaces.net as NetNamespace | undefined;
  if (!running?.cgroup.meter?.waiting || !net || net.history.hungContainer) return 0;
  const hasQueue = Array.from(net.listeners).some(
    (each) => each.owner?.meter === running.cgroup.meter && each.readiness().read,
  );
  const servers = Array.from(running.cgroup.members).filter(({ isServer }) => isServer);
  return hasQueue && !servers.some(({ stopped }) => stopped) ? servers.length : 0;
}

const KILLED = 137;

/** The reasons for an exit that its code doesn't show. */
export function endingOf(container: Container): Pick<ObservedContainer, 'endedAs'> {
  if (container.isRunning) return {};
  if (container.oomKilled && container.exitCode === KILLED) return { endedAs: 'oom' };
  const retries = container.healthCheck?.Retries || HEALTH_RETRIES;
  return (container.health?.FailingStreak ?? 0) >= retries ? { endedAs: 'unhealthy' } : {};
}

export function recordStopTimeout(
  { kernel }: EngineCore,
  { running }: Container,
  signal: Signal,
  seconds: number,
): void {
  const main = running && kernel.process(running.pid);
  if (!main || seconds === 0) return;
  const children = Array.from(main.children, ({ comm }) => comm).slice(0, 3);
  const hasHandler = main.actions.has(signal);
  const pid = main.request?.call === 'waitpid' && main.request.pid;
  const child = Array.from(main.children).find((each) => each.pid.numbers.at(-1) === pid);
  const isOlder = child && child.startedAt < kernel.runtime.now - seconds * SECOND_US;
  kernel.witness(main, {
    kind: 'stop-timeout',
    signal,
    seconds,
    argv: main.argv,
    hasHandler,
    children,
    awaited: isOlder && main.actions.get(signal) === 'catch' ? child.argv : undefined,
  });
}

/** Keeps the settings of a container that is about to be removed, if it failed or had data. */
export function recordRemoval(core: EngineCore, container: Container): void {
  if (container.isBuildStep) return;
  const written = writtenFiles(container);
  const hasData = written.length > 0 || container.mounts.some(({ kind }) => kind === 'volume');
  if (!hasData && !core.runtime.evidence.mentions(container.id, 'config-loaded')) return;
  const details = detailsOf(core, container);
  recordEvidence(
    core.runtime,
    { kind: 'container-removed', details, written },
    { container: container.id },
  );
}
