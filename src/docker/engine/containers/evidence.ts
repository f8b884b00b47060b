/** The engine's evidence about containers. */
import { recordEvidence, type ContainerDetails } from '../../../api';
import type { Signal } from '../../../linux/kernel';
import type { EngineCore } from '../core';
import type { Container } from './container';
import { writtenFiles } from './storage-xray';
import { inspectContainer } from './view';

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
  kernel.witness(main, {
    kind: 'stop-timeout',
    signal,
    seconds,
    argv: main.argv,
    hasHandler,
    children,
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
