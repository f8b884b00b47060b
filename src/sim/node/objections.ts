/** The objections that a container or a service would meet in any state of the cluster, for use without a node. */
import { isApiRefusal, type ServiceSpec } from '../../api/index.ts';
import { withWording } from '../../api/versions/index.ts';
import { taskOrObjection } from '../../cluster/swarm/control/objection.ts';
import { containerObjection, type KnownDaemon } from '../../docker/engine/containers/objection.ts';
import { mountError, taskContainer } from './task-container.ts';

export { containerObjection, type KnownDaemon };

/** The manager's objection, or else that of the node that gets a task. */
export function serviceObjection(daemon: KnownDaemon, spec: ServiceSpec): string | undefined {
  const found = taskOrObjection(spec);
  if (isApiRefusal(found)) return withWording(daemon.release, found).message;
  const { task } = found;
  return (
    mountError(task.Spec.ContainerSpec?.Mounts ?? []) ??
    containerObjection(daemon, taskContainer(task, 'node').request)?.message
  );
}
