/** The state of one service at one moment of a run. */
import { splitVersion } from '../../api/index.ts';
import type { ClusterModel, ServiceFacts, TaskFacts } from '../cluster/facts.ts';
import { hasEnded } from '../cluster/tasks.ts';
import type { PlannedService } from '../stack/plan.ts';
import { healthOf } from './timing.ts';

/** The damage that the managers' records don't show. */
export interface Damage {
  readonly hungTask?: string | undefined;
  readonly isolatedNode?: string | undefined;
}

export interface ServiceState {
  readonly service: PlannedService;
  readonly facts: ServiceFacts;
  /** The tasks that Swarm runs or is trying to start. */
  readonly wanted: readonly TaskFacts[];
  /** The running tasks that are reachable, and neither hung nor of a broken release. */
  readonly working: readonly TaskFacts[];
  readonly isHung: boolean;
  readonly isUpdating: boolean;
}

export function isBrokenRelease({ image }: { readonly image: string }): boolean {
  const { version } = splitVersion(image);
  return version === 'exits' || version === '500';
}

/** Adds an image's own health check to the settings, once a container shows it, so that runs wait for it. */
function withImageCheck(service: PlannedService, { tasks }: ServiceFacts): PlannedService {
  if (healthOf(service.spec) || !tasks.some(({ container }) => container?.health)) return service;
  const { spec } = service;
  const container = spec.TaskTemplate.ContainerSpec!;
  const Healthcheck = { ...container.Healthcheck, Test: ['CMD'] };
  const TaskTemplate = { ...spec.TaskTemplate, ContainerSpec: { ...container, Healthcheck } };
  return { ...service, spec: { ...spec, TaskTemplate } };
}

/** `before` stands in for the managers' records while no manager is running. */
export function stateOf(
  service: PlannedService,
  model: ClusterModel,
  { hungTask, isolatedNode }: Damage,
  before: ServiceState | undefined,
): ServiceState {
  const facts = model.services.find(({ name }) => name === service.spec.Name) ?? before!.facts;
  const reachable = new Set(
    model.nodes
      .filter(({ name }) => name !== isolatedNode)
      .flatMap(({ engine }) => engine?.containers ?? [])
      .filter(({ state, health = 'healthy' }) => state === 'running' && health === 'healthy')
      .map(({ taskId }) => taskId),
  );
  const wanted = facts.tasks.filter((task) => task.isWanted && !hasEnded(task));
  const running = wanted.filter(({ id, believed }) => believed === 'running' && reachable.has(id));
  return {
    service: withImageCheck(before?.service ?? service, facts),
    facts,
    wanted,
    working: running.filter((task) => task.id !== hungTask && !isBrokenRelease(task)),
    isHung: wanted.some(({ id }) => id === hungTask),
    isUpdating: facts.update?.state === 'updating' || facts.update?.state === 'rollback_started',
  };
}

export const lastEnded = ({ facts }: ServiceState): TaskFacts | undefined =>
  facts.history.findLast(({ phase }) => phase === 'failed' || phase === 'complete');
