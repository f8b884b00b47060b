/** The service and the tasks of a scene. */
import type { ClusterModel, ServiceFacts, TaskFacts, TaskPhase } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import type { SceneNote, SceneService, SceneTask } from './facts.ts';

const STATES: Readonly<Record<TaskPhase, SceneTask['state'] | undefined>> = {
  pending: 'pending',
  starting: 'starting',
  replacing: 'starting',
  running: 'running',
  stopping: 'stale',
  stale: 'stale',
  lost: 'lost',
  failed: 'failed',
  unknown: 'unknown',
  complete: undefined,
  stopped: undefined,
};

/** The Engine API reports a task's error only as SwarmKit's own text. */
const REASONS = [
  [/insufficient resources/, 'no-room'],
  [/port already in use/, 'port-in-use'],
  [/no suitable node/, 'no-node'],
  [/no such image|pull|failed to resolve reference/i, 'no-image'],
  [/unhealthy/, 'unhealthy'],
] as const;

const isMissed = ({ isWanted, believed, phase }: TaskFacts) =>
  isWanted && believed === 'running' && (phase === 'lost' || phase === 'unknown');

export function serviceOf(model: ClusterModel, name: string | undefined): SceneService | undefined {
  const service = model.services.find((each) => each.name === name) ?? model.services.at(-1);
  return (
    service && {
      name: service.name,
      running: service.believedRunning,
      desired: service.desired,
      ...(service.tasks.some(isMissed) && { actual: service.running }),
      note: noteOf(service),
      pending: tasksOn(model, undefined).filter(({ state }) => state === 'pending'),
    }
  );
}

function noteOf({ update, record }: ServiceFacts): SceneNote | undefined {
  const reserved = record.Spec.TaskTemplate.Resources?.Reservations?.MemoryBytes;
  if (reserved && !update?.failed.length) return { kind: 'reservation', bytes: reserved };
  if (update) return { kind: 'update', state: update.state };
  const bytes = record.Spec.TaskTemplate.Resources?.Limits?.MemoryBytes;
  return bytes ? { kind: 'memory-limit', bytes } : undefined;
}

/** The tasks of all services on a node. A failed task is drawn until its replacement runs. */
export function tasksOn(model: ClusterModel, node: string | undefined): SceneTask[] {
  const hasVersions = new Set(model.services.flatMap(({ versions }) => versions)).size > 1;
  const tasks = model.services
    .flatMap((service) => service.tasks)
    .flatMap((task) => (task.replaces ? [task.replaces, task] : task));
  const listed = [...new Map(tasks.map((task) => [task.id, task])).values()].flatMap(
    (task): SceneTask[] => {
      const state = STATES[task.phase];
      if (task.node !== node || !state) return [];
      const label = hasVersions || state === 'running' ? labelOf(task, hasVersions) : undefined;
      return [{ id: task.id, name: task.name, state, note: reasonOf(task) ?? label }];
    },
  );
  // Containers keep running without any manager, and after the managers have deleted their tasks.
  const state = model.records ? 'stale' : 'running';
  const others = (nodeNamed(model, node)?.otherContainers ?? []).flatMap(
    (container): SceneTask[] => {
      const { id, name, taskId, exitCode: code } = container;
      if (taskId) return [{ id: taskId, name, state }];
      if (container.state === 'running')
        return [{ id, name, state: 'running', note: { kind: 'container', name } }];
      return code ? [{ id, name, state: 'failed', note: { kind: 'exit', code } }] : [];
    },
  );
  const isFrozen = nodeNamed(model, node)?.power === 'frozen';
  return [...listed, ...others].map((task) =>
    isFrozen && task.state === 'running' ? { ...task, state: 'frozen', note: undefined } : task,
  );
}

function labelOf(
  { container, version: tag, image }: TaskFacts,
  hasVersions: boolean,
): SceneNote | undefined {
  const port = container?.ports.find(({ PublicPort }) => PublicPort)?.PublicPort;
  if (port && !hasVersions) return { kind: 'host-port', port };
  return hasVersions || tag !== 'latest' ? { kind: 'version', tag, image } : undefined;
}

function reasonOf({ phase, record: { Status } }: TaskFacts): SceneNote | undefined {
  const kind = REASONS.find(([error]) => error.test(Status.Err ?? ''))?.[1];
  if (kind) return { kind };
  const code = Status.ContainerStatus?.ExitCode ?? 0;
  return phase === 'failed' && code > 0 ? { kind: 'exit', code } : undefined;
}
