/**
 * The events that `docker events` on a manager reports for swarm objects (moby `daemon/events.go`,
 * generateClusterEvent). Each manager watches its store, and an update event lists what changed.
 */
import type { StoredNode, StoredService, StoreEvent } from '../store/index.ts';

export interface ClusterEvent {
  readonly type: string;
  readonly action: 'create' | 'update' | 'remove';
  readonly id: string;
  readonly attributes: Readonly<Record<string, string>>;
}

const REPORTED_TYPES = ['node', 'service', 'network', 'secret', 'config'];

/**
 * Converts a store change to a Docker event. Returns undefined for tasks and the cluster object, which have
 * no events.
 */
export function clusterEventOf(event: StoreEvent): ClusterEvent | undefined {
  const { table: type, op: action, object } = event;
  if (!REPORTED_TYPES.includes(type)) return undefined;
  let changes: Readonly<Record<string, string>> = {};
  if (event.op === 'update' && event.table === 'node') changes = ofNode(event.old, event.object);
  if (event.op === 'update' && event.table === 'service')
    changes = ofService(event.old, event.object);
  const attributes = Object.freeze({ name: nameOf(event), ...changes });
  return { type, action, id: object.ID, attributes };
}

function nameOf(event: StoreEvent): string {
  if (event.table === 'task') return '';
  const name = event.object.Spec.Name ?? '';
  // A node that has only requested its certificate hasn't reported its name yet.
  return event.table === 'node' && name === '' ? event.object.Description.Hostname : name;
}

/**
 * Returns the event attributes `<what>.old` and `<what>.new` if the value changed, and no attributes
 * otherwise.
 */
function change(what: string, before: string | undefined, after: string | undefined) {
  if (before === after || after === undefined) return {};
  return { ...(before === undefined ? {} : { [`${what}.old`]: before }), [`${what}.new`]: after };
}

function ofNode(before: StoredNode, after: StoredNode): Record<string, string> {
  return {
    ...change('availability', before.Spec.Availability, after.Spec.Availability),
    ...change('role', before.Role, after.Role),
    ...change('state', before.Status.State, after.Status.State),
  };
}

function ofService(before: StoredService, after: StoredService): Record<string, string> {
  const image = ({ Spec }: StoredService) => Spec.TaskTemplate.ContainerSpec?.Image;
  const replicas = ({ Spec }: StoredService) => Spec.Mode.Replicated?.Replicas?.toString();
  return {
    ...change('image', image(before), image(after)),
    ...change('replicas', replicas(before), replicas(after)),
    ...change('updatestate', before.UpdateStatus?.State, after.UpdateStatus?.State),
  };
}
