/** Registry credentials that are stored with a service (swarmkit's `PullOptions`). */
import type { ServiceSpec, TaskSpec } from '../../../api/index.ts';

export function authOf(spec: ServiceSpec | undefined): string {
  return spec?.TaskTemplate.ContainerSpec?.RegistryAuth ?? '';
}

/** Replaces the credentials of a task spec; '' removes them. */
export function taskWithAuth(spec: TaskSpec, auth: string): TaskSpec {
  if (!spec.ContainerSpec || (spec.ContainerSpec.RegistryAuth ?? '') === auth) return spec;
  const { RegistryAuth: _old, ...rest } = spec.ContainerSpec;
  return { ...spec, ContainerSpec: auth === '' ? rest : { ...rest, RegistryAuth: auth } };
}

export function withAuth(spec: ServiceSpec, auth: string): ServiceSpec {
  if (authOf(spec) === auth) return spec;
  return { ...spec, TaskTemplate: taskWithAuth(spec.TaskTemplate, auth) };
}
